// Frame measurements and other helpers of the page's benchmarks.
//
// Times of frames come from Chromium's own trace of the main thread, so they hold style, layout
// and painting as well as script. They are processor time of that thread: what other programs take
// away meanwhile is not counted.
//
// A ratio with a reference fails a full run if it exceeds it by more than half. The references
// were measured on a 2.0 GHz Xeon.
import { exceedLimit } from './bench-runner.mjs';
import { baseURL } from './browser.mjs';

const TRACED_MS = 5_000;
/** Growth by half is beyond the noise of a ratio. */
const MAX_GROWTH = 1.5;
/** As wide as twelve lanes need to be for 300 tokens, and as the floor is that they are held against. */
export const wide = { width: 3372, height: 1440 };

export const link = (text, ms, view = 'workbench') => `./#x=${encodeURIComponent(text)}&t=${ms}&view=${view}`;
export const at = (list, share) => [...list].sort((a, b) => a - b)[Math.floor((list.length - 1) * share)] ?? NaN;
export const ms = (value) => `${value.toFixed(1)} ms`;
export const verdict = (value, most) => (value <= most ? 'met' : 'MISSED');

/**
 * Fails a full run if a ratio exceeds its reference by more than half, or was not measured.
 * Returns the text for the report.
 */
export function checkGrowth(ratio, reference) {
  const limit = reference * MAX_GROWTH;
  const isMet = ratio <= limit;
  if (!isMet) exceedLimit();

  return `reference ${reference}, limit ${limit.toFixed(2)} ${verdict(ratio, limit)}`;
}

export function medianAndRange(values) {
  const [least, median, most] = [0, 0.5, 1].map((share) => at(values, share).toFixed(2));
  return `${median} (${least} to ${most})`;
}

export async function pageOf(browser, viewport) {
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
  page.on('pageerror', (error) => console.error(`page: ${error.message}`));
  return page;
}

export const stands = (page) =>
  page.waitForFunction(() => document.body.dataset.playing === 'false' && document.body.dataset.hash, null, {
    timeout: 60_000,
  });

/** Main-thread and script time of each animation frame while the page does what it does. Frames with a click are only in `clicks`. */
export async function frames(browser, page) {
  await browser.startTracing(page, { categories: ['devtools.timeline', 'toplevel', 'disabled-by-default-devtools.timeline'] });
  await page.waitForTimeout(TRACED_MS);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  // The page's main thread is the one that fires animation frames.
  const fired = traceEvents.filter((e) => e.name === 'FireAnimationFrame');
  if (fired.length < 10) throw new Error(`only ${fired.length} animation frames in ${TRACED_MS} ms`);
  const { pid, tid } = fired[0];
  const mine = traceEvents.filter((e) => e.pid === pid && e.tid === tid && e.ph === 'X');
  const tasks = mine.filter((e) => /^(ThreadControllerImpl::RunTask|RunTask)$/.test(e.name));
  const script = mine.filter((e) => ['FireAnimationFrame', 'FunctionCall', 'TimerFire', 'RunMicrotasks'].includes(e.name));
  // A frame may call back several times, all in one task.
  tasks.sort((a, b) => a.ts - b.ts);
  const taskOf = (e) => tasks.find((task) => task.ts <= e.ts && e.ts < task.ts + task.dur) ?? e;
  const starts = [...new Set(fired.map((e) => taskOf(e).ts))].sort((a, b) => a - b);
  const frameOf = (event) => starts.findIndex((start) => start > event.ts) - 1;
  const share = (events) => {
    const sums = starts.slice(1).map(() => 0);
    let covered = 0;
    for (const event of events.sort((a, b) => a.ts - b.ts)) {
      if (event.ts < covered) continue; // inside one that is counted already
      covered = event.ts + event.dur;
      const frame = frameOf(event);
      if (frame >= 0) sums[frame] += (event.tdur ?? event.dur) / 1e3;
    }
    return sums;
  };
  const perSecond = ((starts.length - 1) / (starts.at(-1) - starts[0])) * 1e6;

  const clicked = new Set(mine.filter((e) => e.name === 'EventDispatch' && e.args.data.type === 'click').map(frameOf));
  const withoutClicks = (times) => times.filter((_, frame) => !clicked.has(frame));
  const main = share(tasks);
  const clicks = main.filter((_, frame) => clicked.has(frame));
  return { main: withoutClicks(main), script: withoutClicks(share(script)), clicks, perSecond };
}

export const line = (name, f) =>
  console.log(
    `${name.padEnd(26)} main thread p50 ${ms(at(f.main, 0.5))}, p95 ${ms(at(f.main, 0.95))}; script p95 ${ms(at(f.script, 0.95))}; ${f.perSecond.toFixed(0)} frames/s`,
  );

/** Slows the page's processor down by a factor. */
export async function throttle(page, rate) {
  if (rate > 1) await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate });
}

export async function floor(browser, count, rate) {
  const page = await pageOf(browser, wide);
  await page.goto(new URL(`./?floor=${count}`, baseURL).href);
  await page.waitForFunction((n) => document.querySelectorAll('svg > g').length === n, count);
  await throttle(page, rate);
  await page.waitForTimeout(500);
  const measured = await frames(browser, page);
  await page.close();
  line(`floor, ${count} groups`, measured);
  return measured;
}
