// Jumping to any slide of a track, and returning to it after a reload.
import { openAt } from '../focus-view.mjs';
import { expect, test } from '../page.mjs';
import { jump, openTrack, present, slidePicker } from '../teaching.mjs';

test.use({ viewport: { width: 1280, height: 720 } });

const TRACK = '90-minute-workshop';
const slide = (page) => page.locator('#app > [data-slide]');

test('every kind of slide can be chosen, and a reload returns to it', async ({ page }) => {
  await openTrack(page, TRACK);
  await present(page);
  for (const [pattern, kind] of [[/break$/, 'break'], [/Answer$/, 'answer-1'], [/Fixed run$/, 'fix'], [/To keep the order/, 'text']]) {
    const label = await jump(page, pattern);
    await expect(slide(page)).toHaveAttribute('data-slide', kind);
    await expect(page.locator('#stage')).toBeFocused();
    await page.reload();
    await expect(slide(page)).toHaveAttribute('data-slide', kind);
    await expect(slidePicker(page).locator('option:checked')).toHaveText(label);
  }
});

test("a track's text slide opens from its list", { tag: '@slow' }, async ({ page }) => {
  // A track's own address lists only what a participant can do.
  const dialog = await openTrack(page, '20-minutes');
  await dialog.getByRole('button', { name: /a workshop for 90 minutes/ }).click();
  await dialog.getByRole('button', { name: /To keep the order/ }).click();
  await expect(page.locator('.present-card h1')).toContainText('To keep the order');
});

test('a single lesson lists its slides, and is not presented again after leaving', async ({ page }) => {
  await openAt(page, 'core-07-consumer-crash', 'b=1');
  await page.keyboard.press('p');
  await jump(page, /Exercise$/);
  await expect(slide(page)).toHaveAttribute('data-slide', 'goals');
  await page.getByTestId('leave-present').click();
  await page.reload();
  await expect(page.locator('.caption')).toBeVisible();
  await expect(slide(page)).toHaveCount(0);
});
