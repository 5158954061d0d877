// Input and storage that differ between browsers, reproduced in Chromium.
import { CONSUMER } from '../diagram.mjs';
import { expect, frames, openLesson, state, test } from '../page.mjs';

const POISON = '05-1-poison-message';

test.use({ chosenScreen: 'workbench', viewport: { width: 1440, height: 900 } });

test.describe('a long press without a contextmenu event, as on iOS', () => {
  const touch = { bubbles: true, isPrimary: true, pointerType: 'touch', pointerId: 1, clientX: 400, clientY: 300 };
  const menu = (page) => page.getByTestId('hands');
  /** Sends the end of a touch and returns whether the browser would follow it with a click. */
  const endsInClick = (target) => target.evaluate((element) => element.dispatchEvent(new Event('touchend', { bubbles: true, cancelable: true })));

  test.beforeEach(async ({ page }) => {
    await page.clock.install();
    await openLesson(page, POISON, 5000);
    // Timers then fire only in `runFor`, however slow the machine is.
    await page.clock.pauseAt(Date.now() + 600_000);
  });

  for (const [place, selector, title] of [['diagram', CONSUMER, /c1/], ['timeline', '.tl-tracks [data-msg]', /[A-D]\d/]]) {
    test(`opens the menu in the ${place}`, async ({ page }) => {
      const target = page.locator(selector).first();
      await target.dispatchEvent('pointerdown', touch);
      await page.clock.runFor(1000);
      await expect(menu(page)).toHaveAccessibleName(title);
      expect(await endsInClick(target)).toBe(false);
    });
  }

  test('is not a tap, a scroll, a pinch or a mouse button held down', async ({ page }) => {
    const target = page.locator(CONSUMER).first();
    const gestures = [
      [['pointerdown', {}], ['pointerup', {}]],
      [['pointerdown', {}], ['pointermove', { clientY: 330 }]],
      [['pointerdown', {}], ['pointercancel', {}]],
      [['pointerdown', {}], ['pointerdown', { isPrimary: false }]],
      [['pointerdown', { pointerType: 'mouse' }]],
    ];
    for (const gesture of gestures) {
      for (const [type, init] of gesture) await target.dispatchEvent(type, { ...touch, ...init });
      await page.clock.runFor(1000);
      await expect(menu(page)).toHaveCount(0);
      expect(await endsInClick(target)).toBe(true);
    }
  });
});

test('zoom follows the distance of wheel events, not their number', async ({ page }) => {
  await openLesson(page, POISON, 5000);
  const span = page.locator('.tl-zoom > span');
  const wheel = async (count, init) => {
    for (let sent = 0; sent < count; sent += 1) await page.locator('.tl-tracks').dispatchEvent('wheel', { ctrlKey: true, clientX: 500, ...init });
    await frames(page, 2);
  };
  await expect(span).toHaveText('16 s');
  await wheel(8, { deltaY: -1 });
  await expect(span).toHaveText('16 s');
  await wheel(6, { deltaY: -8 });
  await expect(span).toHaveText('8 s');
  // One notch of a wheel that reports lines.
  await wheel(1, { deltaY: 3, deltaMode: 1 });
  await expect(span).toHaveText('16 s');
});

test('the Enter that ends IME input in Safari does not open a lesson', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, POISON, 5000);
  await page.keyboard.press('/');
  const search = page.locator('input:focus');
  await search.fill('unpaid');
  await search.dispatchEvent('keydown', { key: 'Enter', keyCode: 229 });
  await frames(page, 2);
  await expect(search).toBeVisible();
  expect(page.url()).toContain(POISON);
  await search.press('Enter');
  await expect.poll(async () => (await state(page)).scenario).toBe('core-12-delay-levels');
});
