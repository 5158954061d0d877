// Measures how soon the Results view shows the first finding of a large run, against the time that
// its worker needs for the run itself, and its longest task with many consumer groups.
// `cargo xtask bench` starts this.
import { link, medianAndRange, ms, pageOf, stands, verdict } from './bench-frames.mjs';
import { rounds, runCase } from './bench-runner.mjs';
import { baseURL } from './browser.mjs';

/** Ten minutes at 300 messages a second, with a message group that falls behind. */
const SOURCE = `topic orders FIFO 16 queues
group billing reads orders orderly, handles in 40ms
producer p1
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends 180000 messages over 200 groups, 300 a second, zipf 0.9
run until 603s`;

/** Opens the view, and resolves to the steps of the run and the time until the first finding. */
const timeResults = (button) =>
  new Promise((resolve) => {
    const steps = [];
    const clicked = performance.now();
    new MutationObserver(() => {
      const position = document.querySelector('.results-status progress')?.position;
      // The run is the first half of the progress.
      if (position > (steps.at(-1)?.position ?? 0) && position <= 0.5) steps.push({ position, time: performance.now() });
      if (document.querySelector('[data-testid=overview]')) resolve({ steps, found: performance.now() - clicked });
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
    button.click();
  });

const TARGET_MS = 100;

/** Groups with different processing times, of which every second one is concurrent and gets out of order. */
const withGroups = (count) => [
  'topic orders FIFO 2 queues',
  'producer p1',
  ...Array.from({ length: count }, (_, index) => [
    `group g${index} reads orders ${index % 2 ? 'concurrent' : 'orderly'}, handles in 20ms..${300 + index}ms`,
    `consumer c${index} in g${index}`,
  ]).flat(),
  'at 3s p1 sends 60 messages over 4 groups, 5 a second',
  'run until 30s',
].join('\n');

/** Returns the processor time of the longest task of the page's main thread during `action`, in ms. */
async function longestTask(browser, page, action) {
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline'] });
  await action();
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 200))));
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const { pid, tid } = traceEvents.find((event) => event.name === 'FireAnimationFrame');
  const tasks = traceEvents.filter((event) => event.pid === pid && event.tid === tid && /RunTask$/.test(event.name));
  return tasks.reduce((longest, task) => Math.max(longest, (task.tdur ?? 0) / 1000), 0);
}

async function measureGroups(browser, count) {
  const page = await pageOf(browser, { width: 1440, height: 900 });
  await page.goto(new URL(link(withGroups(count), 30_000), baseURL).href);
  await stands(page);
  // The sentence is the last part of the run to load.
  await page.getByTestId('fix-it').waitFor();
  const opening = await longestTask(browser, page, async () => {
    await page.locator('#view-menu > button', { hasText: 'Results' }).click();
    await page.waitForFunction(() => document.querySelector('#results[data-complete=true]'), null, { timeout: 600_000, polling: 250 });
  });
  const details = await longestTask(browser, page, () => page.getByTestId('results-details').click());
  await page.close();

  const target = `target ${TARGET_MS} ms ${verdict(Math.max(opening, details), TARGET_MS)}`;
  console.log(`${`${count} consumer groups`.padEnd(26)} longest task ${ms(opening)}, ${ms(details)} for Details; ${target}`);
}

async function results(browser) {
  for (const count of [40, 400]) await measureGroups(browser, count);

  const ratios = [];
  for (let round = 0; round < rounds(3); round += 1) {
    const page = await pageOf(browser, { width: 1440, height: 900 });
    await page.goto(new URL(link(SOURCE, 0), baseURL).href);
    await stands(page);
    const { steps, found } = await page.getByRole('button', { name: 'Results', exact: true }).evaluate(timeResults);
    await page.close();
    // The page may not draw every step, so the time between the drawn ones is extrapolated.
    const [first, last] = [steps[0], steps.at(-1)];
    const run = ((last.time - first.time) * 0.5) / (last.position - first.position);
    console.log(`${'180,000 messages'.padEnd(26)} run ${ms(run)}, first finding ${ms(found)} after the click`);
    ratios.push(found / run);
  }
  console.log(`${'first finding'.padEnd(26)} times the run: ${medianAndRange(ratios)}`);
}

await runCase({ results });
