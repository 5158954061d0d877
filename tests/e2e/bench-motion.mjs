// Measures the frames of passages and of a layout transition, and the response to dragging.
// `cargo xtask bench` starts this for the release build and for the served build.
//
// Frames with a click are reported separately.
import { readFileSync } from 'node:fs';
import { at, checkGrowth, floor, frames, line, link, medianAndRange, ms, pageOf, stands, verdict } from './bench-frames.mjs';
import { rounds, runCase } from './bench-runner.mjs';
import { baseURL } from './browser.mjs';
import { fixFrameTime } from './frame-clock.mjs';
import { slider } from './lesson-timeline.mjs';

const VIEWPORT = { width: 1440, height: 900 };
const ROUNDS = rounds(3);
const FLOOR_GROUPS = 300;
/** In multiples of the floor. */
const PASSAGE_TARGET = 1.5;
const TRANSITION_REFERENCE = 2;
const SCHEDULER_TARGET = 1.2;
const DRAG_TARGET_MS = 50;
const FLAG_TARGET_MS = 25;
/** With a fixed frame time, a transition has the same frames on a slow machine as on a fast one. */
const TRANSITION_FRAME_MS = 1_000 / 60;
const FRAMES_PER_CLICK = 24;

const STARTER = readFileSync(new URL('../../src/page/playground/starter.scn', import.meta.url), 'utf8');
const DELAYED_SENDS = Array.from({ length: 24 }, (_, index) => `at ${3_000 + 700 * index}ms p1 sends ${'ABC'[index % 3]}${Math.floor(index / 3) + 1}, delay level ${1 + (index % 3)}\n`).join('');
/** The numbers of messages in the queue whose flag is dragged. */
const QUEUE_LENGTHS = [8, 400, 20_000];

const resume = (page) => page.getByTestId('play').click();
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
  { name: 'three delay levels', address: link(STARTER + DELAYED_SENDS, 13_500, 'playground'), start: resume, judge: (ratio) => `target ${SCHEDULER_TARGET}: ${verdict(ratio, SCHEDULER_TARGET)}` },
  { name: 'layout transition', address: '#s=core-08-poison-message&b=2&view=playground', start: toggleConsumer, judge: judgeTransition, frameMs: TRANSITION_FRAME_MS },
];

async function open(browser, address, frameMs) {
  const page = await pageOf(browser, VIEWPORT);
  if (frameMs) await fixFrameTime(page, frameMs);
  await page.goto(new URL(address, baseURL).href);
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

/** Returns the times from a move of the flag to its painted frame, back and forth over four slots. */
async function timeFlag(browser, length) {
  const source = `topic orders 1 queue\ngroup billing reads orders orderly, handles in 1ms\nproducer p1 selects by hash\nconsumer c1 in billing\nat 3s p1 sends ${length} messages over 4 groups, 500 a second\nrun until 10m\n`;
  const page = await open(browser, link(source, 60_000, 'playground'));
  await page.locator('.scene [data-subject^="q"]').first().dispatchEvent('click');
  const flag = page.getByRole('slider', { name: 'Consumer offset' });
  await flag.hover();
  await page.mouse.down();

  const times = await flag.evaluate(async (element) => {
    const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const { left, width } = element.getBoundingClientRect();
    const all = [];
    for (let move = 0; move < 60; move += 1) {
      const start = performance.now();
      element.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, clientX: left + width / 2 - 56 * (1 + (move % 4)) }));
      await painted();
      all.push(performance.now() - start);
      if (!document.querySelector('[data-testid=reset-preview]')) throw new Error('The flag did not move.');
    }
    return all;
  });
  await page.close();
  return times;
}

async function motion(browser) {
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
}

async function dragging(browser) {
  const times = await slider(await open(browser, '#s=core-07-consumer-crash&b=4&view=focus')).evaluate(timeDrags);
  console.log(`${'dragging'.padEnd(26)} p50 ${ms(at(times, 0.5))}, p95 ${ms(at(times, 0.95))}; target ${DRAG_TARGET_MS} ms: ${verdict(at(times, 0.95), DRAG_TARGET_MS)}`);

  for (const length of QUEUE_LENGTHS) {
    const moves = await timeFlag(browser, length);
    console.log(`${`flag, ${length} messages`.padEnd(26)} p50 ${ms(at(moves, 0.5))}, p95 ${ms(at(moves, 0.95))}; target ${FLAG_TARGET_MS} ms: ${verdict(at(moves, 0.95), FLAG_TARGET_MS)}`);
  }
}

await runCase({ motion, dragging });
