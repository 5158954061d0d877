// Reports the longest main-thread task while the page seeks to the end of heavy scenarios, and
// while it reloads there. `cargo xtask bench` starts this.
import { runCase } from './bench-runner.mjs';
import { baseURL } from './browser.mjs';
import { sample } from './sampling.mjs';

const TARGET_MS = 100;
/** Real time after which a seek is cancelled. Each scenario has two seeks. */
const SEEK_LIMIT_MS = 5_000;
/** The browser reports only tasks longer than this. */
const SHORTEST_REPORTED_MS = 50;
/** A position past the end of every scenario; the page clamps it. */
const FAR_MS = 1_000_000_000;

/**
 * @param {{queues: number, consumers: number, kind?: string, lines: string[]}} shape
 * @returns {string} the source of a scenario with one FIFO topic and one consumer group
 */
function scenario({ queues, consumers, kind = 'push', lines }) {
  return [
    `topic orders FIFO ${queues} queues`,
    'group billing reads orders fifo, handles in 5ms, from first',
    'producer p1',
    ...Array.from({ length: consumers }, (_, index) => `consumer c${index + 1} in billing ${kind}`),
    ...lines,
    'expect order kept',
  ].join('\n');
}

const kind = 'grpc push';
const burst = ['at 30s p1 sends 1000 messages over 500 groups', 'run until 2m'];
const load = ['at 30s p1 sends 100000 messages over 100 groups, 200 a second', 'run until 650s'];
const SCENARIOS = {
  'classic, 10,000 messages': { queues: 4, consumers: 1, lines: ['at 1s p1 sends 10000 messages over 500 groups, 200 a second'] },
  'poison message, 24 hours': { queues: 4, consumers: 1, lines: ['at 1s p1 sends A1 A2 A3 B1', 'at 1s A2 fails always', 'run until 24h'] },
  'classic, 1,024 queues': { queues: 1024, consumers: 4, lines: burst },
  'classic, 200 consumers': { queues: 256, consumers: 200, lines: burst },
  'classic, 100,000 messages': { queues: 8, consumers: 2, lines: load },
  'gRPC, 100,000 messages': { queues: 8, consumers: 2, kind, lines: load },
  'classic, 1,000,000 messages': { queues: 16, consumers: 2, lines: ['at 30s p1 sends 1000000 messages over 500 groups, 1000 a second'] },
  'gRPC, 1,024 queues': { queues: 1024, consumers: 4, kind, lines: burst },
  'gRPC, 200 consumers': { queues: 256, consumers: 200, kind, lines: burst },
};

const SAMPLE = ['classic, 10,000 messages', 'gRPC, 100,000 messages'];

/** Runs in the page before its own scripts. */
function observeTasks() {
  window.longTasks = [];
  new PerformanceObserver((list) => window.longTasks.push(...list.getEntries())).observe({ type: 'longtask' });
}

/** @typedef {import('@playwright/test').Page} Page */

/**
 * Waits until the scenario of the address is paused and fully rendered.
 * @param {Page} page
 * @param {number} timeout
 */
const settled = (page, timeout) =>
  page.waitForFunction(() => document.body.dataset.scenario === '' && document.body.dataset.hash, undefined, { timeout, polling: 100 });

/**
 * Lets the seek run, cancels it at the limit, and returns the longest task since the last call.
 * @param {Page} page
 * @returns {Promise<{ms: number, isCancelled: boolean}>}
 */
async function measure(page) {
  const isCancelled = await settled(page, SEEK_LIMIT_MS).then(() => false, () => true);
  if (isCancelled) {
    await page.keyboard.press('Escape');
    await settled(page, 60_000);
  }
  // Throttled components render up to 400 ms after the stage.
  await page.waitForTimeout(600);
  const tasks = await page.evaluate(() => window.longTasks.splice(0).map((task) => Math.round(task.duration)));
  if (process.env.VERBOSE) console.log(`  long tasks in order: ${tasks.join(' ')}`);
  return { ms: Math.max(0, ...tasks), isCancelled };
}

/** @param {{ms: number, isCancelled: boolean}} result */
function cell({ ms, isCancelled }) {
  const time = ms === 0 ? `<${SHORTEST_REPORTED_MS}` : String(ms);
  return `${time.padStart(6)} ms${ms > TARGET_MS ? ' MISSED' : ''}${isCancelled ? ' (cancelled)' : ''}`.padEnd(30);
}

async function longTasks(browser) {
  console.log(`Longest main-thread task (target ${TARGET_MS} ms; a seek is cancelled after ${SEEK_LIMIT_MS / 1000} s)`);
  console.log(`${'Scenario'.padEnd(30)}${'      End'.padEnd(30)}   Reload`);

  for (const [name, shape] of sample(Object.entries(SCENARIOS), ([name]) => SAMPLE.includes(name))) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
    const address = (ms) => new URL(`./#x=${encodeURIComponent(scenario(shape))}&t=${ms}`, baseURL).href;
    await page.addInitScript(observeTasks);
    await page.goto(address(0));
    await settled(page, 60_000);
    await measure(page);

    await page.keyboard.press('End');
    const end = await measure(page);

    await page.evaluate((url) => history.replaceState(null, '', url), address(FAR_MS));
    await page.reload();
    console.log(`${name.padEnd(30)}${cell(end)}${cell(await measure(page))}`.trimEnd());
    await page.close();
  }
}

await runCase({ 'long-tasks': longTasks });
