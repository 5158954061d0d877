// The exercise below a lesson's last step: its slider, and the presses that must not skip it.
import { caption, next, openAt } from '../focus-view.mjs';
import { expect, test } from '../page.mjs';

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });

test('the verdict follows the slider, by pointer and by keyboard', async ({ page }) => {
  await openAt(page, 'core-11-invisible-time', 'b=4');
  const slider = page.getByRole('slider', { name: 'Invisible time' });
  const { x, y, width, height } = await slider.boundingBox();

  await page.mouse.move(x + 4, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + 0.1 * width, y + height / 2, { steps: 3 });
  await expect(page.getByTestId('missed')).toHaveText('Too short.');
  await page.mouse.move(x + 0.55 * width, y + height / 2, { steps: 3 });
  await expect(page.getByTestId('reached')).toBeVisible();
  await page.mouse.up();

  await page.keyboard.press('End');
  await expect(page.getByTestId('missed')).toHaveText('Too long.');
  await expect(caption(page)).toContainText('A3 waits');
});

test('a double click stops at the exercise, and the tab names the lesson', async ({ page }) => {
  await openAt(page, 'core-07-consumer-crash', 'b=3');
  await expect(page).toHaveTitle('When a consumer dies · Lockstep');

  await next(page).dblclick();
  await expect(page.getByTestId('solve')).toBeVisible();
  await expect(next(page)).toHaveText('Takeaway');
  await expect(caption(page)).toHaveAttribute('data-kind', 'step');
});
