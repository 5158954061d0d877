// Measures the frames of a passage and of a layout transition, and the response to dragging.
// `cargo xtask bench` starts this for the release build and for the served build.
import { chromium } from '@playwright/test';
import { at, checkGrowth, floor, frames, line, medianAndRange, ms, pageOf, stands, verdict } from './bench-frames.mjs';
import { baseURL, launchOptions } from './browser.mjs';
import { fixFrameTime } from './frame-clock.mjs';
import { slider } from './lesson-timeline.mjs';

const VIEWPORT = { width: 1440, height: 900 };
const ROUNDS = 3;
const FLOOR_GROUPS = 300;
/** In multiples of the floor. */
const PASSAGE_TARGET = 1.5;
const TRANSITION_REFERENCE = 2;
const DRAG_TARGET_MS = 50;
/** With a fixed frame time, a transition has the same frames on a slow machine as on a fast one. */
const TRANSITION_FRAME_MS = 1_000 / 60;
const FRAMES_PER_CLICK = 24;

const play = (page) => page.getByTestId('next').click();

/** Opens and closes a consumer without a pause. A click comes in the frame that lays out its result. */
const toggleConsumer = (page) =>
  page.evaluate((framesPerClick) => {
    let frame = 0;
    requestAnimationFrame(function next() {
      requestAnimationFrame(next);
      frame += 1;
      if (frame % framesPerClick === 0) document.querySelector('.inside-close, [aria-label="Look inside: c1"]').click();
    });
  }, FRAMES_PER_CLICK);

const judgePassage = (ratio) => `target ${PASSAGE_TARGET}: ${verdict(ratio, PASSAGE_TARGET)}`;
const judgeTransition = (ratio) => checkGrowth(ratio, TRANSITION_REFERENCE);

const CASES = [
  { name: 'passage, tiles', address: '#s=core-08-poison-message&b=2&view=focus', start: play, judge: judgePassage },
  { name: 'passage, open node', address: '#s=04-2-clean-stop&t=0&view=focus&inside=c1', start: play, judge: judgePassage },
  { name: 'layout transition', address: '#s=core-08-poison-message&b=2&view=playground', start: toggleConsumer, judge: judgeTransition, frameMs: TRANSITION_FRAME_MS },
];

async function open(browser, address, frameMs) {
  const page = await pageOf(browser, VIEWPORT);
  if (frameMs) await fixFrameTime(page, frameMs);
  await page.goto(baseURL + address);
  await stands(page);
  return page;
}

/** Returns the times from a move of the slider to its painted frame, backwards through a lesson. */
async function timeDrags(input) {
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const times = [];
  for (let value = Number(input.value); value > 0; value -= 53) {
    const start = performance.now();
    input.value = String(value);
    input.dispatchEvent(new Event('input', { bubbles: true }));
    await painted();
    times.push(performance.now() - start);
  }
  return times;
}

const browser = await chromium.launch(launchOptions);
const ratios = CASES.map(() => []);
const clickRatios = [];
for (let round = 0; round < ROUNDS; round++) {
  const bare = await floor(browser, FLOOR_GROUPS, 1);
  for (const [index, { name, address, start, frameMs }] of CASES.entries()) {
    const page = await open(browser, address, frameMs);
    await start(page);
    const measured = await frames(browser, page);
    await page.close();
    line(name, measured);
    ratios[index].push(at(measured.main, 0.95) / at(bare.main, 0.95));
    if (start === toggleConsumer) clickRatios.push(at(measured.clicks, 0.5) / at(bare.main, 0.5));
  }
}

for (const [index, { name, judge }] of CASES.entries()) {
  console.log(`${name.padEnd(26)} p95 ${medianAndRange(ratios[index])} times the floor; ${judge(at(ratios[index], 0.5))}`);
}
console.log(`${'click of a transition'.padEnd(26)} p50 ${medianAndRange(clickRatios)} times the floor`);

const times = await slider(await open(browser, '#s=core-07-consumer-crash&b=4&view=focus')).evaluate(timeDrags);
console.log(`${'dragging'.padEnd(26)} p50 ${ms(at(times, 0.5))}, p95 ${ms(at(times, 0.95))}; target ${DRAG_TARGET_MS} ms: ${verdict(at(times, 0.95), DRAG_TARGET_MS)}`);
await browser.close();
