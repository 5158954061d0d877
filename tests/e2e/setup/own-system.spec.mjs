// The import dialog, sizing, the sequence diagram, and the ways in which a user's work is kept.
import { fileURLToPath } from 'node:url';

import AxeBuilder from '@axe-core/playwright';
import { fromMenu, share } from '../header.mjs';
import { expect, openText, state, test, until } from '../page.mjs';
import { openDetails } from '../results.mjs';
import { download } from '../teaching.mjs';

test.use({ viewport: { width: 1440, height: 900 } });

const SOURCE = `title Orders
topic orders FIFO 2 queues
group billing reads orders orderly, handles in 100ms
producer p1 selects by round-robin
consumer c1 in billing
at 1s p1 sends 600 messages over 2 groups, 30 a second
run until 25s
`;

const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const openSetup = (page) => fromMenu(page, 'Setup');
const expectAccessible = async (page, selector) => expect((await new AxeBuilder({ page }).include(selector).analyze()).violations).toEqual([]);

test('the import dialog merges files, applies an answer and keeps its input when it is closed', { tag: '@slow' }, async ({ page }) => {
  await openText(page, SOURCE, 0);
  await openSetup(page);
  await button(page, 'Import your setup…').click();
  const dialog = page.getByRole('dialog', { name: 'Import your setup' });
  const pasted = dialog.getByRole('textbox', { name: 'Pasted text' });
  await pasted.fill('<b>Hello</b>');
  await expect(dialog.locator('[data-status="error"]')).toContainText('No RocketMQ settings');
  await expect(button(dialog, 'Run this scenario')).toBeDisabled();

  await pasted.fill('mqadmin updateTopic -t parcels -r 3 -w 3');
  await dialog.getByTestId('import-files').setInputFiles(fileURLToPath(new URL('../../data/fuzz/import/grpc.java', import.meta.url)));
  await dialog.getByLabel(/Is tracking ordered/).selectOption('yes');
  await dialog.getByLabel(/Which type does the topic parcels/).selectOption('FIFO');
  await expect(dialog.locator('[data-status="read"]')).toContainText('grpc.java, line 4');
  await expectAccessible(page, 'dialog.import');
  await page.keyboard.press('Escape');
  await button(page, 'Import your setup…').click();
  await button(dialog, 'Run this scenario').click();
  await expect.poll(() => decodeURIComponent(page.url())).toMatch(/parcels FIFO 3 queues[^]*consume-message-orderly on/);

  // The scenario that it replaced is among the recent ones.
  await button(page, 'Recent').click();
  await page.getByRole('button', { name: /^Orders/ }).click();
  await expect(page.locator('.scenario-title')).toHaveText('Orders');
});

test('sizing names the bottleneck, and rejects an invalid value', { tag: '@journey' }, async ({ page }) => {
  await page.goto(`./#x=${encodeURIComponent(SOURCE)}&t=0&view=results`);
  await openDetails(page);
  const sizing = page.getByTestId('sizing');
  await sizing.getByLabel('Vary').selectOption('processing-time');
  await sizing.getByLabel('Values').fill('50ms, soon');
  await button(sizing, 'Compare values').click();
  await expect(sizing).toContainText(/soon.* cannot be used/);
  await sizing.getByLabel('Values').fill('50ms, 100ms');
  await button(sizing, 'Compare values').click();
  await expect(sizing).toContainText('billing keeps up with 50ms, and falls behind with 100ms.');
  await expect(sizing.getByRole('row', { name: /^100ms/ })).toContainText(/no\s*20\s*queues/);
  await expectAccessible(page, '.sizing');
});

test('the sequence diagram follows the clock, leaves the run alone and is exported', { tag: '@journey' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openText(page, SOURCE, 5_000);
  const { hash } = await state(page);
  await page.getByRole('tab', { name: 'Log' }).click();
  await button(page, 'Requests').click();
  const diagram = page.getByTestId('sequence');
  await expect(diagram).toContainText('SEND_MESSAGE_V2');
  expect((await state(page)).hash).toBe(hash);
  await expectAccessible(page, '.sequence');
  await page.getByRole('button', { name: 'Copy Mermaid' }).click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^sequenceDiagram\n[^]*PULL_MESSAGE/);
  expect((await download(page, 'Save SVG')).bytes.toString()).toMatch(/<svg[^]*LOCK_BATCH_MQ/);
  await page.locator('#stage').press('Home');
  await until(page, (now) => now.time === 0);
  await expect(diagram).not.toContainText('SEND_MESSAGE_V2');
});

test('a shared link has its title, tab and selection', { tag: '@slow' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openText(page, SOURCE, 5_000);
  const { hash } = await state(page);
  await page.getByRole('tab', { name: 'Log' }).click();
  await button(page, 'Requests').click();
  await page.getByRole('combobox', { name: 'Queue or message' }).selectOption({ label: 'q1' });
  await share(page);
  await page.getByLabel('Title', { exact: true }).fill('Lag <b>grows</b> & 订单');
  await button(page, 'Copy link with this title').click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('grows');
  const link = await copied();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.locator('.scenario-title')).toHaveText('Lag <b>grows</b> & 订单');
  await expect(page.getByRole('combobox', { name: 'Queue or message' }).locator('option:checked')).toHaveText('q1');
  expect((await state(page)).hash).toBe(hash);
});

test('a tab, selection or group that fits nothing is ignored', async ({ page }) => {
  for (const [time, junk] of ['tab=why&select=m.99999&group=900', 'tab=requests&select=q.9.9.9', 'tab=%3C&select=.&group=-1'].entries()) {
    await page.goto(`./#x=${encodeURIComponent(SOURCE)}&t=${2_000 + time}&${junk}`);
    await until(page, (now) => now.time === 2_000 + time);
    await expect(page.locator('.twin > ul').first().locator('> li')).toHaveCount(2);
  }
});
