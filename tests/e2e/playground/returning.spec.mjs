// The playground loses no work, and every way out of it has a way back.
import { fixFrameTime } from '../frame-clock.mjs';
import { fromMenu, share } from '../header.mjs';
import { expect, test, until } from '../page.mjs';

test.use({ viewport: { width: 1440, height: 900 } });
test.beforeEach(({ page }) => fixFrameTime(page, 40));

const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });
const notice = (page) => page.getByTestId('playground-notice');
const expectNext = (page, label) => expect(button(page, new RegExp(`^Send ${label}`))).toBeVisible();

async function sendTwo(page) {
  await page.goto('./#playground');
  await button(page, /^Send A1/).click();
  await button(page, /^Send A2/).click();
  await expectNext(page, 'A3');
}

test('Results and Setup lead back, and a closed Share panel stays closed', { tag: '@slow' }, async ({ page }) => {
  await sendTwo(page);
  await share(page);
  await page.locator('#share-card:popover-open').press('Escape');
  await expect(page.locator('#share-card')).toBeHidden();

  await button(page, 'Results').click();
  await expect(page.getByTestId('period')).toContainText('from its start to 10:00');
  await expect(page.locator('#share-card')).toBeHidden();
  await button(page, 'Diagram').click();
  await expectNext(page, 'A3');

  await fromMenu(page, 'Setup');
  await button(page, 'Diagram').click();
  await expectNext(page, 'A3');
});

test('another tab offers the last run', async ({ page, context }) => {
  await sendTwo(page);

  const other = await context.newPage();
  await other.goto('./#playground');
  await button(notice(other), 'Continue it').click();
  await expectNext(other, 'A3');
});

test('an action in the past says that it replaced the later ones', async ({ page }) => {
  await sendTwo(page);
  await page.locator('.playground-timeline > input').fill('1500');
  await until(page, (now) => now.time === 1500);
  await button(page, /^Send B1/).click();
  await expect(notice(page)).toContainText('replaced your later ones');

  await button(notice(page), 'Undo').click();
  await expect(page).toHaveURL(/sends%20A2/);
  await expect(notice(page)).toBeHidden();
});

test('a run that cannot be saved gets a warning and a download', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await sendTwo(page);
  await expect(button(page.locator('.storage-warning'), /playground\.scn/i)).toBeVisible();
});
