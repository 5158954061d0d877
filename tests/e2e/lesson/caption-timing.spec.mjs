// No caption appears before its event is drawn. Every animation frame is checked, on both screens.
import { next, openAt, settled } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, test } from '../page.mjs';
import { sample } from '../sampling.mjs';

test.use({ viewport: { width: 1440, height: 900 } });

/** Records what each frame shows, after the page has drawn it. */
function watchFrames() {
  window.seen = [];
  const sample = () => {
    const text = (selector) => document.querySelector(selector)?.textContent ?? '';
    window.seen.push({
      caption: text('.caption-heading'),
      clock: text('.clock'),
      isMoving: document.querySelector('.traveller') !== null,
      isAlive: !text('.stage-canvas').includes('crashed'),
    });
  };
  const channel = new MessageChannel();
  const nextFrame = () => requestAnimationFrame(() => channel.port2.postMessage(0));
  channel.port1.onmessage = () => {
    sample();
    nextFrame();
  };
  nextFrame();
}

for (const screen of ['focus', 'workbench']) {
  for (const isSlide of sample([false, true], (isSlide) => isSlide === (screen === 'focus'))) {
    test.describe(`${screen}${isSlide ? ' slide' : ''}`, () => {
      test.use({ chosenScreen: screen });

      test('"c1 is killed" and its time appear with the picture of the crash', async ({ page }) => {
        await fixFrameTime(page, 40);
        await openAt(page, '04-1-kill-minus-nine', 'b=1');
        if (isSlide) await page.keyboard.press('p');
        await page.evaluate(watchFrames);
        await (isSlide ? page.keyboard.press('PageDown') : next(page).click());
        await page.waitForFunction(() => window.seen.some((frame) => frame.caption.includes('c1 is killed') && !frame.isAlive));
        await settled(page);
        const seen = await page.evaluate(() => window.seen);
        const early = seen.filter((frame) => frame.isAlive || frame.isMoving);
        expect(early.filter((frame) => frame.isMoving).length).toBeGreaterThan(5);
        expect(early.filter((frame) => frame.caption.includes('c1 is killed') || frame.clock === '00:25.000')).toEqual([]);
        expect(seen.at(-1).clock).toBe('00:25.000');
      });
    });
  }
}
