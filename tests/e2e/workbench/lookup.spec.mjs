// Lookup of messages by key in the Log tab.
import { expect, openLesson, test } from '../page.mjs';

test.use({ chosenScreen: 'workbench' });

test('a key finds its messages, and a result selects one', async ({ page }) => {
  await openLesson(page, '03-8-not-my-key', 9_000);
  await page.getByRole('tab', { name: 'Log' }).click();
  const filter = page.getByPlaceholder('Message key');
  await filter.fill('second');
  const results = page.locator('.lookup button');
  await expect(results).toHaveText([/^B1q1, offset 2key second/, /^B2q1, offset 3key second/]);
  await expect(page.locator('.log-text', { hasText: 'B1' }).first()).toBeVisible();
  await expect(page.locator('.log-text', { hasText: 'A1' })).toHaveCount(0);

  await results.last().click();
  await expect(results.last()).toHaveAttribute('aria-current', 'true');
  await filter.fill('lock');
  await expect(results).toHaveCount(0);
  await page.getByRole('tab', { name: 'Why' }).click();
  await expect(page.locator('.subject h2')).toContainText('B2');
});
