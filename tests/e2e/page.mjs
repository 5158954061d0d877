// What the specs share: the page under test, with everything it complains about.
import { test as base, expect } from '@playwright/test';

/** Reads where the run stands: the data attributes of the body, once they have caught up with the last step. */
export const state = (page) =>
  page.evaluate(async () => {
    while (document.body.dataset.playing === 'false' && !document.body.dataset.hash) await new Promise(requestAnimationFrame);
    const { event, time, playing, run, scenario, hash } = document.body.dataset;
    return { event: Number(event), time: Number(time), playing: playing === 'true', run: Number(run), scenario, hash };
  });

/** Waits until the body says so. */
export const until = (page, wanted) =>
  expect.poll(async () => wanted(await state(page)), { timeout: 45_000, intervals: [20, 50, 100] }).toBe(true);

/** Lets so many animation frames pass: the picture of a step comes first, what is said of it a frame later. */
export const frames = (page, count) =>
  page.evaluate((count) => new Promise((done) => {
    const next = (left) => (left === 0 ? done() : requestAnimationFrame(() => next(left - 1)));
    next(count);
  }), count);

/** Opens lesson 5.1, and plays it without pausing at its steps. */
export async function open(page) {
  await openLesson(page, '05-1-poison-message', 0);
  // Unlike a click, this leaves the focus and the pointer where they are.
  await page.getByTestId('play').dispatchEvent('click');
  await until(page, (now) => now.event > 0);
}

/** Stops the clock. */
export async function pause(page) {
  await expect
    .poll(
      async () => {
        const now = await state(page);
        // A question may stop the clock just before the button is pressed; then it is pressed again.
        if (now.playing) await page.getByTestId('play').click();
        return !now.playing && Boolean(now.hash);
      },
      { timeout: 45_000, intervals: [50, 200, 400] },
    )
    .toBe(true);
}

/** Waits until the body says so, and lets the run go on where a question has stopped it. */
export const runUntil = (page, wanted) =>
  expect
    .poll(
      async () => {
        const now = await state(page);
        if (wanted(now)) return true;
        if (now.playing) return false;
        // The caption follows the stop by a frame.
        await frames(page, 2);
        if (await page.locator('.caption[data-kind=question]').isVisible()) await page.getByTestId('play').click();
        return false;
      },
      { timeout: 45_000, intervals: [20, 50, 100] },
    )
    .toBe(true);

/** Goes to an instant by the keyboard-free way: the timeline's own slider is dragged elsewhere. */
export async function stopAfter(page, ms) {
  await runUntil(page, (now) => now.time >= ms);
  await pause(page);
}

/** Opens a lesson at an instant, where it stands still. */
export async function openLesson(page, id, ms) {
  await page.goto(`./#s=${id}&t=${ms}`);
  await until(page, (now) => now.scenario === id && now.time === ms && !now.playing);
}

/** Opens a scenario's text at an instant, where it stands still. */
export async function openText(page, text, ms) {
  await page.goto(`./#x=${encodeURIComponent(text)}&t=${ms}`);
  await until(page, (now) => now.time === ms && now.scenario === '' && !now.playing && Boolean(now.hash));
}

const withoutOwnType = () => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(':root { --web-font: "Missing"; --family: system-ui, "Noto Sans CJK SC", sans-serif; }');
  document.adoptedStyleSheets = [sheet];
};

const choosePacing = (pacing) => {
  // A blank page has no storage.
  if (location.protocol.startsWith('http')) sessionStorage.setItem('lockstep.pacing', pacing);
};

const skipWelcome = () => {
  if (location.protocol.startsWith('http')) localStorage.setItem('lockstep.welcomed', 'yes');
};

const chooseScreen = (screen) => {
  if (!location.protocol.startsWith('http')) return;
  for (const key of ['lockstep.layout', 'lockstep.slide-layout']) localStorage.setItem(key, screen);
};

// Caching the whole site for each test is slow, and hides requests from `page.route`. Playwright's
// own `serviceWorkers: 'block'` logs a warning, which would fail the test.
const withoutServiceWorker = () => delete Navigator.prototype.serviceWorker;

/** Waits until every travelling token has arrived. */
export const arrived = (page) => expect(page.locator('.stage.is-travelling, .is-changing, .travellers > .sign')).toHaveCount(0, { timeout: 40_000 });

// Every test fails when the page complains on the console, throws, or misses a file.
export const test = base.extend({
  /** Without the page's own type: layout has to hold in the system's, which is wider. */
  systemType: [false, { option: true }],
  /** The pacing that the tab has chosen; `null` is the default, guided in lessons. */
  pacing: [null, { option: true }],
  /** Whether this browser has been past the welcome scene, so that a bare address opens the course page. */
  welcomed: [true, { option: true }],
  /** The screen that this browser has chosen for lessons and slides; `null` is the default, the focus view. */
  chosenScreen: [null, { option: true }],
  /** Whether the page may install its service worker. */
  offlineCache: [false, { option: true }],
  page: async ({ page, systemType, pacing, welcomed, chosenScreen, offlineCache }, use) => {
    if (!offlineCache) await page.context().addInitScript(withoutServiceWorker);
    if (welcomed) await page.context().addInitScript(skipWelcome);
    if (chosenScreen) await page.context().addInitScript(chooseScreen, chosenScreen);
    if (pacing) await page.context().addInitScript(choosePacing, pacing);
    if (systemType) await page.addInitScript(withoutOwnType);
    const complaints = [];
    page.on('pageerror', (error) => complaints.push(`error: ${error.message}`));
    page.on('console', (message) => {
      if (['error', 'warning'].includes(message.type())) {
        complaints.push(`${message.type()}: ${message.text()}`);
      }
    });
    page.on('response', (response) => {
      if (response.status() >= 400) complaints.push(`${response.status()}: ${response.url()}`);
    });
    await use(page);
    expect(complaints).toEqual([]);
  },
});

export { expect };
