// The first screen, the core exercises and the playground, at seeded window sizes from a small phone to
// a large monitor. `cargo xtask test --full` draws more of them.
import { readFileSync } from 'node:fs';

import { openAt, settled } from './focus-view.mjs';
import { fixFrameTime } from './frame-clock.mjs';
import { overlaps } from './overlaps.mjs';
import { expect, frames, test } from './page.mjs';
import { half, isFull, lessonIds } from './sampling.mjs';
import { SCENES, outcome, sceneTab } from './scenes.mjs';

const [LEAST, MOST] = [[360, 640], [2560, 1440]];
const DRAWN = isFull ? 40 : 4;
/** Sizes at which a control has been covered, or an outcome hidden. */
const KNOWN = [[1280, 800], [1024, 768], [390, 720], LEAST];

const CORE_LESSONS = lessonIds.filter((id) => id.startsWith('core-'));
const STARTER = readFileSync(new URL('../../src/page/playground/starter.scn', import.meta.url), 'utf8');
const RUNS = {
  'new': '',
  'in use': 'at 3s p1 sends A1 A2 B1 C1\n',
  'with delays': 'at 3s p1 sends A1 B1, delay level 4\nat 4s p1 sends C1, delay level 3\nat 5s p1 sends C2\n',
  'with three groups': 'group audit reads orders concurrent\nconsumer c3 in audit\ngroup notify reads orders fifo\nconsumer c4 in notify grpc push\nat 3s p1 sends A1 A2 B1 C1\n',
  'with a rule': 'producer p2 selects by hash\nafter A2 B2 handled in billing, p2 sends A3 B3\nat 3s p1 sends A1 A2 B1\n',
};

/** Draws sizes evenly on a logarithmic scale, because layouts change most among the small ones. */
function windowSizes(name) {
  let seed = [...name].reduce((hash, letter) => (hash * 31 + letter.codePointAt(0)) % 2_147_483_647, 7);
  const length = (axis) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return Math.round(LEAST[axis] * (MOST[axis] / LEAST[axis]) ** (seed / 2_147_483_647));
  };
  return [...KNOWN, ...Array.from({ length: DRAWN }, () => [length(0), length(1)])];
}

/** Returns a sentence for each control that takes no click, and for each thing that is cut off. Runs in the page. */
function layoutFaults(needsOutcome) {
  const found = [];
  const all = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility({ visibilityProperty: true }));
  const box = (element) => element.getBoundingClientRect();
  const name = (element) => `"${element.ariaLabel ?? element.textContent}"`;

  const scroller = document.querySelector('.diagram-scroll');
  const zoom = box(scroller).height / scroller.offsetHeight;
  const shown = { top: box(scroller).top, bottom: box(scroller).top + scroller.clientHeight * zoom };
  const isShown = (element) => box(element).top >= shown.top - 1 && box(element).bottom <= shown.bottom + 1;

  // These appear only with the focus, lie within a text, or are a slider with its marks.
  const exempt = '.skip-link, :is(.node-list, .twin, .playground-timeline, .lesson-timeline) *, .term';
  for (const control of all('button, a[href], select, input, [role=slider]').filter((one) => !one.matches(exempt))) {
    if (scroller.contains(control) && !isShown(control)) {
      if (all('.diagram-edge button').length === 0) found.push(`${name(control)} is out of view`);
      continue;
    }

    const { left, top, width, height } = box(control);
    if (width <= 1) continue;
    if (!control.contains(document.elementFromPoint(left + width / 2, top + height / 2))) found.push(`${name(control)} takes no click`);
    if (left < 0 || left + width > innerWidth + 1 || top + height > innerHeight + 1) found.push(`${name(control)} leaves the window`);
    if (control.matches('button') && control.scrollWidth > control.clientWidth + 1) found.push(`${name(control)} is cut off`);
  }

  const texts = '.caption-body, .playground-sentence, .selection-text, .playground .scenario-title, .welcome h1, .welcome-outcome';
  for (const text of all(texts)) {
    if (text.scrollHeight > text.clientHeight + 2 || text.scrollWidth > text.clientWidth + 1) found.push(`.${text.classList[0]} is cut off`);
  }
  for (const text of all('.scene text').filter((one) => /\S…/.test(one.textContent))) found.push(`${name(text)} is abbreviated`);

  const parts = all('.exercise-switch, .exercise-orders, .exercise-goal, .caption-heading, .caption-text, .caption-nav, .lesson-timeline');
  parts.forEach((part, index) => {
    const meets = (other) => Math.min(box(part).right, other.right) - Math.max(box(part).left, other.left) > 1 && Math.min(box(part).bottom, other.bottom) - Math.max(box(part).top, other.top) > 2;
    for (const other of parts.slice(0, index).filter((one) => meets(box(one)))) found.push(`.${part.classList[0]} overlaps .${other.classList[0]}`);
    if (meets({ ...box(scroller).toJSON(), ...shown })) found.push(`.${part.classList[0]} covers the diagram`);
  });

  const outcomes = all('.scene .tok[data-subject]:not([data-of])');
  if (needsOutcome && outcomes.length > 0 && !outcomes.some(isShown)) found.push('the outcome is out of view');
  return found;
}

async function faultsAtSizes(page, state, { needsOutcome = true } = {}) {
  const found = [];
  for (const [width, height] of windowSizes(state)) {
    await page.setViewportSize({ width, height });
    await frames(page, 4);
    const faults = [...(await page.evaluate(layoutFaults, needsOutcome)), ...(await overlaps(page))];
    found.push(...faults.map((fault) => `${state} at ${width}x${height}: ${fault}`));
  }
  return found;
}

for (const [position, locale] of ['en-US', 'zh-CN'].entries()) {
  test.describe(locale, () => {
    test.use({ locale, reducedMotion: 'reduce' });
    test.beforeEach(async ({ page }) => {
      test.setTimeout(isFull ? 1_200_000 : 240_000);
      await fixFrameTime(page, 250);
    });

    test('the first screen fits any window', async ({ page }) => {
      const found = [];
      await page.goto('./#welcome');
      for (const scene of half(SCENES, position)) {
        await sceneTab(page, scene.tab).click();
        await outcome(page, scene.outcome).waitFor();
        await settled(page);
        found.push(...(await faultsAtSizes(page, `${locale} scene ${SCENES.indexOf(scene)}`)));
      }
      expect(found).toEqual([]);
    });

    test('the core exercises fit any window, whatever the choice', { tag: '@slow' }, async ({ page }) => {
      const found = [];
      for (const id of half(CORE_LESSONS, position)) {
        await openAt(page, id, 't=0');
        await page.locator('.lesson-stops > i').nth(-3).dispatchEvent('click');
        await settled(page);
        found.push(...(await faultsAtSizes(page, `${locale} ${id}, last step`)));

        const choices = page.locator('.exercise-switch button');
        for (let choice = 1; choice < (await choices.count()); choice += 1) {
          await choices.nth(choice).dispatchEvent('click');
          await settled(page);
          found.push(...(await faultsAtSizes(page, `${locale} ${id}, choice ${choice}`)));
        }
      }
      expect(found).toEqual([]);
    });

    test('the playground fits any window, also with a selection', async ({ page }) => {
      const found = [];
      const open = async (run) => {
        await page.goto('about:blank');
        await page.goto(`./#x=${encodeURIComponent(STARTER + RUNS[run])}&t=9000&view=playground`);
        await expect(page.getByTestId('sentence')).toHaveText(/\S/);
        await settled(page);
      };

      for (const run of Object.keys(RUNS)) {
        await open(run);
        found.push(...(await faultsAtSizes(page, `${locale} playground ${run}`, { needsOutcome: run === 'in use' })));
      }

      await open('in use');
      for (const subject of ['m', 'q']) {
        await page.locator(`.scene [data-subject^="${subject}"]`).first().dispatchEvent('click');
        await expect(page.locator('.selection-bar')).toBeVisible();
        found.push(...(await faultsAtSizes(page, `${locale} playground, ${subject} selected`, { needsOutcome: false })));
      }
      expect(found).toEqual([]);
    });
  });
}
