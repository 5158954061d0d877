// The consumer groups, topics and delay levels that a lesson's diagram shows.
import { expectChosenGroup, scene, textsOf } from '../diagram.mjs';
import { skipToNext } from '../focus-view.mjs';
import { expect, openLesson, test } from '../page.mjs';

test("a stop shows its consumer group, and the user's choice lasts until the next", async ({ page }) => {
  await openLesson(page, '05-2-max-reconsume', 3_000);
  await expectChosenGroup(page, 'billing');
  await skipToNext(page);
  await expectChosenGroup(page, 'shipping');

  // A bookmark renders the page again.
  for (const key of ['g', 'm']) {
    await page.keyboard.press(key);
    await expectChosenGroup(page, 'billing');
  }
  await skipToNext(page);
  await expectChosenGroup(page, 'shipping');
});

test('the dead letters of another group stay in view', async ({ page }) => {
  await openLesson(page, '05-2-max-reconsume', 10_000);
  await expectChosenGroup(page, 'shipping');
  await page.keyboard.press('g');
  await expectChosenGroup(page, 'billing');
  await expect(scene(page)).toContainText('1 dead letter');
});

test('a phone shows other topics, delay levels and dead letters', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, '03-4-four-combinations', 3_050);
  await expect(scene(page)).toContainText('loose');
  await expect(page.locator('.twin')).toContainText('loose');

  await openLesson(page, '07-1-unpaid-order-30m', 10_000);
  await expect(textsOf(page, 'l16')).toContainText(['Level 16']);
  await expect(page.locator('.twin')).toContainText('Delay levels');

  await openLesson(page, '05-2-max-reconsume', 10_000);
  await expect(scene(page).getByText(/^Dead letters/)).toHaveCount(1);
  await expect(page.locator('.twin')).toContainText('Dead letters: 1');
});
