// The Setup form has one Apply, which includes the traffic, and keeps edits until then.
import { fromMenu, showView } from '../header.mjs';
import { expect, openText, test, until } from '../page.mjs';
import { button } from '../teaching.mjs';

test.use({ viewport: { width: 1440, height: 900 } });

const SOURCE = `topic orders FIFO 4 queues
group billing reads orders orderly
producer p1
consumer c1 in billing
run until 10m
`;

const field = (page, label) => page.getByTestId('setup').getByLabel(label, { exact: true });
const openSetup = (page) => fromMenu(page, 'Setup');
const source = (page) => page.evaluate(() => decodeURIComponent(/x=([^&]*)/.exec(location.hash)?.[1] ?? ''));

async function openWithTraffic(page) {
  await openText(page, SOURCE, 5_000);
  await openSetup(page);
  await page.getByRole('switch', { name: 'Continuous traffic' }).click();
  await expect.poll(() => source(page)).toContain('2 a second');
  await page.locator('#traffic-rate').fill('7');
}

test('Apply and restart includes the edited rate', { tag: '@journey' }, async ({ page }) => {
  await openWithTraffic(page);
  await field(page, 'Queues').fill('16');
  await button(page, 'Apply and restart').click();
  await expect.poll(() => source(page)).toMatch(/16 queues[^]*at 3s .* 7 a second/);
  expect(await source(page)).not.toContain('2 a second');
});

test('a draft of the source keeps a change that the form makes meanwhile', async ({ page }) => {
  await openText(page, SOURCE, 5_000);
  await openSetup(page);
  await page.getByTestId('show-source').click();
  await page.getByTestId('editor').fill(`# Mine\n${SOURCE}`);
  await openSetup(page);
  await field(page, 'Queues').fill('16');
  await button(page, 'Apply and restart').click();
  await page.getByTestId('show-source').click();
  await expect(page.getByTestId('editor')).toHaveValue(`# Mine\n${SOURCE.replace('4 queues', '16 queues')}`);
});

test('Change now applies the rate and a setting at once', async ({ page }) => {
  await openWithTraffic(page);
  await field(page, 'Queues').fill('16');
  await button(page, 'Change now').click();
  await expect.poll(() => source(page)).toMatch(/2 a second[^]*7 a second[^]*orders 16 queues/);
  await expect(button(page, 'Change now')).toHaveAttribute('aria-disabled', 'true');
});

test('edits outlive a change of screen and a reload, until they are discarded', async ({ page }) => {
  await openText(page, SOURCE, 5_000);
  await openSetup(page);
  await field(page, 'Queues').fill('7');
  for (const view of ['Diagram', 'Workbench']) await showView(page, view);
  await openSetup(page);
  await expect(field(page, 'Queues')).toHaveValue('7');
  for (const queues of ['7', '4']) {
    await page.reload();
    await until(page, (now) => now.time === 5_000);
    await openSetup(page);
    await expect(field(page, 'Queues')).toHaveValue(queues);
    await button(page, 'Discard').click({ force: true });
  }
});
