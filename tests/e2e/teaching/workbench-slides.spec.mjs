// In the workbench, every slide of the tracks made of library lessons fits a projector, with its title and verdict.
import { expect, test, until } from '../page.mjs';
import { half, sampleLessons } from '../sampling.mjs';
import { slidesOf } from '../teaching.mjs';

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
    if (!isWhole(document.querySelector('.verdicts > .chip'), box('.verdicts'))) found.push('verdict');
    if (!isWhole(document.querySelector('.narration'), box('#stage'))) found.push('caption');
    if (!document.querySelector('.diagram-scroll')) found.push('no diagram');
    for (const area of document.querySelectorAll('.diagram-scroll, .overview')) {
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

const all = (await Promise.all(['20-minutes', '90-minutes', 'half-day'].map(slidesOf))).flat();
const sampled = sampleLessons([...new Set(all.map((slide) => slide.lesson).filter(Boolean))].sort());
const slideNames = (lesson) => [...new Set(all.filter((slide) => slide.lesson === lesson).map((slide) => slide.name))];
const LESSONS_PER_TEST = 7;

for (const [position, [width, height, locale]] of [[1280, 720, 'en-US'], [1920, 1080, 'zh-CN']].entries()) {
  const lessons = half(sampled, position);
  test.describe(`at ${width} x ${height} in ${locale}`, () => {
    test.use({ viewport: { width, height }, locale });

    for (let first = 0; first < lessons.length; first += LESSONS_PER_TEST) {
      test(`the slides fit, from ${lessons[first]}`, async ({ page }) => {
        test.slow();
        const failures = [];
        for (const lesson of lessons.slice(first, first + LESSONS_PER_TEST)) {
          const names = slideNames(lesson);
          await page.goto(`./#s=${lesson}&b=${names.filter((name) => name.startsWith('step')).length}`);
          await until(page, (now) => now.scenario === lesson && now.time > 0 && !now.playing);
          if (lesson === lessons[first]) await page.keyboard.press('p');
          await page.keyboard.press('PageDown');
          // Going backwards shows each slide's final state without the animation.
          for (const name of names.toReversed()) {
            await expect(page.locator('.shell')).toHaveAttribute('data-slide', name);
            for (const problem of await page.evaluate(problems)) failures.push(`${lesson} ${name}: ${problem}`);
            await page.keyboard.press('PageUp');
          }
        }
        expect(failures).toEqual([]);
      });
    }
  });
}
