// In the workbench, every slide of the tracks made of library lessons fits a projector, with its title and caption.
import { expect, openLesson, test, until } from '../page.mjs';
import { half, sampleLessons } from '../sampling.mjs';
import { slidesOf } from '../teaching.mjs';

test.use({ chosenScreen: 'workbench' });

/** Lists what is cut off or needs scrolling, once the diagram has had some frames to adapt. */
async function problems() {
  const find = () => {
    const found = [];
    const isWhole = (element, within = { left: 0, top: 0, right: innerWidth, bottom: innerHeight }) => {
      const box = element?.getBoundingClientRect();
      return box?.width > 0 && box.left >= within.left - 2 && box.top >= within.top - 2 && box.right <= within.right + 2 && box.bottom <= within.bottom + 2;
    };
    const box = (selector) => document.querySelector(selector).getBoundingClientRect();
    const title = document.querySelector('.page-header .scenario-title');
    if (!isWhole(title) || title.scrollWidth > title.clientWidth) found.push('title');
    if (!isWhole(document.querySelector('.caption'))) found.push('caption');
    if (!document.querySelector('.diagram-scroll')) found.push('no diagram');
    for (const area of document.querySelectorAll('.diagram-scroll, .caption-body')) {
      if (area.scrollHeight > area.clientHeight + 1 || area.scrollWidth > area.clientWidth + 1) found.push(area.className);
    }
    if (/question|answer|goals/.test(document.querySelector('.focus-shell').dataset.slide)) {
      const parts = [...document.querySelectorAll('.option, .exercise')].filter((part) => part.offsetParent);
      if (parts.length === 0 || !parts.every((part) => isWhole(part, box('.caption')))) found.push('controls');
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
      test(`the slides fit, from ${lessons[first]}`, { tag: '@slow' }, async ({ page }) => {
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
            await expect(page.locator('.focus-shell')).toHaveAttribute('data-slide', name);
            for (const problem of await page.evaluate(problems)) failures.push(`${lesson} ${name}: ${problem}`);
            await page.keyboard.press('PageUp');
          }
        }
        expect(failures).toEqual([]);
      });
    }
  });
}

test('a slide opens the panel on request, and Escape closes it before the presentation', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 5_800);
  await page.keyboard.press('p');
  await expect(page.locator('.panel')).toBeHidden();
  await page.keyboard.press('w');
  await expect(page.locator('.panel')).toBeInViewport();

  await page.keyboard.press('Escape');
  await expect(page.locator('.panel')).toBeHidden();
  await expect(page.locator('.is-slide')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.is-slide')).toHaveCount(0);
});

test('a presented comparison shows both diagrams whole', async ({ page }) => {
  await page.goto('./#s=05-1-poison-message&t=5800&c=blocking-message-group');
  await expect(page.locator('.pair-run')).toHaveCount(2);
  await page.keyboard.press('p');
  await expect(page.locator('.is-slide.is-pair')).toBeVisible();

  for (const [width, height] of [[1440, 900], [1920, 1080]]) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => page.evaluate(problems)).toEqual([]);
    await expect(page.getByTestId('play')).toBeInViewport({ ratio: 1 });
  }
});
