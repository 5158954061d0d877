// Measures the built page in Chromium, beside a floor measured in the same run: a bare page that
// moves as many SVG groups and does nothing else. `cargo xtask bench` starts this.
//
// The floor is `?floor=300`, and a ratio is the median of the rounds. Most frames only move
// tokens; the 95th percentile is a frame that also renders the diagram. Steps and seeks include
// the wait for the next frame, so their own main-thread time is listed separately.
import { at, checkGrowth, floor, frames, line, link, medianAndRange, ms, pageOf, stands, throttle, verdict, wide } from './bench-frames.mjs';
import { exceedLimit, rounds, runCase } from './bench-runner.mjs';
import { baseURL } from './browser.mjs';
import { sample } from './sampling.mjs';

const large = { width: 2560, height: 1440 };

/** The median seek in the shorter run, in median frames of the floor. */
const SEEK_REFERENCE = 12;

/** Twelve lanes that fill a wide screen with tokens, all of them on their way through. */
const tokens300 = `title 300 tokens
topic orders FIFO 12 queues
group billing reads orders orderly, handles in 400ms..800ms
producer p1 selects by hash, 4 threads
consumer c1 in billing push 6 threads
consumer c2 in billing push 6 threads
at 1s p1 sends 620 messages over 60 groups, 400 a second
at 3s p1 sends 1200 messages over 60 groups, 20 a second
run until 60s`;

/** 64 lanes over a backlog of so many messages, until an instant. */
const lanes64 = (messages, until) => `title 64 lanes
topic orders FIFO 64 queues
group billing reads orders orderly, handles in 20ms..60ms
producer p1 selects by hash, 8 threads
consumer c1 in billing push 32 threads
consumer c2 in billing push 32 threads
at 1s p1 sends ${messages} messages over 500 groups, 20000 a second
run until ${until}`;

/** The tokens that people see on the stage. */
const visible = () => {
  const stage = document.querySelector('.diagram-scroll').getBoundingClientRect();
  const sees = ({ left, right, top, bottom }) =>
    right > Math.max(left, stage.left) && left < stage.right && bottom > Math.max(top, stage.top) && top < stage.bottom;
  return [...document.querySelectorAll('svg .token')].filter((token) => sees(token.getBoundingClientRect())).length;
};

async function playing(browser, text, from, viewport, rate = 1, view = 'workbench', site = baseURL) {
  const page = await pageOf(browser, viewport);
  await page.goto(new URL(link(text, from, view), site).href);
  await stands(page);
  await page.keyboard.press('Space');
  await throttle(page, rate);
  await page.waitForTimeout(1_000);
  const before = await page.evaluate(visible);
  const measured = await frames(browser, page);
  const shown = Math.round((before + (await page.evaluate(visible))) / 2);
  return { page, measured, shown };
}

/** Floor and tokens in turns: a machine's speed changes from one minute to the next by more than they differ. */
async function besideFloor(browser, rate) {
  const views = { workbench: [], focus: [] };
  for (let round = 0; round < rounds(3); round += 1) {
    const bare = await floor(browser, 300, rate);
    for (const [view, ratios] of Object.entries(views)) {
      const { page, measured, shown } = await playing(browser, tokens300, 6_000, wide, rate, view);
      await page.close();
      line(`${view}, ${shown} tokens`, measured);
      ratios.push([0.5, 0.95].map((share) => at(measured.main, share) / at(bare.main, share)));
    }
  }
  for (const [view, ratios] of Object.entries(views)) {
    const summary = (index) => medianAndRange(ratios.map((ratio) => ratio[index]));
    console.log(`${view.padEnd(26)} times the floor: p50 ${summary(0)}, p95 ${summary(1)}${rate > 1 ? `, CPU throttled ${rate} times` : ''}`);
  }
}

/** The largest allowed ratio of the served build's median frame to the release build's. */
const MAX_SERVED_RATIO = 2;
/** The target for the same ratio of the 95th percentiles. */
const SERVED_P95_TARGET = 1.25;

/** Plays the focus view in the release build and in the served build, in turns. */
async function besideRelease(browser, servedURL) {
  const ratios = { 0.5: [], 0.95: [] };
  for (let round = 0; round < rounds(3); round += 1) {
    const times = {};
    for (const [build, site] of Object.entries({ release: baseURL, served: servedURL })) {
      const { page, measured, shown } = await playing(browser, tokens300, 6_000, wide, 1, 'focus', site);
      await page.close();
      line(`${build}, ${shown} tokens`, measured);
      times[build] = measured.main;
    }
    for (const [share, list] of Object.entries(ratios)) list.push(at(times.served, share) / at(times.release, share));
  }
  console.log(`${'served'.padEnd(26)} times the release build: p50 ${medianAndRange(ratios[0.5])}, p95 ${medianAndRange(ratios[0.95])}; target ${SERVED_P95_TARGET} ${verdict(at(ratios[0.95], 0.5), SERVED_P95_TARGET)}`);
  if (at(ratios[0.5], 0.5) > MAX_SERVED_RATIO) {
    console.error(`The median frame takes more than ${MAX_SERVED_RATIO} times as long as in the release build: MISSED`);
    exceedLimit();
  }
}

/**
 * Lets the page say how long it is from an act to the frame in which its picture stands, and to the one
 * in which everything that is read tells of it as well (the body's attributes come with that).
 */
const watchFrames = (page) =>
  page.evaluate(() => {
    // The next frame paints what was changed; a message sent from it comes after the paint.
    const painted = () =>
      new Promise((resolve) => {
        requestAnimationFrame(() => {
          const channel = new MessageChannel();
          channel.port1.onmessage = () => resolve(performance.now());
          channel.port2.postMessage(0);
        });
      });
    const told = () => JSON.stringify(document.body.dataset);
    window.__acts = async (act) => {
      const before = told();
      const begin = performance.now();
      performance.mark('bench-act');
      act();
      const picture = await painted();
      performance.mark('bench-picture');
      let whole = picture;
      // An act that leads to where the run is changes nothing.
      for (let more = 0; more < 6 && (told() === before || !document.body.dataset.hash); more += 1) whole = await painted();
      performance.mark('bench-whole');
      return [picture - begin, whole - begin];
    };
  });

const press = (key) =>
  window.__acts(() => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));

/** What the same measurement gives for a change that costs nothing: the wait for the screen. */
const nothing = () => window.__acts(() => (document.body.dataset.nothing = String(performance.now())));

/** Points at a share of the timeline. */
const point = (share) =>
  window.__acts(() => {
    const slider = document.querySelector('.tl-tracks');
    const box = slider.getBoundingClientRect();
    const place = { bubbles: true, clientX: box.left + box.width * share, clientY: box.top + box.height / 2, pointerId: 1, button: 0 };
    slider.dispatchEvent(new PointerEvent('pointerdown', { ...place, buttons: 1 }));
    slider.dispatchEvent(new PointerEvent('pointerup', { ...place, buttons: 0 }));
  });

/** The spans of one act with several values, one after the other. */
async function spans(page, act, values) {
  const list = [];
  for (const value of values) list.push(await page.evaluate(act, value));
  return list;
}

/** What acts cost the main thread: from the act to the frame that paints it, and to the last panel. */
async function costs(browser, page, act, values) {
  await browser.startTracing(page, { categories: ['devtools.timeline', 'toplevel', 'disabled-by-default-devtools.timeline', 'blink.user_timing'] });
  await spans(page, act, values);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const marks = (name) => traceEvents.filter((e) => e.name === name).sort((a, b) => a.ts - b.ts);
  const acts = marks('bench-act');
  if (acts.length !== values.length) throw new Error(`${acts.length} acts of ${values.length} in the trace`);
  const { pid, tid } = acts[0];
  const tasks = traceEvents.filter((e) => e.pid === pid && e.tid === tid && e.ph === 'X' && /^(ThreadControllerImpl::RunTask|RunTask)$/.test(e.name));
  const outer = tasks.filter((e) => !tasks.some((o) => o !== e && o.ts <= e.ts && o.ts + o.dur >= e.ts + e.dur && o.dur > e.dur));
  /** Of a task that lies in the span only in part, that part. */
  const within = (from, to) =>
    outer.reduce((sum, e) => {
      const part = Math.max(0, Math.min(to, e.ts + e.dur) - Math.max(from, e.ts));
      return sum + (e.dur > 0 ? ((e.tdur ?? e.dur) * part) / e.dur : 0) / 1e3;
    }, 0);
  const until = (name) => marks(name).map((mark, index) => within(acts[index].ts, mark.ts));
  return { picture: until('bench-picture'), whole: until('bench-whole') };
}

/** Prints what acts of one kind take: waiting included, and their own work. */
async function acts(browser, page, name, act, values, note = '') {
  const waits = await spans(page, act, values);
  const own = await costs(browser, page, act, values);
  const both = (list) => `p50 ${ms(at(list, 0.5))}, p95 ${ms(at(list, 0.95))}`;
  console.log(`${name.padEnd(26)} picture after ${both(waits.map(([picture]) => picture))}; all that is read after ${both(waits.map(([, whole]) => whole))}${note}`);
  console.log(`${''.padEnd(26)} its own work: to the picture ${both(own.picture)}; to the last panel ${both(own.whole)}`);
  return at(own.whole, 0.5);
}

/** Seeks anywhere in the run of a page that stands, whose timeline shows all of it `further` away. */
async function seeks(browser, page, further, reference) {
  // The whole run is known before, and lies on the timeline.
  await page.keyboard.press('End');
  await stands(page);
  const events = await page.evaluate(() => Number(document.body.dataset.event));
  await page.locator('.tl-tracks').focus();
  for (let step = 0; step < further; step += 1) await page.keyboard.press('-');
  await page.keyboard.press('Home');
  await stands(page);
  const places = Array.from({ length: 60 }, (_, i) => ((i * 37) % 61) / 61);
  const medianMs = await acts(browser, page, 'seek', point, places, ` (anywhere in ${events} events)`);

  const ratio = medianMs / at((await floor(browser, 300, 1)).main, 0.5);
  console.log(`${'seek'.padEnd(26)} times the floor: p50 ${ratio.toFixed(1)}${reference ? `; ${checkGrowth(ratio, reference)}` : ''}`);
}

async function heap(browser) {
  const page = await pageOf(browser, { width: 1440, height: 900 });
  await page.goto(new URL('./', baseURL).href);
  const session = await page.context().newCDPSession(page);
  const used = async () => {
    await session.send('HeapProfiler.collectGarbage');
    return (await session.send('Runtime.getHeapUsage')).usedSize / 2 ** 20;
  };
  await page.waitForTimeout(10_000);
  const first = await used();
  await page.waitForTimeout(10_000);
  const second = await used();
  await page.close();
  console.log(`JavaScript heap            ${first.toFixed(1)} MiB after 10 s, ${(second - first).toFixed(2)} MiB more after 20 s`);
}

async function stepsAndSeeks(browser) {
  const wideRun = await playing(browser, lanes64(100_000, '30s'), 20_000, large);
  line('playing, 64 lanes', wideRun.measured);
  const { page } = wideRun;
  await page.getByTestId('play').click();
  await stands(page);
  await watchFrames(page);
  const keys = Array.from({ length: 60 }, (_, i) => (i % 3 === 2 ? 'ArrowLeft' : 'ArrowRight'));
  await acts(browser, page, 'nothing', nothing, Array.from({ length: 60 }));
  await acts(browser, page, 'step', press, keys);
  await seeks(browser, page, 1);
  await page.close();
  const shorter = await pageOf(browser, large);
  await shorter.goto(new URL(link(lanes64(15_000, '16s'), 16_000), baseURL).href);
  await stands(shorter);
  await watchFrames(shorter);
  await seeks(browser, shorter, 0, SEEK_REFERENCE);
  await shorter.close();
}

await runCase({
  async frames(browser) {
    for (const rate of sample([1, 4], (rate) => rate === 1)) await besideFloor(browser, rate);
  },
  seek: stepsAndSeeks,
  heap,
  served: (browser) => besideRelease(browser, process.env.SERVED_URL),
});
