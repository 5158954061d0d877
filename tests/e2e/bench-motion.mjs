// Measures the frames of a passage and of a layout transition, and the response to dragging.
// `cargo xtask bench` starts this for the release build and for the development build.
import { chromium } from '@playwright/test';
import { at, floor, frames, line, medianAndRange, ms, pageOf, stands, verdict } from './bench-frames.mjs';
import { baseURL, launchOptions } from './browser.mjs';
import { slider } from './lesson-timeline.mjs';

const VIEWPORT = { width: 1440, height: 900 };
const ROUNDS = 3;
const FLOOR_GROUPS = 300;
/** In multiples of the floor. */
const SLOW_FRAME_TARGET = 1.5;
const DRAG_TARGET_MS = 50;

const play = (page) => page.getByTestId('next').click();

/** Opens and closes a consumer without a pause. */
const toggleConsumer = (page) =>
  page.evaluate(() => {
    setInterval(() => document.querySelector('.inside-close, [aria-label="Look inside: c1"]').click(), 400);
  });

const CASES = [
  { name: 'passage, tiles', address: '#s=core-08-poison-message&b=2&view=focus', start: play },
  { name: 'passage, open node', address: '#s=04-2-clean-stop&t=0&view=focus&inside=c1', start: play },
  { name: 'layout transition', address: '#s=core-08-poison-message&b=2&view=playground', start: toggleConsumer },
];

async function open(browser, address) {
  const page = await pageOf(browser, VIEWPORT);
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
for (let round = 0; round < ROUNDS; round++) {
  const bare = await floor(browser, FLOOR_GROUPS, 1);
  for (const [index, { name, address, start }] of CASES.entries()) {
    const page = await open(browser, address);
    await start(page);
    const measured = await frames(browser, page);
    await page.close();
    line(name, measured);
    ratios[index].push(at(measured.main, 0.95) / at(bare.main, 0.95));
  }
}

for (const [index, { name }] of CASES.entries()) {
  console.log(`${name.padEnd(26)} p95 ${medianAndRange(ratios[index])} times the floor; target ${SLOW_FRAME_TARGET}: ${verdict(at(ratios[index], 0.5), SLOW_FRAME_TARGET)}`);
}

const times = await slider(await open(browser, '#s=core-07-consumer-crash&b=4&view=focus')).evaluate(timeDrags);
console.log(`${'dragging'.padEnd(26)} p50 ${ms(at(times, 0.5))}, p95 ${ms(at(times, 0.95))}; target ${DRAG_TARGET_MS} ms: ${verdict(at(times, 0.95), DRAG_TARGET_MS)}`);
await browser.close();
