// Nothing of the stage lies on anything else or is cut, in any lesson, and the stage stands still from one
// beat to the next.
import { readFileSync } from 'node:fs';

import { expect, test, until } from './page.mjs';
import { overlaps } from './overlaps.mjs';
import { chapterOf, half, lessonIds, sampleLessons } from './sampling.mjs';

const folder = new URL('../../www/lessons/', import.meta.url);
const lessons = sampleLessons(lessonIds)
  .map((id) => ({ id, beats: (readFileSync(new URL(`${id}.scn`, folder), 'utf8').match(/^beat /gm) ?? []).length }));
const chapters = [...new Set(lessons.map(({ id }) => chapterOf(id)))];

/** Looked at in every beat, and in some. */
const ALWAYS = [[1440, 900], [390, 844]];
const SOMETIMES = [[1920, 1080], [1024, 768]];

/** Opens a beat, where the run stands still. */
async function at(page, id, beat) {
  await page.goto(`./#s=${id}&b=${beat}`);
  await until(page, (now) => now.scenario === id && !now.playing && Boolean(now.hash));
}

/** The stage is laid out anew in the browser's own next frames. */
const frames = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done, 30)))));

test.use({ reducedMotion: 'reduce', systemType: true, chosenScreen: 'workbench' });

for (const [position, locale] of ['en-US', 'zh-CN'].entries()) {
  for (const chapter of half(chapters, position)) {
    test.describe(`chapter ${chapter} in ${locale}`, () => {
      test.use({ locale });

      test('nothing lies on anything else, and the stage stands still', { tag: '@slow' }, async ({ page }) => {
        const ofChapter = lessons.filter((lesson) => chapterOf(lesson.id) === chapter);
        test.setTimeout(120_000 + 60_000 * ofChapter.length);
        for (const { id, beats } of ofChapter) {
          const heights = {};
          for (let beat = 1; beat <= beats; beat += 1) {
            // On a tablet a step may open the drawer, which would stay open at the other sizes.
            await page.setViewportSize({ width: 1440, height: 900 });
            await at(page, id, beat);
            const some = beat === beats || beat === Math.ceil(beats / 2);
            for (const [width, height] of some ? [...ALWAYS, ...SOMETIMES] : ALWAYS) {
              await page.setViewportSize({ width, height });
              await frames(page);
              await expect.configure({ soft: true }).poll(() => overlaps(page), `${id}, beat ${beat}, ${width} wide`).toEqual([]);
              const stage = await page.locator('.diagram-scroll').evaluate((scroll) => scroll.offsetHeight);
              // A time chart takes the room that it needs.
              if ((await page.locator('.with-chart').count()) === 0) (heights[width] ??= new Set()).add(stage);
            }
          }
          for (const [width, all] of Object.entries(heights)) expect.soft([...all], `${id}, ${width} wide`).toHaveLength(1);
        }
      });
    });
  }
}
