// Every slide of the built-in tracks fits a projector, with its title and verdict.
import { expect, state, test } from './page.mjs';
import { openTrack, present, slidesOf } from './teaching.mjs';

/** Lists what is cut off or needs scrolling, once the diagram has had some frames to adapt. */
async function problems() {
  const find = () => {
    const found = [];
    const isWhole = (element, within = { left: 0, top: 0, right: innerWidth, bottom: innerHeight }) => {
      const box = element?.getBoundingClientRect();
      return box?.width > 0 && box.left >= within.left - 2 && box.top >= within.top - 2 && box.right <= within.right + 2 && box.bottom <= within.bottom + 2;
    };
    const box = (selector) => document.querySelector(selector).getBoundingClientRect();
    const title = document.querySelector('.present-bar .scenario-title');
    if (!isWhole(title) || title.scrollWidth > title.clientWidth) found.push('title');
    if (!isWhole(document.querySelector('.verdict-chips > .chip'), box('.verdict-chips'))) found.push('verdict');
    if (!isWhole(document.querySelector('.narration'), box('#stage'))) found.push('caption');
    for (const area of document.querySelectorAll('.stage-scroll, .overview')) {
      if (area.scrollHeight > area.clientHeight + 1 || area.scrollWidth > area.clientWidth + 1) found.push(area.className);
    }
    if (/question|answer|goals/.test(document.querySelector('.shell').dataset.slide)) {
      const parts = [...document.querySelectorAll('#question-text, .option, .goal')].filter((part) => part.offsetParent);
      if (parts.length === 0 || !parts.every((part) => isWhole(part, box('.panel-body')))) found.push('panel');
    }
    return found;
  };
  for (let frames = 0, fitting = 0; frames < 40 && fitting < 2; frames += 1) {
    await new Promise(requestAnimationFrame);
    fitting = find().length === 0 ? fitting + 1 : 0;
  }
  return find();
}

const TRACKS = ['half-day', '90-minutes', '20-minutes'];

for (const [width, height, locale] of [[1280, 720, 'en-US'], [1920, 1080, 'zh-CN']]) {
  test.describe(`at ${width} x ${height} in ${locale}`, () => {
    test.use({ viewport: { width, height }, locale });

    test('the slides of all built-in tracks fit', async ({ page }) => {
      test.setTimeout(300_000);
      const [checked, failures] = [new Set(), []];
      for (const id of TRACKS) {
        const slides = await slidesOf(id);
        if (slides.every((slide) => !slide.lesson || checked.has(slide.lesson))) continue;
        await openTrack(page, id);
        await present(page);
        for (const slide of slides) {
          await expect(page.locator('.shell')).toHaveAttribute('data-slide', slide.name);
          if (slide.lesson && !checked.has(slide.lesson)) {
            // Going back to a slide shows its final state without the animation.
            for (const key of ['PageDown', 'PageUp']) if (slide.name !== 'goals') await page.keyboard.press(key);
            expect((await state(page)).scenario).toBe(slide.lesson);
            for (const problem of await page.evaluate(problems)) failures.push(`${slide.lesson} ${slide.name}: ${problem}`);
            if (slide.name === 'goals') checked.add(slide.lesson);
          }
          await page.keyboard.press('PageDown');
        }
      }
      expect(failures).toEqual([]);
      expect(checked.size).toBeGreaterThan(20);
    });
  });
}
