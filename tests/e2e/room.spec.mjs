// Everything has its room, at every width: what does not fit is left out whole, never cut, and
// nothing lies on anything else.
import { overlaps } from './overlaps.mjs';
import { expect, openLesson, test, until } from './page.mjs';
import { sample } from './sampling.mjs';

test.use({ chosenScreen: 'workbench', reducedMotion: 'reduce' });

// A title of some length.
const WIDTHS = [1920, 1440, 1200, 1024, 844, 700, 600, 390, 360];

for (const locale of ['en-US', 'zh-CN']) {
  test.describe(`the workbench in ${locale}`, () => {
    test.use({ locale });

    test('keeps every button of the header, the timeline and the play bar', async ({ page }) => {
      await openLesson(page, '06-3-gap-in-the-acks', 18_000);
      for (const width of WIDTHS) {
        await page.setViewportSize({ width, height: 800 });
        // Sizes are looked at in the browser's own next frames.
        await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
        const found = await page.evaluate(() => {
          const shown = (element) => element.getClientRects().length > 0 && getComputedStyle(element).visibility === 'visible';
          const beyond = [...document.querySelectorAll('.page-header button, .tl-heading button, .caption button')]
            .filter(shown)
            .filter((button) => button.getBoundingClientRect().right > innerWidth || button.getBoundingClientRect().left < 0);
          return beyond.map((button) => button.outerHTML.slice(0, 80));
        });
        expect(found, `${width}`).toEqual([]);
        await expect(page.locator('.tools-button')).toBeVisible();
      }
    });
  });
}

test('the focus on a mark outside the window moves the window, and rows and marks stay together', async ({ page }) => {
  await openLesson(page, '01-5-who-checks', 16_000);
  const first = page.locator('.tl-beat').first();
  await first.focus();
  await expect(first).not.toHaveClass(/is-out/);
  const places = () =>
    page.evaluate(() => {
      const middle = (element) => element.getBoundingClientRect().x + element.getBoundingClientRect().width / 2;
      const tracks = document.querySelector('.tl-tracks').getBoundingClientRect();
      const ticks = [...document.querySelectorAll('.tl-tick:not([hidden])')].map((tick) => [parseFloat(tick.textContent), middle(tick)]);
      const [[fromS, from], [toS, to]] = [ticks[0], ticks.at(-1)];
      const beat = document.activeElement;
      const expected = from + ((Number(beat.dataset.at) / 1_000 - fromS) * (to - from)) / (toS - fromS);
      const scrolled = ['.tl-marks-window', '.tl-tracks', '.tl-ruler'].map((part) => document.querySelector(part).scrollLeft);
      return { off: Math.abs(middle(beat) - expected), inside: middle(beat) >= tracks.left && middle(beat) <= tracks.right, scrolled };
    });
  await expect.poll(async () => (await places()).inside).toBe(true);
  const found = await places();
  expect(found.scrolled).toEqual([0, 0, 0]);
  expect(found.off).toBeLessThan(1);
  // Back by the keyboard: the mark leads to its instant.
  await page.keyboard.press('Enter');
  await until(page, (now) => now.time < 16_000);
});

test('marks are not cut by the ends of their line, and names of owners not covered by calls', async ({ page }) => {
  for (const [lesson, ms] of [['01-5-who-checks', 12_000], ['04-4-two-readers', 16_000], ['07-4-ordered-and-delayed', 20_000], ['09-1-hot-group', 20_000], ['09-7-half-the-cluster', 12_000]]) {
    await openLesson(page, lesson, ms);
    const look = () => page.evaluate(() => {
      const rect = (element) => element.getBoundingClientRect();
      const line = rect(document.querySelector('.tl-marks-window'));
      const marks = [...document.querySelectorAll('.tl-beat, .tl-bookmark, .tl-mark > span')].filter((mark) => !mark.closest('.is-out') && mark.textContent);
      const cut = marks.filter((mark) => (rect(mark).left < line.left || rect(mark).right > line.right) && rect(mark).right > line.left && rect(mark).left < line.right);
      const owners = [...document.querySelectorAll('.tl-owner:not([hidden])')];
      const tracks = rect(document.querySelector('.tl-tracks'));
      const covered = owners.filter((owner) => {
        const own = rect(owner);
        const calls = [...owner.closest('.tl-row').querySelectorAll('.tl-bar')].map(rect);
        return own.left < tracks.left || calls.some((call) => call.right > own.left && call.left < own.right);
      });
      return { cut: cut.map((mark) => mark.textContent), covered: covered.map((owner) => owner.textContent) };
    });
    // They have their places with the next frame.
    await expect.poll(look, lesson).toEqual({ cut: [], covered: [] });
  }
});

for (const [width, height] of sample([[1440, 900], [1024, 768], [844, 600]], ([width]) => width === 844)) {
  test(`no two texts of the stage lie on each other, at ${width} x ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    for (const [lesson, ms] of [
      ['01-5-who-checks', 12_000],
      ['02-5-negative-key', 8_000],
      ['04-4-two-readers', 16_000],
      ['05-6-dead-letter-again', 20_000],
      ['07-1-unpaid-order-30m', 600_000],
      ['07-4-ordered-and-delayed', 20_000],
      ['09-7-half-the-cluster', 12_000],
    ]) {
      await openLesson(page, lesson, ms);
      expect(await overlaps(page), lesson).toEqual([]);
    }
  });
}

test('a telephone has room for the clock', async ({ page }) => {
  for (const width of [390, 360]) {
    await page.setViewportSize({ width, height: 640 });
    await openLesson(page, '05-1-poison-message', 9_900);
    const clock = page.locator('.tl-clock');
    await expect(clock).toHaveText('00:09.900');
    await clock.scrollIntoViewIfNeeded();
    await expect(clock).toBeInViewport({ ratio: 1 });
  }
});
