// Every message that a lesson follows is drawn at every station of its path, in order. The test looks only
// at where tokens are on the screen in each animation frame, not at what the page says about them.
import { CONSUMER, PRODUCER, QUEUE, token } from '../diagram.mjs';
import { openAt } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { showView } from '../header.mjs';
import { arrived, expect, state, test, until } from '../page.mjs';
import { half, sampleLessons } from '../sampling.mjs';
import { chooseInTools } from '../workbench.mjs';

test.use({ viewport: { width: 1440, height: 900 } });

// Each frame counts as 40 ms, so the page animates as it does at 25 frames a second whatever this
// machine's speed, and long lessons end sooner.
test.beforeEach(({ page }) => fixFrameTime(page, 40));

const SENT = ['producer', 'routing'];
const DELIVERED = ['queue', 'consumer'];
/** An acknowledged message travels on to Processed. */
const CONSUMED = [...SENT, ...DELIVERED, 'processed'];
const DELAYED = [...SENT, 'delay', ...DELIVERED, 'processed'];
/** An orderly consumer retries the copy in its cache, so the message does not return to its queue. The copies of two groups travel together. */
const RETRIED_IN_CONSUMER = [...SENT, ...DELIVERED, 'dead'];
const all = (labels, stations) => Object.fromEntries(labels.split(' ').map((label) => [label, stations]));

/**
 * The stations of each message, and the time at which the last of them has been reached. A long passage
 * fast-forwards its routine journeys after the second, so those messages are not listed.
 */
const LESSONS = {
  '01-1-orders-on-four-queues': [5600, all('A1 B1 C1 D1 A2 B2 C2 D2 A3 B3', CONSUMED)],
  '05-2-max-reconsume': [6000, { ...all('A1 A3', CONSUMED), A2: RETRIED_IN_CONSUMER }],
  '06-1-receive-handle-answer': [24_000, { ...all('A1 A2 A3 A4 A5', CONSUMED), A6: [...SENT, ...DELIVERED] }],
  '07-1-unpaid-order-30m': [1_860_100, { ...all('A1 B1 A2', CONSUMED), ...all('T1 T2', [...SENT, 'delay', ...DELIVERED]) }],
  '07-3-what-level-3-means': [13_000, { A1: CONSUMED, ...all('A2 A4 A5', DELAYED), A3: DELAYED.slice(0, -1), A6: [...SENT, 'delay'] }],
};

/** The native tests of the player follow the tokens of all lessons, so CI draws only this one. */
const MAIN_LESSON = '05-2-max-reconsume';

/** Closes every node that a step opens, because an open node hides the other stations. */
function keepNodesClosed() {
  const close = () => document.querySelector('.inside-close')?.click();
  new MutationObserver(close).observe(document, { subtree: true, childList: true });
}

test.beforeEach(({ page }) => page.addInitScript(keepNodesClosed));

const REGIONS = {
  consumer: CONSUMER,
  queue: QUEUE,
  delay: '.scene [data-subject^="l"]',
  producer: PRODUCER,
};

/**
 * Records in `window.visits` the regions of the diagram that each message travels through. Tokens at
 * rest do not count, because a message has them in several regions at once.
 */
function watchTokens(selectors) {
  const boxes = (selector) => [...document.querySelectorAll(selector)].map((element) => element.getBoundingClientRect());
  // The dead letters and the rows of Processed have no subject. A card's title follows it.
  const otherRegions = () =>
    [...document.querySelectorAll('.scene > g:not([data-subject]):has(> .card)')].map((card) => {
      const name = card.nextElementSibling?.textContent.startsWith('Dead letters') ? 'dead' : 'processed';
      return [name, [card.getBoundingClientRect()]];
    });

  const visits = (window.visits = {});
  const sample = () => {
    const tokens = [...document.querySelectorAll('.stage-canvas .traveller')];
    const regions = [...Object.entries(selectors).map(([name, selector]) => [name, boxes(selector)]), ...otherRegions()];
    const right = Math.max(...boxes(selectors.producer).map((box) => box.right));
    const lanes = boxes(selectors.queue);
    for (const token of tokens) {
      const box = token.querySelector('text').getBoundingClientRect();
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      const inside = (area) => x >= area.left && x <= area.right && y >= area.top && y <= area.bottom;
      const isRouting = x > right && x < lanes[0]?.left && y < Math.max(...lanes.map((lane) => lane.bottom)) + 80;
      const region = regions.find(([, areas]) => areas.some(inside))?.[0] ?? (isRouting ? 'routing' : null);
      const seen = (visits[token.querySelector('text').textContent] ??= []);
      if (region && seen.at(-1) !== region) seen.push(region);
    }
    requestAnimationFrame(sample);
  };
  sample();
}

/** Returns the longest prefix of `stations` that occurs in `seen` in order. */
function passed(seen, stations) {
  let count = 0;
  for (const region of seen ?? []) if (region === stations[count]) count += 1;
  return stations.slice(0, count);
}

const CONTROLS = {
  Play: (page) => page.getByTestId('play').click(),
  Next: (page) => page.getByTestId('next').click(),
};

/** Makes the page's clock jump at every reading, so that long steps take several time slices. */
function slowDown() {
  const now = performance.now.bind(performance);
  let skipped = 0;
  performance.now = () => now() + (skipped += 6);
}

async function expectJourneys(page, id, control) {
  const [endMs, journeys] = LESSONS[id];
  test.setTimeout(240_000);
  // After a link to a step, Play pauses at every step. Home goes back before the events of time 0.
  await openAt(page, id, 'b=1');
  await page.keyboard.press('Home');
  await until(page, (now) => now.event === 0);
  await arrived(page);
  await page.evaluate(watchTokens, REGIONS);
  for (let now = await state(page); now.time < endMs; now = await state(page)) {
    await CONTROLS[control](page);
    // The hash is empty while a step is still being computed.
    const hasStopped = (before) => Boolean(document.body.dataset.hash) && Number(document.body.dataset.time) > before;
    await page.waitForFunction(hasStopped, now.time, { timeout: 120_000 });
    await arrived(page);
  }
  const visits = await page.evaluate(() => window.visits);
  const expected = Object.entries(journeys);
  const found = expected.map(([label, stations]) => [label, passed(visits[label], stations)]);
  expect(Object.fromEntries(found), JSON.stringify(visits)).toEqual(Object.fromEntries(expected));

  for (const [label, stations] of expected) {
    if (stations === RETRIED_IN_CONSUMER) expect(visits[label]).toEqual(stations);
  }
}

for (const [position, control] of Object.keys(CONTROLS).entries()) {
  for (const id of half(sampleLessons(Object.keys(LESSONS)), position)) {
    const tag = id === MAIN_LESSON ? [] : '@slow';
    test(`${control} takes every message of ${id} through its stations`, { tag }, ({ page }) => expectJourneys(page, id, control));
  }

  test(`${control} takes every message through its stations on a slow machine`, { tag: '@slow' }, async ({ page }) => {
    await page.addInitScript(slowDown);
    await expectJourneys(page, '07-1-unpaid-order-30m', control);
  });
}

test('the stage shows a state only when its token has arrived', async ({ page }) => {
  await page.goto('./#s=01-1-orders-on-four-queues&b=1');
  await until(page, (now) => now.time === 1000 && Boolean(now.hash));
  await page.evaluate((queue) => {
    window.early = [];
    window.frames_seen = 0;
    const sample = () => {
      const token = document.querySelector('.traveller')?.getBoundingClientRect();
      const lane = document.querySelector(queue);
      const isStored = document.querySelector('.scene .tok[data-of^="q"]') !== null;
      if (token) window.frames_seen += 1;
      if (token && token.right < lane.getBoundingClientRect().left && isStored) window.early.push('stored');
      if (token && document.querySelector('.scene [data-of^="c"] .is-in-flight')) window.early.push('handled');
      requestAnimationFrame(sample);
    };
    sample();
  }, QUEUE);
  await CONTROLS.Next(page);
  await expect(token(page, 'A1', 'c').locator('.is-in-flight')).toBeVisible();
  await expect(token(page, 'A1', 'q')).toBeVisible();
  expect(await page.evaluate(() => window.frames_seen)).toBeGreaterThan(20);
  expect(await page.evaluate(() => window.early)).toEqual([]);
});

test('guided pacing is the default in a lesson and skips idle time', async ({ page }) => {
  await page.goto('./#s=07-1-unpaid-order-30m&b=2');
  await until(page, (now) => now.time === 300_000 && Boolean(now.hash));
  await CONTROLS.Play(page);
  await until(page, (now) => now.time === 1_790_000 && !now.playing);
});

test('a high speed shows flow on the wires instead of single tokens', async ({ page }) => {
  await openAt(page, '03-2-demo-orderly', 't=0');
  await showView(page, 'Workbench');
  await chooseInTools(page, 'Speed', { label: '20×' });
  const flow = page.waitForFunction(() => document.querySelector('.flow path') && { travellers: document.querySelectorAll('.traveller').length });
  await CONTROLS.Play(page);
  expect(await (await flow).jsonValue()).toEqual({ travellers: 0 });
});

test.describe('with reduced motion', () => {
  test.use({ reducedMotion: 'reduce' });

  test('a token is highlighted at the same stations in turn and never between them', async ({ page }) => {
    await page.goto('./#s=01-1-orders-on-four-queues&b=1');
    await until(page, (now) => now.time === 1000 && Boolean(now.hash));
    await page.evaluate(watchTokens, REGIONS);
    await page.evaluate(() => {
      window.positions = new Set();
      const sample = () => {
        const ring = document.querySelector('.traveller .ring');
        if (ring) window.positions.add(ring.closest('.traveller').getAttribute('transform'));
        requestAnimationFrame(sample);
      };
      sample();
    });
    await CONTROLS.Next(page);
    await expect(token(page, 'A1', 'c').locator('.is-in-flight')).toBeVisible();
    expect(await page.evaluate(() => window.visits.A1)).toEqual([...SENT, ...DELIVERED]);
    expect(await page.evaluate(() => window.positions.size)).toBe(4);
  });
});
