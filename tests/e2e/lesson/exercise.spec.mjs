// The exercise below a lesson's last step: its slider, its layout, and the presses that must not skip it.
import { caption, next, openAt, settled } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, frames, test } from '../page.mjs';
import { half, lessonIds } from '../sampling.mjs';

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

/** Returns a sentence for each control of the exercise that is covered or cut off. Runs in the page. */
function coveredControls() {
  const found = [];
  const controls = document.querySelectorAll('.exercise :is(button, input)');
  const neighbours = document.querySelectorAll('.caption :is(.exercise-orders, .exercise-goal, .caption-heading, .caption-text, .caption-nav)');
  if (controls.length === 0) found.push('no control');

  for (const control of controls) {
    const name = control.textContent || control.id;
    const own = control.getBoundingClientRect();
    const takesClick = (x) => control.contains(document.elementFromPoint(x, own.top + own.height / 2));
    if (![own.left + 4, own.left + own.width / 2, own.right - 4].every(takesClick)) found.push(`${name} takes no click`);
    if (control.scrollWidth > control.clientWidth + 1) found.push(`${name} is cut off`);

    for (const neighbour of neighbours) {
      const other = neighbour.getBoundingClientRect();
      const width = Math.min(own.right, other.right) - Math.max(own.left, other.left);
      const height = Math.min(own.bottom, other.bottom) - Math.max(own.top, other.top);
      if (width > 1 && height > 1) found.push(`${neighbour.className} overlaps ${name}`);
    }
  }

  const body = document.querySelector('.caption-body');
  if (body.scrollHeight > body.clientHeight + 1 || body.scrollWidth > body.clientWidth + 1) found.push('the caption does not fit');
  return found;
}

const CORE_LESSONS = lessonIds.filter((id) => id.startsWith('core-'));
const SIZES = [[1280, 800], [1024, 768], [1440, 900], [1366, 650], [1200, 700], [1000, 600], [900, 700], [740, 900], [360, 640]];

for (const [position, locale] of ['en-US', 'zh-CN'].entries()) {
  test.describe(locale, () => {
    test.use({ locale });

    test("nothing covers an exercise's controls, whatever the choice and the window", async ({ page }) => {
      test.slow();
      await fixFrameTime(page, 250);
      const found = [];
      const checkSizes = async (state) => {
        for (const [width, height] of SIZES) {
          await page.setViewportSize({ width, height });
          await frames(page, 1);
          const faults = await page.evaluate(coveredControls);
          found.push(...faults.map((fault) => `${state} at ${width}x${height}: ${fault}`));
        }
      };

      for (const id of half(CORE_LESSONS, position)) {
        await openAt(page, id, 't=0');
        await page.locator('.lesson-stops > i').nth(-3).dispatchEvent('click');
        await settled(page);
        await checkSizes(`${id}, last step`);

        const choices = page.locator('.exercise-switch button');
        for (let choice = 1; choice < (await choices.count()); choice += 1) {
          await choices.nth(choice).dispatchEvent('click');
          await settled(page);
          await checkSizes(`${id}, choice ${choice}`);
        }
      }
      expect(found).toEqual([]);
    });
  });
}
