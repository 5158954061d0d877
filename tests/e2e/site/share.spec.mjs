// Copying to the clipboard, with and without access to it, and the detection of truncated links.
import { share } from '../header.mjs';
import { expect, openLesson, openText, state, test, until } from '../page.mjs';

const SOURCE = 'title 订单\ntopic t FIFO 1 queue\ngroup g reads t orderly\nproducer p\nconsumer c in g\nat 1s p sends A1\nat 2s p sends A2\n';

const FAILURES = {
  'denies the write': () => {
    navigator.clipboard.writeText = () => Promise.reject(new DOMException('Denied', 'NotAllowedError'));
  },
  'has no Clipboard API': () => delete Navigator.prototype.clipboard,
};

const button = (page, name) => page.getByRole('button', { name, exact: true });
const selection = (page) =>
  page.evaluate(() => document.activeElement.value?.slice(document.activeElement.selectionStart, document.activeElement.selectionEnd));

for (const [name, breakClipboard] of Object.entries(FAILURES)) {
  test(`text is shown in a selected field if the browser ${name}`, async ({ page }) => {
    await openLesson(page, '05-1-poison-message', 8_000);
    await page.evaluate(breakClipboard);
    await share(page);
    await expect(page.locator('.share-card').getByRole('alert')).toContainText('did not allow access to the clipboard');
    await expect.poll(() => selection(page)).toBe(page.url());
    await expect(page.getByText('Link copied')).toHaveCount(0);
    await button(page, 'Copy embed code').click();
    await expect.poll(() => selection(page)).toMatch(/^<iframe .*<\/iframe>$/);
    await page.locator('.share-card').getByRole('button', { name: 'Close' }).click();
    await expect(page.locator('.share-card')).toBeHidden();
  });
}

test('the share card opens for every click and returns the focus on Escape', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openLesson(page, '05-1-poison-message', 8_000);
  await button(page, 'Share').focus();
  for (let round = 0; round < 2; round += 1) {
    for (const key of ['Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
    await expect(page.locator('.share-card')).toBeFocused();
    await expect(page.locator('.share-card')).toContainText('Link copied');
    await page.keyboard.press('Escape');
    await expect(page.locator('.share-card')).toBeHidden();
    await expect(button(page, 'Share')).toBeFocused();
  }
});

test('a shared link that is cut anywhere in its sources is reported as invalid', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openText(page, SOURCE, 1_500);
  const { hash } = await state(page);
  await page.goto(`./#x=${encodeURIComponent(SOURCE)}&t=1500&y=${encodeURIComponent(SOURCE.replace('orderly', 'concurrent'))}`);
  await expect(page.locator('.pair')).toBeVisible();
  await share(page);
  await expect(page.locator('.share-card')).toContainText('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const notice = page.locator('.notice');
  // What is left of each source after the first three cuts is a valid scenario.
  for (const end of [link.indexOf('at%202s'), link.lastIndexOf('at%202s'), link.indexOf('&y='), link.length - 1, link.indexOf('&x=')]) {
    await page.goto(link.slice(0, end));
    await expect(notice).toContainText('it was truncated');
    await notice.getByRole('button').click();
    await expect(notice).toHaveCount(0);
  }
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.locator('.pair')).toBeVisible();
  await until(page, (now) => now.hash === hash);
});
