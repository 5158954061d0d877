// The search of the course page. Its ranking is tested natively, in src/page/teaching/search.
import { expect, test } from '../page.mjs';

test.use({ viewport: { width: 1366, height: 650 } });

const results = (page) => page.getByRole('search').getByRole('link');

test.beforeEach(({ page }) => page.goto('./#course'));

test('the field is on the first screen, and a result marks the text that matched', async ({ page }) => {
  await expect(page.getByRole('searchbox')).toBeInViewport();
  await page.getByRole('searchbox').fill('<b>SYNC_FLUSH</b>');
  await expect(results(page).first()).toHaveAttribute('data-lesson', '11-4-power-loss');
  await expect(results(page).first().locator('mark', { hasText: /^SYNC_FLUSH$/ })).toBeInViewport();
});

for (const [query, address] of [['what if a message always fails', '#what-if='], ['challenge twice', '#challenge=']]) {
  test(`"${query}" leads to the playground, and Back returns to the results`, async ({ page }) => {
    await page.getByRole('searchbox').fill(query);
    await page.getByRole('search').locator(`a[href^="${address}"]`).first().click();
    await expect(page.getByTestId('sentence')).toBeVisible();
    await page.goBack();
    await expect(page.getByRole('searchbox')).toHaveValue(query);
  });
}

test('a paste of 1 MB is searched by its start, and says so', async ({ page }) => {
  await page.getByRole('searchbox').focus();
  await page.keyboard.insertText("WARN the consumer's subscription not exist, group: a ".repeat(20_000));
  await expect(page.locator('.course-found')).toContainText('Only the first');
  await expect(results(page).first()).toHaveAttribute('data-lesson', '03-7-two-tag-filters');
});
