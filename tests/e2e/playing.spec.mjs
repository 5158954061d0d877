import { MANY_QUEUES, QUEUE, textsOf } from './diagram.mjs';
import { expect, openLesson, openText, pause, runUntil, state, test, until } from './page.mjs';
import { chooseInTools } from './workbench.mjs';

test.use({ chosenScreen: 'workbench' });

test('a linked lesson plays without a click', async ({ page }) => {
  await page.goto('./#s=05-1-poison-message');
  const started = await page.waitForFunction(() => document.body.dataset.run === '2' && Number(document.body.dataset.event) > 0 && { ...document.body.dataset });
  const first = await started.jsonValue();
  expect(first.scenario).toMatch(/poison-message/);
  expect(first.playing).toBe('true');
  await until(page, (now) => now.time > Number(first.time) + 300);
  await expect(page.locator('.stage-region')).toContainText('q1');
});

test('twenty events back and forward again lead to the same hash', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 5_000);
  const start = await state(page);
  const back = page.getByRole('button', { name: 'Previous event' });
  const forward = page.getByRole('button', { name: 'Next event' });
  const hashes = new Map([[start.event, start.hash]]);
  for (let n = 1; n <= 20; n += 1) {
    await back.click();
    await until(page, (now) => now.event === start.event - n);
    const now = await state(page);
    hashes.set(now.event, now.hash);
  }
  expect(new Set(hashes.values()).size).toBe(21);
  for (let n = 19; n >= 0; n -= 1) {
    await forward.click();
    await until(page, (now) => now.event === start.event - n);
    const now = await state(page);
    expect(now.hash).toBe(hashes.get(now.event));
  }
});

test('a decision is a larger step than an event, and back is as fine as forward', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 4_500);
  await chooseInTools(page, 'Step by', 'Decision');
  const start = await state(page);
  await page.getByRole('button', { name: 'Next decision' }).click();
  await until(page, (now) => now.event > start.event);
  await page.getByRole('button', { name: 'Next decision' }).click();
  await page.getByRole('button', { name: 'Previous decision' }).click();
  await page.getByRole('button', { name: 'Previous decision' }).click();
  await until(page, (now) => now.event <= start.event);
});

test('speed changes how fast virtual time passes, not where events stand', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 0);
  await chooseInTools(page, 'Speed', '10×');
  await page.getByTestId('play').click();
  await runUntil(page, (now) => now.time > 9_000);
  await pause(page);
  const fast = await state(page);
  const seen = await page.locator('.clock').textContent();
  expect(seen).toMatch(/^\d\d:\d\d\.\d{3}$/);
  await page.keyboard.press('Home');
  await until(page, (now) => now.event === 0);
  await chooseInTools(page, 'Speed', '1000×');
  await page.getByTestId('play').click();
  await runUntil(page, (now) => now.event >= fast.event);
  expect((await state(page)).event).toBeGreaterThanOrEqual(fast.event);
});

test('nothing steps over the beginning or the end of the run', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 0);
  await page.keyboard.press('End');
  await until(page, (now) => now.time === 16_000);
  const end = await state(page);
  for (const key of ['ArrowRight', 'ArrowRight', 'Shift+ArrowRight', 'Alt+ArrowRight', 'n']) {
    await page.keyboard.press(key);
    await page.waitForTimeout(50);
    expect(await state(page), key).toEqual(end);
  }
  await page.keyboard.press('Home');
  await until(page, (now) => now.event === 0);
  const beginning = await state(page);
  for (const key of ['ArrowLeft', 'Shift+ArrowLeft', 'Alt+ArrowLeft']) {
    await page.keyboard.press(key);
    await page.waitForTimeout(50);
    expect(await state(page), key).toEqual(beginning);
  }
});

/** Twelve lanes full of tokens, all of them on their way through. */
const BUSY = `title busy
topic orders FIFO 12 queues
group billing reads orders orderly, handles in 400ms..800ms
producer p1 selects by hash, 4 threads
consumer c1 in billing push 6 threads
consumer c2 in billing push 6 threads
at 1s p1 sends 420 messages over 60 groups, 400 a second
at 3s p1 sends 1200 messages over 60 groups, 20 a second
run until 60s`;

async function playBusy(page) {
  await page.setViewportSize({ width: 2860, height: 1440 });
  await openText(page, BUSY, 6_000);
  await page.getByTestId('play').click();
  await until(page, (now) => now.time > 7_000);
}

test('a record that the window of its lane comes to is not sent once more', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openText(page, BUSY.replace(/at 3s .*\n/, ''), 6_000);
  await page.getByTestId('play').click();
  const seen = await page.evaluate(async (queue) => {
    const edge = document.querySelector(queue).getBoundingClientRect().left;
    const tokens = () => [...document.querySelectorAll('.tok[data-of]')];
    const [all, outside] = [new Set(tokens().map((token) => token.dataset.subject)), new Set()];
    for (const enough = all.size + 24; all.size < enough; ) {
      await new Promise(requestAnimationFrame);
      for (const token of tokens()) {
        all.add(token.dataset.subject);
        if (token.getBoundingClientRect().right < edge) outside.add(token.textContent);
      }
    }
    return [...outside];
  }, QUEUE);
  expect(seen).toEqual([]);
});

test('a frame writes only what moved, and the structure is left alone in a third of them at least', { tag: '@slow' }, async ({ page }) => {
  await playBusy(page);
  const seen = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const [frames, began] = [[], performance.now()];
        let now = { moved: 0, idle: 0, other: 0, rebuilt: 0 };
        const watcher = new MutationObserver((records) => {
          for (const { type, attributeName, oldValue, target } of records) {
            const isTimed = (target.nodeType === 1 ? target : target.parentNode)?.closest?.('[data-timed]');
            // Position and opacity are what the frames write themselves.
            if (type === 'attributes' && ['transform', 'opacity'].includes(attributeName)) {
              now.moved += 1;
              now.idle += oldValue === target.getAttribute(attributeName);
            } else if (isTimed) {
              now.other += 1;
            } else {
              now.rebuilt += 1;
            }
          }
        });
        watcher.observe(document.querySelector('.stage-canvas'), {
          subtree: true, childList: true, characterData: true, attributes: true, attributeOldValue: true,
        });
        const next = () => {
          frames.push(now);
          now = { moved: 0, idle: 0, other: 0, rebuilt: 0 };
          if (frames.length < 120) requestAnimationFrame(next);
          else resolve({ frames, lasted: performance.now() - began, tokens: document.querySelectorAll('.tok').length });
        };
        requestAnimationFrame(next);
      }),
  );
  const { frames, lasted, tokens } = seen;
  expect(tokens).toBeGreaterThan(100);
  // Nothing is written that was there already.
  expect(frames.reduce((sum, frame) => sum + frame.idle, 0)).toBe(0);
  // A lane that goes on is one write, not one for each of its tokens.
  const moved = frames.map((frame) => frame.moved).sort((a, b) => a - b);
  expect(moved.at(-1)).toBeGreaterThan(0);
  // Some 37 of 160 travel at any instant, and six lanes slide; on a slow machine fewer frames show it.
  expect(moved[Math.floor(moved.length / 2)]).toBeLessThan(tokens / 3);
  // Elements come, go and change their looks in a part of the frames only, however many there are.
  const rebuilt = frames.filter((frame) => frame.rebuilt > 0).length;
  expect(rebuilt).toBeGreaterThan(0);
  // Where frames themselves take as long as the pace of the structure, there are none to leave out.
  const isSlow = lasted / frames.length > 20;
  if (!isSlow) expect(rebuilt).toBeLessThan((frames.length * 2) / 3);
});

test('a ring is written when it is a pixel shorter, a figure into its own text, and nothing that is there already', { tag: '@slow' }, async ({ page }) => {
  await playBusy(page);
  const seen = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const began = performance.now();
        const count = { leases: 0, figures: 0, replaced: 0, hidden: 0, idle: 0 };
        const watcher = new MutationObserver((records) => {
          for (const { type, attributeName, oldValue, target, removedNodes } of records) {
            if (attributeName === 'stroke-dasharray' && target.matches('[data-subject^="k"] > .dial-left')) count.leases += 1;
            if (type === 'characterData' && target.parentNode?.matches('[data-timed]')) count.figures += 1;
            if (type === 'childList' && target.matches('[data-timed]') && removedNodes.length > 0) count.replaced += 1;
            if (attributeName === 'hidden') {
              count.hidden += 1;
              count.idle += oldValue === target.getAttribute('hidden');
            }
          }
        });
        watcher.observe(document.querySelector('.workbench'), {
          subtree: true, childList: true, characterData: true, attributes: true, attributeOldValue: true,
        });
        const timer = setInterval(() => {
          if (count.leases === 0 || count.figures === 0) return;
          clearInterval(timer);
          watcher.disconnect();
          resolve({ ...count, lasted: performance.now() - began, rings: document.querySelectorAll('[data-subject^="k"] > .dial-left').length });
        }, 3_000);
      }),
  );
  expect(seen.rings).toBeGreaterThan(6);
  // A lease lasts a minute; half a percent of it is 300 ms.
  expect(seen.leases).toBeGreaterThan(0);
  expect(seen.leases / seen.rings / (seen.lasted / 1_000)).toBeLessThan(5);
  expect(seen.figures).toBeGreaterThan(0);
  expect(seen.replaced).toBe(0);
  expect(seen.idle).toBe(0);
});

test('a row that is scrolled into view during a pause shows its countdown', async ({ page }) => {
  await page.setViewportSize({ width: 1800, height: 720 });
  await openText(page, MANY_QUEUES, 2_000);
  await expect(textsOf(page, 'k4.0.1')).toContainText(['59 s']);
  await page.locator('.diagram-scroll').evaluate((scroller) => scroller.scrollTo(0, scroller.scrollHeight));
  await expect(textsOf(page, 'k4.0.63')).toContainText(['59 s']);
});

test('a step brings its picture first, and what is read of it in the frame after that', async ({ page }) => {
  await openText(page, BUSY, 6_000);
  const steps = await page.evaluate(async () => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    const told = () => Number(document.body.dataset.event);
    const read = () => document.querySelector('.clock-event').textContent;
    let drawn = 0;
    const all = { subtree: true, childList: true, characterData: true, attributes: true };
    new MutationObserver((records) => (drawn += records.length)).observe(document.querySelector('.stage-canvas'), all);
    const list = [];
    for (let step = 0; step < 20; step += 1) {
      await frame();
      drawn = 0;
      const [before, line] = [told(), read()];
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
      await frame();
      const first = { drawn, early: read() !== line, told: told() - before };
      let frames = 1;
      for (; told() === before && frames < 10; frames += 1) await frame();
      list.push({ ...first, frames, later: read() !== line, by: told() - before });
    }
    return list;
  });
  const sum = (name) => steps.reduce((all, step) => all + step[name], 0);
  expect(sum('drawn')).toBeGreaterThan(0);
  expect(sum('early')).toBe(0);
  expect(sum('later')).toBe(20);
  expect(steps.map((step) => step.told)).toEqual(steps.map(() => 0));
  expect(steps.map((step) => step.by)).toEqual(steps.map(() => 1));
  expect(Math.max(...steps.map((step) => step.frames))).toBeLessThan(4);
});

test('of many queues only the rows of the timeline that can be seen are drawn', async ({ page }) => {
  await openText(page, BUSY.replace('12 queues', '64 queues'), 6_000);
  const names = page.locator('.tl-name');
  await expect(names.first()).toContainText('q0');
  expect(await names.count()).toBeLessThan(12);
  await page.locator('.tl-body').evaluate((body) => body.scrollTo(0, body.scrollHeight));
  await expect(names.last()).toContainText('q63');
  expect(await names.count()).toBeLessThan(12);
  await expect(page.locator('.tl-row')).toHaveCount(await names.count());
});

test('no rule of the style sheets looks into the page for another element', async ({ page }) => {
  await page.goto('./');
  const rules = await page.evaluate(() =>
    [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]).map((rule) => rule.cssText));
  expect(rules.length).toBeGreaterThan(100);
  expect(rules.filter((rule) => rule.includes(':has('))).toEqual([]);
});
