// The printable page with which the course and the talks end.
import AxeBuilder from '@axe-core/playwright';

import { next, openAt } from '../focus-view.mjs';
import { expect, test } from '../page.mjs';
import { button } from '../teaching.mjs';

const ADDRESS = 'https://example.org/lockstep/';

for (const locale of ['en-US', 'zh-CN']) {
  test.describe(locale, () => {
    test.use({ locale });

    test('the course ends with one page that links to its lessons', async ({ page }) => {
      await openAt(page, 'core-12-delay-levels', 'b=1');
      await page.locator('.lesson-stops > i').last().dispatchEvent('click');
      await next(page).click();

      await expect(page.locator('.order-summary a[href^="#s="]')).toHaveCount(15);
      await expect(page).toHaveURL(/#summary$/);

      await page.locator('.handout-tools .address-button').click();
      await page.locator('.address-dialog input').fill(ADDRESS);
      await page.keyboard.press('Enter');
      await expect(page.locator('.order-summary')).toContainText(`${ADDRESS}#summary`);

      // axe takes the fragment of a lesson's address for a place in this page.
      expect((await new AxeBuilder({ page }).include('.handout-page').disableRules('skip-link').analyze()).violations).toEqual([]);
      for (const format of ['A4', 'Letter']) {
        expect(String(await page.pdf({ format })).match(/\/Type \/Page\b/g), format).toHaveLength(1);
      }

      await page.keyboard.press('Escape');
      await page.locator('.course-summary').click();
      await expect(page.locator('.order-summary')).toBeVisible();

      await page.locator('.handout-tools .primary').click();
      await expect(page.locator('.course-challenges a').first()).toBeFocused();
      await expect(page.locator('.course-challenges a').first()).toBeInViewport();
    });
  });
}

test('the last slide of a talk opens it', { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#track=how-it-works-inside&slide=38');
  await expect(page.locator('.address-dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await button(page, 'Summary page').click();
  await expect(page.locator('.order-summary')).toContainText('MessageListenerOrderly');

  await page.keyboard.press('Escape');
  await expect(page.locator('.present-card')).toContainText('Explore on your own');
  await expect(page).toHaveURL(/slide=38$/);
  await expect(button(page, 'Summary page')).toBeFocused();
});
