// A learner's way from the first visit to the end of the core course, with the diagram's buttons
// wherever it has one, and otherwise with the controls of the caption area.
import { readFileSync } from 'node:fs';

import { caption, captionText, next, settled, skipToNext } from '../focus-view.mjs';
import { expect, state, test, until } from '../page.mjs';
import { lessonIds, sample } from '../sampling.mjs';

test.use({ welcomed: false, reducedMotion: 'reduce' });
test.describe.configure({ timeout: 600_000 });

const LESSONS = lessonIds.filter((id) => id.startsWith('core-')).map((id) => {
  const source = readFileSync(new URL(`../../../www/lessons/${id}.scn`, import.meta.url), 'utf8');
  const options = /^ask .*/m.exec(source)[0].split('|');
  return { id, steps: source.match(/^beat /gm).length, right: options.findIndex((option) => option.trim().endsWith('*')) };
});

/** The stops after which the learner closes the page, by lesson number. */
const BREAKS = { 2: 'solved', 4: 'question', 7: 'step 3', 9: 'exercise' };

const kind = (page) => caption(page).getAttribute('data-kind');

/** Clicks a control of the caption area, which must be in view without scrolling. */
async function press(control) {
  await expect(control).toBeInViewport({ ratio: 0.9 });
  await control.click();
}

/** Completes the way to the next stop, if the run is on it. Checks and presses in one task. */
async function arrive(page) {
  await next(page).evaluate((button) => {
    if (document.body.dataset.playing === 'true') button.click();
  });
  await settled(page);
}

/** Leaves the site, forgets the tab's state, and returns without a fragment. */
async function closeAndReturn(page) {
  const before = { text: await captionText(page), hash: (await state(page)).hash };
  await page.evaluate(() => sessionStorage.clear());
  await page.goto('about:blank');
  await page.goto('./');
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(caption(page)).toBeVisible();
  await arrive(page);
  await expect.poll(() => captionText(page)).toBe(before.text);
  expect((await state(page)).hash).toBe(before.hash);
}

async function takeLesson(page, { id, steps, right }, number) {
  await until(page, (now) => now.scenario === id && !now.playing);
  await expect(page.locator('.focus-header')).toContainText(`Lesson ${number} of 12`);
  const seen = [];
  let actions = 0;
  const reach = async (stop) => {
    seen.push(stop);
    if (BREAKS[number] === stop) await closeAndReturn(page);
  };
  for (;;) {
    if ((await kind(page)) === 'step') await reach(/step \d+/.exec(await page.locator('.caption-count').textContent())[0]);
    if (seen.includes(`step ${steps}`)) break;

    if ((await kind(page)) === 'question') {
      await reach('question');
      await press(caption(page).locator(`[data-option="${right + 1}"]`));
      await arrive(page);
    } else if (await page.getByTestId('action').isVisible()) {
      actions += 1;
      await expect(next(page)).toHaveText(await page.getByTestId('action').getAttribute('aria-label'));
      await page.getByTestId('action').click();
      await arrive(page);
    } else {
      await expect(next(page)).toBeInViewport({ ratio: 1 });
      await skipToNext(page);
    }
  }
  expect(seen.filter((stop) => stop !== 'question')).toEqual(Array.from({ length: steps }, (_, index) => `step ${index + 1}`));
  expect(actions).toBeGreaterThan(0);
  await reach('exercise');
  await expect(page.getByTestId('reached')).toHaveCount(0);
  const slider = caption(page).locator('#exercise-slider');
  await expect(caption(page).locator('.exercise')).toBeVisible();
  if (await slider.isVisible()) await slider.fill('30');
  else await press(caption(page).getByTestId('solve'));
  await arrive(page);
  await expect(page.getByTestId('reached')).toBeVisible();
  await reach('solved');
  await press(next(page));
  await expect(caption(page)).toHaveAttribute('data-kind', 'takeaway');
  await expect(page.getByTestId('experiment')).toBeInViewport({ ratio: 1 });
  expect(await caption(page).locator('.caption-body').evaluate((body) => body.scrollHeight - body.clientHeight)).toBe(0);
  await expect(next(page)).toHaveText(number < 12 ? 'Next lesson' : 'Finish course');
  await press(next(page));
  if (number in BREAKS) expect(seen).toContain(BREAKS[number]);
}

const DEVICES = {
  laptop: { viewport: { width: 1366, height: 650 } },
  phone: { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true },
};

for (const [device, options] of sample(Object.entries(DEVICES), ([name]) => name === 'laptop')) {
  test.describe(device, () => {
    test.use(options);

    test('a first visit leads through the core course, and each return resumes it', { tag: '@journey' }, async ({ page }) => {
      await page.goto('./');
      await page.getByRole('button', { name: /^Learn/ }).click();
      for (const [index, lesson] of LESSONS.entries()) await test.step(lesson.id, () => takeLesson(page, lesson, index + 1));
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('You have completed the core course');
      await expect(page.locator('.course-next')).toContainText('12 of 12 exercises solved');
      await expect(page.locator('.order-summary')).toBeVisible();
      await page.keyboard.press('Escape');
      await page.getByRole('button', { name: 'Browse the library' }).click();
      await expect(page.getByRole('button', { name: /^1 The basics/ })).toBeInViewport();
      await page.getByRole('button', { name: '12 of 12 done' }).click();
      await expect(page.locator('.results-summary')).toContainText('12 of 12 answers correct on the first try');
    });
  });
}
