// Passages, their timeline and the transitions between layouts.
import { caption, next, openAt, pauseAtRest, settled } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { dragTo, place, slider } from '../lesson-timeline.mjs';
import { expect, frames, state, test, until } from '../page.mjs';

test.use({ viewport: { width: 1366, height: 650 } });
test.beforeEach(({ page }) => fixFrameTime(page, 40));

const CRASH = 'core-07-consumer-crash';
const TAKEOVER = ['The lease of c1 on q0 expires', 'c2 gets the lock on q0'];

/** Records the nodes, the signs and the line of each frame in `window.seen`. */
function watchFrames() {
  window.seen = [];
  const sample = () => {
    const canvas = document.querySelector('.stage-canvas').getBoundingClientRect();
    const nodes = {};
    for (const panel of document.querySelectorAll('.scene > [data-subject^="q"] > .card, .scene > [data-subject^="c"] > .zone')) {
      const { x, y, width, height } = panel.getBoundingClientRect();
      nodes[panel.parentElement.dataset.subject] ??= [x, y - canvas.y, width, height];
    }

    const signs = [...document.querySelectorAll('.sign')].map((sign) => [sign.textContent, sign.getAttribute('transform')]);
    const line = document.querySelector('.motion-line[aria-live]')?.textContent;
    window.seen.push({ nodes, signs, line, height: document.querySelector('.diagram-scroll').clientHeight });
    requestAnimationFrame(sample);
  };
  sample();
}

async function record(page, act) {
  await page.evaluate(watchFrames);
  await act();
  await settled(page);
  return page.evaluate(() => window.seen);
}

/** Expects that nodes move, and that none covers more than a third of its way in one frame. */
function expectContinuous(seen) {
  const distance = (one, other) => (one && other ? Math.max(...one.map((value, index) => Math.abs(value - other[index]))) : 0);
  const ways = Object.keys(seen[0].nodes).map((name) => {
    const steps = seen.slice(1).map((frame, index) => distance(frame.nodes[name], seen[index].nodes[name]));
    const way = steps.reduce((sum, step) => sum + step);
    expect(Math.max(...steps), name).toBeLessThan(Math.max(20, way / 3));
    return way;
  });
  expect(Math.max(...ways)).toBeGreaterThan(40);
}

const linesOf = (seen) => seen.map((frame) => frame.line).filter((line, index, all) => line !== all[index - 1]);
const picture = (page) => page.locator('.stage-canvas').evaluate((canvas) => [...canvas.querySelectorAll('rect, text')].map((shape) => [shape.textContent, shape.getBoundingClientRect().x]));

for (const [name, viewport] of Object.entries({ laptop: { width: 1366, height: 650 }, phone: { width: 390, height: 844 } })) {
  test(`no node jumps in a passage or when a consumer closes, on a ${name}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openAt(page, '01-3-offsets-and-lag', 't=0');
    const seen = await record(page, async () => {
      await next(page).click();
      await settled(page);
      await page.locator('.inside-close').click();
    });
    expectContinuous(seen);
  });
}

test('no node jumps when the playground gets another queue', async ({ page }) => {
  await page.goto('./#playground');
  await settled(page);
  const seen = await record(page, async () => {
    await page.getByRole('button', { name: 'One queue more' }).click();
    await page.waitForFunction(() => Object.keys(window.seen.at(-1).nodes).length > Object.keys(window.seen[0].nodes).length);
    await pauseAtRest(page);
  });
  expectContinuous(seen);
});

test('a time chart takes its room once', async ({ page }) => {
  await openAt(page, '04-3-cut-off-45-s', 't=0');
  const seen = await record(page, () => next(page).click());
  expect(new Set(seen.map((frame) => frame.height)).size).toBe(2);
});

test('dragging shows the same frame from either side, and playing goes on from there', async ({ page }) => {
  await openAt(page, CRASH, 'b=3');
  await dragTo(page, 4.58);
  const forwards = await picture(page);
  await expect(page.locator('.sign.is-solid')).toHaveText('lock');
  await expect(page.locator('.caption-body')).toBeHidden();

  await dragTo(page, 5);
  await dragTo(page, 4.58);
  expect(await picture(page)).toEqual(forwards);

  await slider(page).press('ArrowLeft');
  await expect.poll(() => place(page)).toBe(4.53);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await settled(page);
  await expect(caption(page)).toContainText('c2 takes over at last');
});

test('End on the timeline stops at an unanswered question', async ({ page }) => {
  await openAt(page, CRASH, 'b=2');
  await slider(page).press('End');
  await expect(caption(page)).toHaveAttribute('data-kind', 'question');
  await expect.poll(() => place(page)).toBe(3);
});

test('the pointer drags the timeline only up to an unanswered question', async ({ page }) => {
  await openAt(page, CRASH, 't=0');
  const { x, y, width, height } = await slider(page).boundingBox();
  await page.mouse.move(x + 12, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 9 });
  await page.mouse.up();

  await expect(caption(page)).toHaveAttribute('data-kind', 'question');
  await expect.poll(() => place(page)).toBe(3);
});

test('a slide plays the passage, and a second press finishes it', async ({ page }) => {
  await openAt(page, CRASH, 'b=3');
  await page.keyboard.press('p');
  await page.keyboard.press('PageDown');
  await page.waitForFunction(() => document.querySelector('.sign'));
  expect((await state(page)).time).toBeLessThan(83_000);

  await page.keyboard.press('PageDown');
  await settled(page);
  await expect(caption(page)).toContainText('c2 takes over at last');
});

test('an embedded player with reduced motion has the same signs and lines, without travel', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./?embed#s=${CRASH}&b=3`);
  await until(page, (now) => now.time === 70_000 && Boolean(now.hash));
  const seen = await record(page, () => page.locator('.embed-controls > .framed').last().click());

  expect(linesOf(seen).join()).toContain(TAKEOVER.join());
  const signs = seen.flatMap((frame) => frame.signs);
  expect(signs.map(([text]) => text)).toContain('expired');
  expect(new Set(signs.filter(([text]) => text === 'lock').map(([, at]) => at)).size).toBe(2);
});

test('the playground shows a failure in its consumer while the clock runs', async ({ page }) => {
  const source = 'topic t 1 queue\ngroup g reads t orderly, handles in 1s\nproducer p1 selects by hash\nconsumer c1 in g\nat 0s A1 fails once\nat 3s p1 sends A1\n';
  await page.goto(`./#x=${encodeURIComponent(source)}&t=3500&view=playground`);
  await settled(page);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.waitForFunction(() => document.querySelector('.sign')?.textContent === 'failed' && document.querySelector('[data-of^="c"] .is-retry'));
  expect((await state(page)).playing).toBe(true);
});

test('Pause holds a token on its way in the playground, and opening a card lets it arrive', async ({ page }) => {
  await page.goto('./#playground');
  await page.getByRole('button', { name: /^Send A1/ }).evaluate(async (button) => {
    button.click();
    for (let frame = 0; frame < 6; frame++) await new Promise(requestAnimationFrame);
    document.querySelector('[data-testid=play]').click();
  });

  const traveller = page.locator('.traveller');
  const held = await traveller.getAttribute('transform');
  await frames(page, 30);
  await expect(traveller).toHaveAttribute('transform', held);
  await expect(page.getByTestId('sentence')).toHaveText('You sent A1 created.');

  await page.locator('.scene > [data-subject^="q"] > .card').last().click();
  await settled(page);
  await expect(page.getByTestId('sentence')).toContainText('c1 is processing A1');
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('a finger drags the timeline backwards', async ({ page, context }) => {
    await openAt(page, 'core-07-consumer-crash', 'b=4');
    const box = await page.locator('.lesson-stops > .is-current').boundingBox();
    const start = await place(page);

    const device = await context.newCDPSession(page);
    for (const [type, shift] of [['touchStart', 0], ['touchMove', 20], ['touchMove', 28]]) {
      await device.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: box.x + box.width / 2 - shift, y: box.y + box.height / 2 }] });
    }
    await expect.poll(() => place(page)).toBeLessThan(start - 0.3);
    await expect(page.locator('.motion-line')).toBeVisible();
  });
});

test('a shape that fades in keeps its elements when it is opaque', async ({ page }) => {
  await page.goto('./#s=core-08-poison-message&b=2&view=playground');
  await until(page, (now) => Boolean(now.hash));
  const texts = await page.evaluate(async () => {
    document.querySelector('[aria-label="Look inside: c1"]').click();
    let fading = [];
    await new Promise(requestAnimationFrame);
    while (document.querySelector('.is-changing')) {
      const now = [...document.querySelectorAll('.is-changing [opacity] text')];
      if (now.length > 0) fading = now;
      await new Promise(requestAnimationFrame);
    }
    return { fading: fading.length, rebuilt: fading.filter((text) => !text.isConnected).length };
  });

  expect(texts.fading).toBeGreaterThan(0);
  expect(texts.rebuilt).toBe(0);
});
