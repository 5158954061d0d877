// Measures the live playground: frames under traffic, the response to a click, a replay and memory.
// `cargo xtask bench` starts this.
//
// A replay lasts from switching the listener to the sentence that states the consequence. A frame
// case fails on its median or on the reference of its 95th percentile, which varies by about a
// third between runs, mostly with that of the floor.
import { readFileSync, readdirSync } from 'node:fs';
import { at, checkGrowth, floor, frames, line, link, medianAndRange, ms, pageOf, stands, verdict } from './bench-frames.mjs';
import { exceedLimit, rounds, runCase } from './bench-runner.mjs';
import { baseURL } from './browser.mjs';
import { sample } from './sampling.mjs';

const VIEWPORT = { width: 1440, height: 900 };
const STARTER = readFileSync(new URL('../../src/page/playground/starter.scn', import.meta.url), 'utf8');

/** The timed statements of so many seconds of play. */
const PLAYS = {
  'a send every 3 s': (seconds) =>
    Array.from({ length: seconds / 3 - 1 }, (_, index) => `at ${3 * index + 3}s p1 sends ${'ABC'[index % 3]}${Math.floor(index / 3) + 1}\n`).join(''),
  '20 messages a second': (seconds) => `at 3s p1 sends ${20 * seconds} messages over 8 groups, 20 a second\n`,
};

const REPLAYED_SECONDS = 600;

const CLICK_TARGET_MS = 100;
const REPLAY_TARGET_MS = 300;
const FIX_TARGET_MS = 500;
const TRAFFIC_FIX_TARGET_MS = 300;
const VERDICT_TARGET_MS = 100;
const SLIDER_TARGET_MS = 25;
/** In multiples of the floor. A median above its limit fails a full run. */
const MEDIAN_FRAME_LIMIT = 1.6;

const BUSY_QUEUES = `topic orders 16 queues
group billing reads orders orderly, handles in 800ms
producer p1 selects by hash
consumer c1 in billing
consumer c2 in billing
consumer c3 in billing
consumer c4 in billing
at 3s p1 sends 12000 messages over 96 groups, 20 a second
run until 20m
`;

/**
 * The runs whose frames are measured, with the reference ratio of their 95th percentile. Each link
 * opens paused, and must keep moving for 10 s. The first two are the sample.
 */
const FRAME_CASES = [
  { name: '20 messages a second', reference: 0.87, address: link(STARTER + PLAYS['20 messages a second'](600), 6_000, 'playground') },
  { name: '16 queues, playground', reference: 1.63, address: link(BUSY_QUEUES, 45_000, 'playground') },
  { name: '16 queues, workbench', reference: 2.12, address: link(BUSY_QUEUES, 45_000, 'workbench') },
  { name: 'inside a consumer', reference: 1.74, address: `${link(BUSY_QUEUES, 45_000, 'playground')}&inside=c1` },
  { name: 'inside, 840 records', reference: 1.14, address: `${link(BUSY_QUEUES, 45_000, 'playground')}&inside=broker` },
  { name: 'inside, 8,400 records', reference: 1.08, address: `${link(BUSY_QUEUES, 423_000, 'playground')}&inside=broker` },
];

const report = (name, text) => console.log(`${name.padEnd(26)} ${text}`);

/** Runs before the page, and gives it the functions that the measurements call. */
function instrument() {
  const memories = new Set();
  for (const name of ['instantiate', 'instantiateStreaming']) {
    const original = WebAssembly[name];
    WebAssembly[name] = async (...parameters) => {
      const result = await original(...parameters);
      memories.add((result.instance ?? result).exports.memory);
      return result;
    };
  }
  window.wasmBytes = () => [...memories].reduce((sum, memory) => sum + (memory?.buffer.byteLength ?? 0), 0);
  // A message that is posted from an animation frame arrives after the frame has been painted.
  const painted = () =>
    new Promise((resolve) => {
      requestAnimationFrame(() => {
        const channel = new MessageChannel();
        channel.port1.onmessage = resolve;
        channel.port2.postMessage(0);
      });
    });
  window.timeClick = async (button, isDone) => {
    const start = performance.now();
    button.click();
    do {
      await painted();
      if (performance.now() - start > 30_000) throw new Error(`no response to "${button.textContent}"`);
    } while (!isDone());
    return performance.now() - start;
  };
}

async function open(browser, address) {
  const page = await pageOf(browser, VIEWPORT);
  await page.addInitScript(instrument);
  await page.goto(new URL(address, baseURL).href);
  await page.locator('.playground-send').first().waitFor({ timeout: 60_000 });
  return page;
}

async function openAfter(browser, play, seconds) {
  const source = STARTER.replace('until 10m', `until ${seconds + 600}s`) + play(seconds);
  const page = await open(browser, link(source, seconds * 1_000, 'playground'));
  await stands(page);
  return page;
}

async function frameRatios(browser, { name, reference, address, viewport = VIEWPORT }) {
  const ratios = { 0.5: [], 0.95: [] };
  for (let round = 0; round < rounds(3); round += 1) {
    const bare = await floor(browser, 300, 1);
    const page = await pageOf(browser, viewport);
    await page.goto(new URL(address, baseURL).href);
    await stands(page);
    await page.getByTestId('play').click();
    await page.waitForTimeout(2_000);
    const measured = await frames(browser, page);
    await page.close();
    line(name, measured);
    for (const [share, list] of Object.entries(ratios)) list.push(at(measured.main, share) / at(bare.main, share));
  }

  const median = at(ratios[0.5], 0.5);
  const slow = at(ratios[0.95], 0.5);
  report(name, `times the floor: p50 ${medianAndRange(ratios[0.5])}; limit ${MEDIAN_FRAME_LIMIT} ${verdict(median, MEDIAN_FRAME_LIMIT)}`);
  report(name, `times the floor: p95 ${medianAndRange(ratios[0.95])}; ${checkGrowth(slow, reference)}`);
  if (median > MEDIAN_FRAME_LIMIT) exceedLimit();
}

async function clickToMotion(browser) {
  const page = await open(browser, './#playground');
  const times = [];
  for (let click = 0; click < 21; click += 1) {
    await page.waitForTimeout(1_100);
    const time = await page.locator('.playground-send').nth(click % 3).evaluate((button) => {
      const label = /[A-F]\d+/.exec(button.ariaLabel)[0];
      return window.timeClick(button, () => document.querySelector('.diagram .is-moving').textContent.includes(label));
    });
    times.push(time);
  }
  await page.close();
  const slow = at(times, 0.95);
  report('click to motion', `p50 ${ms(at(times, 0.5))}, p95 ${ms(slow)}; target ${CLICK_TARGET_MS} ms ${verdict(slow, CLICK_TARGET_MS)}`);
}

/** Switches the listener, and returns the time until the sentence states the consequence. */
const replay = (page) =>
  page
    .getByRole('button', { name: /^(Orderly|Concurrent)$/, pressed: false })
    .evaluate((button) => {
      const listener = new RegExp(button.textContent, 'i');
      return window.timeClick(button, () => listener.test(document.querySelector('.playground-sentence').textContent));
    });

async function replays(browser, name, play) {
  const page = await openAfter(browser, play, REPLAYED_SECONDS);
  const times = [];
  for (let round = 0; round < rounds(9); round += 1) {
    await page.waitForTimeout(500);
    times.push(await replay(page));

    // The switch has moved the clock back to the first difference.
    await page.locator('.playground-timeline input[type=range]').fill(String(REPLAYED_SECONDS * 1_000));
    await stands(page);
  }
  await page.close();
  const median = at(times, 0.5);
  report('replay of 10 minutes', `p50 ${ms(median)}, longest ${ms(at(times, 1))}; target ${REPLAY_TARGET_MS} ms ${verdict(median, REPLAY_TARGET_MS)} (${name})`);
}

/** Measures from Fix it to the first remedy, in each ready question that offers it, while the run plays. */
async function fixes(browser) {
  const times = [];
  for (const file of readdirSync(new URL('../../www/questions', import.meta.url))) {
    const page = await open(browser, `./#what-if=${file.replace('.txt', '')}`);
    await page.locator('.playground-timeline input[type=range]').press('End');
    await stands(page);
    await page.getByTestId('play').click();
    await page.waitForTimeout(500);

    const button = page.getByTestId('fix-it');
    if (await button.isVisible()) times.push(await button.evaluate((element) => window.timeClick(element, () => document.querySelector('.fix'))));
    await page.close();
  }

  const longest = at(times, 1);
  report('Fix it', `p50 ${ms(at(times, 0.5))}, longest ${ms(longest)}; target ${FIX_TARGET_MS} ms ${verdict(longest, FIX_TARGET_MS)} (${times.length} questions)`);
}

/** Measures Fix it after a crash at 20 messages a second: to the first remedy, and to its replay. */
async function fixUnderTraffic(browser) {
  const source = `${STARTER.replace('in 2s', 'in 50ms')}${PLAYS['20 messages a second'](597)}at 30s c1 crashes\n`;
  const firsts = [];
  const replayed = [];
  for (let round = 0; round < rounds(5); round += 1) {
    const page = await open(browser, link(source, 40_000, 'playground'));
    await stands(page);

    const first = await page.getByTestId('fix-it').evaluate((element) => window.timeClick(element, () => document.querySelector('.fix')));
    const rest = await page.evaluate(() => window.timeClick({ click() {} }, () => document.querySelector('.fixes .primary:not([hidden])')));
    firsts.push(first);
    replayed.push(first + rest);
    await page.close();
  }

  const median = at(firsts, 0.5);
  report('Fix it at Traffic 20', `p50 ${ms(median)}; target ${TRAFFIC_FIX_TARGET_MS} ms ${verdict(median, TRAFFIC_FIX_TARGET_MS)}; Try it after ${ms(at(replayed, 0.5))}`);
}

/** Each opens a lucky run before its end, and measures from the jump to its end to the verdict. */
const LUCKY_RUNS = {
  async shop(browser) {
    const source = `${STARTER.replace('orders orderly', 'orders concurrent')}at 3s p1 sends A1 A2 A3, every 6s\n`;
    const page = await open(browser, link(source, 4_000, 'playground'));
    await stands(page);

    const time = await page.locator('.playground-timeline input[type=range]').evaluate((slider) => {
      const click = () => {
        slider.value = '20000';
        slider.dispatchEvent(new Event('input', { bubbles: true }));
      };
      return window.timeClick({ click }, () => document.querySelector('[data-testid=counterexample]:not([hidden])'));
    });
    return { page, time };
  },

  async lesson(browser) {
    const page = await pageOf(browser, VIEWPORT);
    await page.addInitScript(instrument);
    await page.goto(new URL('./#s=core-03-sending-in-order&b=4', baseURL).href);
    await stands(page);
    await page.getByTestId('try-option').last().click();
    await page.waitForTimeout(500);

    const time = await page.getByTestId('next').evaluate((button) => window.timeClick(button, () => document.querySelector('[data-testid=lucky]')));
    return { page, time };
  },
};

async function orderVerdict(browser, name, measure) {
  const times = [];
  for (let round = 0; round < rounds(5); round += 1) {
    const { page, time } = await measure(browser);
    times.push(time);
    await page.close();
  }

  const median = at(times, 0.5);
  report('order verdict', `p50 ${ms(median)}, longest ${ms(at(times, 1))}; target ${VERDICT_TARGET_MS} ms ${verdict(median, VERDICT_TARGET_MS)} (${name})`);
}

/** Measures from a move of core lesson 11's slider to the painted diagram and verdict. */
async function slider(browser) {
  const page = await pageOf(browser, VIEWPORT);
  await page.addInitScript(instrument);
  await page.goto(new URL('./#s=core-11-invisible-time&b=4', baseURL).href);
  await stands(page);

  const times = [];
  for (let seconds = 11; seconds <= 45; seconds += 1) {
    await page.waitForTimeout(100);
    const time = await page.locator('#exercise-slider').evaluate((input, value) => {
      const click = () => {
        input.value = value;
        input.dispatchEvent(new Event('input', { bubbles: true }));
      };
      return window.timeClick({ click }, () => input.ariaValueText === `${value} s` && document.querySelector('.caption-feedback'));
    }, String(seconds));
    times.push(time);
  }
  await page.close();

  const slow = at(times, 0.95);
  report('slider to verdict', `p50 ${ms(at(times, 0.5))}, p95 ${ms(slow)}; target ${SLIDER_TARGET_MS} ms ${verdict(slow, SLIDER_TARGET_MS)}`);
}

async function memory(browser, name, play) {
  const page = await openAfter(browser, play, 3_600);
  await replay(page);
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const sizes = [await page.evaluate(() => window.wasmBytes()), (await session.send('Runtime.getHeapUsage')).usedSize];
  const [wasm, script] = sizes.map((bytes) => (bytes / 2 ** 20).toFixed(0));
  await page.close();
  report('memory after an hour', `wasm ${wasm} MiB, JavaScript ${script} MiB (${name})`);
}

await runCase({
  async traffic(browser) {
    for (const frameCase of sample(FRAME_CASES, (_, index) => index < 2)) await frameRatios(browser, frameCase);
  },
  click: clickToMotion,
  async 'fix-it'(browser) {
    await fixes(browser);
    await fixUnderTraffic(browser);
  },
  slider,
  async 'order-verdict'(browser) {
    for (const [name, measure] of Object.entries(LUCKY_RUNS)) await orderVerdict(browser, name, measure);
  },
  async replay(browser) {
    for (const [name, play] of Object.entries(PLAYS)) await replays(browser, name, play);
  },
  async memory(browser) {
    for (const [name, play] of Object.entries(PLAYS)) await memory(browser, name, play);
  },
});
