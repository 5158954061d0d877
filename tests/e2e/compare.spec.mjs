// Two runs side by side on one clock: opened, moved, understood and shared, by mouse and keyboard.
import AxeBuilder from '@axe-core/playwright';
import { MANY_QUEUES, marksOn, QUEUE, scene, token, tokens } from './diagram.mjs';
import { share } from './header.mjs';
import { expect, frames, openText, state, test, until } from './page.mjs';
import { displayVariants } from './sampling.mjs';
import { fromTools } from './workbench.mjs';

test.use({ chosenScreen: 'workbench' });

const POISON = '05-1-poison-message';
const PAYS = '05-5-neighbour-pays';

/** Opens a lesson at an instant with another run beside it, and waits until both were played ahead. */
async function beside(page, hash, ms) {
  await page.goto(`./#${hash}`);
  await until(page, (now) => now.time === ms && !now.playing && Boolean(now.hash));
  await expect(page.getByTestId('to-divergence')).toBeVisible();
}

async function compareWith(page, against) {
  await fromTools(page, 'Compare with…');
  await page.locator(`[data-against="${against}"]`).click();
}

const run = (page, number) => page.locator('.pair-run').nth(number - 1);
const row = (page, message) => page.locator('.pair-table tr').filter({ has: page.locator('th', { hasText: new RegExp(`^${message}$`) }) });
const slot = (page, number, message) => token(run(page, number), message, 'q');

test('broken and repaired are opened from the lesson, and the first divergence is named', { tag: '@journey' }, async ({ page }) => {
  await page.goto(`./#s=${PAYS}&t=2000`);
  await until(page, (now) => now.scenario === PAYS && now.time === 2_000);
  await compareWith(page, 'lesson');
  await expect(page.locator('.pair-run')).toHaveCount(2);
  await expect(run(page, 1).locator('.pair-head h2')).toHaveText('Two message groups sharing a queue');
  await expect(run(page, 2).locator('.pair-head h2')).toHaveText('Fix: block per message group (documented)');
  await expect(page.getByRole('heading', { name: 'First divergence: 00:03.100' })).toBeVisible();
  const parting = page.locator('.pair-parting');
  await expect(parting).toBeHidden();
  await page.getByTestId('pair-details').click();
  await expect(parting).toBeVisible();
  await expect(parting.locator('dd').nth(0)).toContainText('3.4 s later: c1 starts processing B1 from q0.');
  await expect(parting.locator('dd').nth(0)).toContainText('earlier message, A1, failed');
  await expect(parting.locator('dd').nth(1)).toHaveText('c1 starts processing B1 from q0.');
  // It opens at the divergence.
  await until(page, (now) => now.time === 3_100);
  await page.keyboard.press('Home');
  // Nothing differs yet, and nothing is said of what is to come.
  await expect(page.locator('.pair-now')).toContainText('No differences so far.');
  await page.getByTestId('to-divergence').click();
  await until(page, (now) => now.time === 3_100);
  await expect(row(page, 'B1').locator('td').nth(1)).toContainText('in flight on c1 since 00:03.100');
  await expect(page.locator('.tl-parting')).toBeVisible();
  await page.getByRole('button', { name: 'Close comparison' }).click();
  await expect(page.locator('.pair-run')).toHaveCount(0);
  await until(page, (now) => now.scenario === PAYS && now.time === 3_100);
});

test('from the repaired run, what breaks comes first', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./#s=${PAYS}-repaired&t=2000`);
  await until(page, (now) => now.scenario === `${PAYS}-repaired` && now.time === 2_000);
  await compareWith(page, 'lesson');
  await until(page, (now) => now.scenario === PAYS && now.time === 3_100);
  await expect(run(page, 2).locator('.pair-head h2')).toHaveText('Fix: block per message group (documented)');
});

test('a keyboard is enough: chosen, stepped, sought and closed', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./#s=${POISON}&t=3000`);
  await until(page, (now) => now.scenario === POISON && now.time === 3_000);
  await page.keyboard.press('c');
  const dialog = page.getByRole('dialog', { name: 'Choose what to compare this run with' });
  await expect(dialog).toBeVisible();
  // What would change nothing is not offered: the group is orderly, the queue is what blocks, by 5.3.
  await expect(dialog.locator('[data-against]')).toHaveCount(7);
  await expect(dialog.locator('[data-against="orderly"], [data-against="model-5.3"]')).toHaveCount(0);
  await dialog.locator('[data-against="blocking-message-group"]').focus();
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  await expect(page.getByTestId('to-divergence')).toBeVisible();

  // A step is the next event of either run, and back is as fine as forward.
  const events = [await state(page)];
  for (let i = 0; i < 6; i += 1) {
    await page.keyboard.press('ArrowRight');
    await expect.poll(async () => page.locator('.pair > [role=status]').textContent()).toContain('Run ');
    // The picture comes first, what is said of it a frame later.
    await frames(page, 4);
    events.push(await state(page));
  }
  expect(events.map((now) => now.time).every((ms, i, all) => i === 0 || ms >= all[i - 1])).toBe(true);
  for (let i = 5; i >= 0; i -= 1) {
    await page.keyboard.press('ArrowLeft');
    const { event, hash } = events[i];
    await until(page, (now) => now.event === event && now.hash === hash);
  }

  await page.keyboard.press('End');
  await until(page, (now) => now.time === 16_000);
  await expect(row(page, 'B2').locator('td')).toHaveText(['waiting since 00:03.800', 'acknowledged at 00:05.400']);
  await page.keyboard.press('c');
  await expect(page.locator('.pair-run')).toHaveCount(0);
});

test('both runs play on one clock, and no question stops them', { tag: '@slow' }, async ({ page }) => {
  await beside(page, `s=${POISON}&t=4500&c=blocking-message-group`, 4_500);
  await page.getByTestId('play').click();
  await until(page, (now) => now.time > 5_500);
  await page.getByTestId('play').click();
  await until(page, (now) => !now.playing);
  const now = await state(page);
  for (const number of [1, 2]) {
    await expect(scene(run(page, number))).toBeVisible();
  }
  // B2 went past in the second run alone, and is marked there and in the first one.
  expect(now.time).toBeGreaterThan(5_400);
  await expect(await marksOn(run(page, 1), 'B2', 'is-different')).toHaveCount(1);
  await expect(slot(page, 2, 'B2').locator('.token')).toHaveClass(/is-acknowledged/);
  await expect(tokens(run(page, 2), 'B2', 'c')).toHaveCount(0);
});

test('a click in either run selects there, and its counterpart in the other', { tag: '@slow' }, async ({ page }) => {
  await beside(page, `s=${POISON}&t=9900&c=blocking-message-group`, 9_900);
  await slot(page, 2, 'A3').click();
  const panel = page.locator('.panel');
  await expect(panel.locator('h2')).toContainText('A3');
  for (const number of [1, 2]) {
    await expect(slot(page, number, 'A3')).toHaveClass(/is-selected/);
  }
  await slot(page, 1, 'B2').click();
  await expect(panel.getByTestId('why')).toContainText('earlier message, A2, failed');
  // The row in the table does the same.
  await page.getByTestId('pair-details').click();
  await row(page, 'B3').getByRole('button').click();
  await expect(panel.locator('h2')).toContainText('B3');
  // A bar on the timeline belongs to its run.
  await page.locator('.tl-row[data-run="2"] .tl-bar').filter({ hasText: 'B2' }).first().click();
  await expect(panel.locator('h2')).toContainText('B2');
  await expect(panel.getByTestId('why')).not.toContainText('earlier message, A2, failed');
  await page.locator('.tl-row:not([data-run]) .tl-bar.is-failed').first().click();
  await expect(panel.locator('h2')).toContainText('A2');
  await expect(panel.getByTestId('why')).toContainText('suspended until');
});

test('the timeline has a row for each run where they differ, and one where they do not', { tag: '@slow' }, async ({ page }) => {
  await beside(page, `s=${POISON}&t=9900&c=blocking-message-group`, 9_900);
  await expect(page.locator('.tl-row[data-run="2"]')).toHaveCount(1);
  await expect(page.locator('.tl-name').filter({ has: page.locator('.run-sign ~ .run-sign') })).toHaveCount(3);
});

test('ordered and concurrent: the broken order is in the head of its run', async ({ page }) => {
  await beside(page, `s=${POISON}&t=9900&c=concurrent`, 9_900);
  await expect(run(page, 1).locator('.chip.broken')).toHaveCount(0);
  await run(page, 2).locator('.chip.broken').click();
  await until(page, (now) => now.time < 9_900);
  await expect(page.locator('.pair-run')).toHaveCount(2);
});

test('a link compares with 5.5', async ({ page }) => {
  await page.goto(`./#s=${POISON}&t=3000&c=model-5.5`);
  await expect(page.locator('.pair-head h2')).toHaveText(['RocketMQ 5.3', 'RocketMQ 5.5']);
});

test('4.9 beside 5.3', { tag: '@slow' }, async ({ page }) => {
  await beside(page, `s=${POISON}&t=3000&c=model-4.9`, 3_000);
  await expect(page.locator('.pair-head h2')).toHaveText(['RocketMQ 5.3', 'RocketMQ 4.9']);
});

test('a text that was changed is compared with the one before', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./#s=${POISON}&t=3000`);
  await until(page, (now) => now.scenario === POISON && now.time === 3_000);
  await page.getByRole('tab', { name: 'Scenario' }).click();
  const field = page.getByRole('textbox', { name: 'Scenario source' });
  await field.fill((await field.inputValue()).replace('handles in 600ms', 'handles in 600ms, suspend 5s'));
  await expect(page.getByTestId('run')).toBeEnabled();
  await page.keyboard.press('Control+Enter');
  await until(page, (now) => now.scenario === '');
  await compareWith(page, 'before');
  await expect(page.locator('.pair-run')).toHaveCount(2);
  // The one before is the first: there A2 comes again after one second.
  const parting = page.locator('.pair-parting dd');
  await expect(parting.nth(0)).toContainText('c1 starts processing A2 from q1');
  await expect(parting.nth(1)).toContainText('4.0 s later');
  await expect(page.locator('.pair-run[data-run="1"] .pair-head h2')).toHaveText(/\(previous version\)$/);
  await expect(page.locator('.pair-run[data-run="2"] .pair-head h2')).toHaveText(/\(your version\)$/);
  // Closed, the newer one stays, and nothing of it is lost.
  await page.getByRole('button', { name: 'Close comparison' }).click();
  await expect(page.locator('.pair-run')).toHaveCount(0);
  await page.getByRole('tab', { name: 'Scenario' }).click();
  await expect(field).toHaveValue(/suspend 5s/);
});

test('the lesson goes on in a comparison: its captions stand below both runs, and Next moves both', { tag: '@slow' }, async ({ page }) => {
  await beside(page, `s=${PAYS}&t=3000&c=${PAYS}-repaired`, 3_000);
  const caption = page.locator('.caption');
  await expect(caption).toHaveCount(1);
  await expect(caption).toContainText('Two message groups share one queue');
  await page.getByTestId('next').click();
  // No question stops two runs.
  await until(page, (now) => now.time === 3_500 && !now.playing);
  await expect(caption).toContainText('The entire queue is blocked');
  await expect(caption).toBeInViewport({ ratio: 1 });
});

test('the list of what differs is cut off between two rows', { tag: '@slow' }, async ({ page }) => {
  for (const size of [{ width: 1440, height: 900 }, { width: 1200, height: 760 }]) {
    await page.setViewportSize(size);
    await beside(page, `s=${POISON}&t=15000&c=concurrent`, 15_000);
    const details = page.getByTestId('pair-details');
    if ((await details.getAttribute('aria-expanded')) === 'false') await details.click();
    await expect(page.locator('.pair-table tbody tr').first()).toBeVisible();
    const cut = () =>
      page.locator('.pair-table').evaluate((list) => {
        const edge = list.getBoundingClientRect().bottom;
        const rows = [...list.querySelectorAll('tbody tr')].map((row) => row.getBoundingClientRect());
        return rows.filter(({ top, bottom }) => top < edge - 1 && bottom > edge + 1).length;
      });
    await expect.poll(cut).toBe(0);
    const more = await page.locator('.pair-table').evaluate((list) => list.scrollHeight > list.clientHeight);
    expect(more, 'there are more rows than fit').toBe(true);
  }
});

test('a link opens the comparison, and a shared link is that link', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await beside(page, `s=${PAYS}&t=4500&c=${PAYS}-repaired`, 4_500);
  await share(page);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain(`#s=${PAYS}&t=4500&c=${PAYS}-repaired`);
  // A text beside a text.
  const text = 'topic orders FIFO 1 queue\ngroup billing reads orders orderly\nproducer p1\nconsumer c1 in billing\nat 1s p1 sends A1\n';
  const other = text.replace('at 1s', 'at 2s');
  await page.goto(`./#x=${encodeURIComponent(text)}&t=1000&y=${encodeURIComponent(other)}`);
  await expect(page.locator('.pair-parting dd').nth(1)).toContainText('1.0 s later');
});

test('a damaged comparison is told of, and the first run is shown alone', { tag: '@slow' }, async ({ page }) => {
  for (const part of ['c=nothing', 'c=', 'y=%E0%A4%A']) {
    await page.goto('./#s=01-1-orders-on-four-queues&t=0');
    await until(page, (now) => now.scenario === '01-1-orders-on-four-queues');
    await page.goto(`./#s=${POISON}&t=3000&${part}`);
    await until(page, (now) => now.scenario === POISON && now.time === 3_000);
    await expect(page.locator('.notice'), part).toContainText('truncated or modified');
    await expect(page.locator('.pair-run')).toHaveCount(0);
  }
  // A change that changes nothing.
  await page.goto(`./#s=${POISON}&t=2000&c=orderly`);
  await expect(page.locator('.notice')).toContainText('has no effect on the scenario');
  // A text that cannot be played with the first one.
  await openText(page, 'topic orders 1 queue\n', 0);
  await page.goto(`./#x=${encodeURIComponent('topic orders 1 queue\n')}&t=0&y=nonsense`);
  await expect(page.locator('.notice')).toContainText('Cannot compare');
});

test.describe('on a telephone', () => {
  test.use({ viewport: { width: 360, height: 780 } });

  test('the sheet makes way for a comparison, however far it was raised', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`./#s=${PAYS}&t=12000`);
    await until(page, (now) => now.scenario === PAYS && now.time === 12_000);
    const handle = page.locator('.sheet-handle');
    for (let stop = 0; stop < 2; stop += 1) await handle.press('Enter');
    await expect(page.locator('.workbench.panel-full')).toHaveCount(1);
    await page.keyboard.press('c');
    await page.locator('[data-against="lesson"]').click();
    await expect(run(page, 1)).toBeVisible();
    await expect(page.locator('.workbench.panel-full, .workbench.panel-open')).toHaveCount(0);
    await page.getByTestId('to-divergence').scrollIntoViewIfNeeded();
    const covered = () =>
      page.getByTestId('to-divergence').evaluate((button) => {
        const { left, top, width, height } = button.getBoundingClientRect();
        return document.elementFromPoint(left + width / 2, top + height / 2) !== button;
      });
    await expect.poll(covered).toBe(false);
  });

  test('one run at a time, by a switch', { tag: '@slow' }, async ({ page }) => {
    await beside(page, `s=${POISON}&t=9900&c=blocking-message-group`, 9_900);
    await expect(run(page, 1)).toBeVisible();
    await expect(run(page, 2)).toBeHidden();
    await page.locator('.pair-switch button').nth(1).click();
    await expect(run(page, 2)).toBeVisible();
    await expect(run(page, 1)).toBeHidden();
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
  });
});

for (const { size, viewport, colorScheme, locale } of displayVariants({ wide: { width: 1440, height: 900 }, narrow: { width: 390, height: 844 } })) {
  test.describe(`${size} ${colorScheme} ${locale}`, () => {
    test.use({ viewport, colorScheme, locale });
    test('axe finds nothing', { tag: '@slow' }, async ({ page }) => {
      await beside(page, `s=${POISON}&t=9900&c=concurrent`, 9_900);
      const { violations } = await new AxeBuilder({ page }).analyze();
      expect(violations.map((v) => `${v.id}: ${v.nodes.map((n) => n.target).join(' ')}`)).toEqual([]);
    });
  });
}

test('a telephone on its side shows the stage, and what is told below it', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await beside(page, `s=${PAYS}&t=4500&c=${PAYS}-repaired`, 4_500);
  const { height } = await run(page, 1).locator('.diagram-scroll').boundingBox();
  expect(height).toBeGreaterThan(110);
  await expect(slot(page, 1, 'B1')).toBeInViewport();
  await page.getByTestId('to-divergence').click();
  await until(page, (now) => now.time === 3_100);
});

test('of 64 queues those in which the runs part are marked and brought into view', { tag: '@slow' }, async ({ page }) => {
  // The hash of `order-1050` is 708181017, and that is 25 modulo 64: below what is seen at first.
  const text = `topic orders FIFO 64 queues
group billing reads orders orderly, handles in 300ms
series B message-group order-1050
producer p1 selects by hash
consumer c1 in billing
at 3s B1 fails twice
at 3s p1 sends B1 B2
run until 12s
`;
  await beside(page, `x=${encodeURIComponent(text)}&t=5000&c=concurrent`, 5_000);
  for (const number of [1, 2]) {
    const marked = run(page, number).locator('.marks .is-different[data-of^="q"]');
    await expect(marked).toHaveCount(1);
    const queue = await marked.getAttribute('data-of');
    await expect(run(page, number).locator(`${QUEUE}[data-subject="${queue}"]`)).toBeInViewport();
  }
  await page.keyboard.press('5');
  await expect(page.locator('.lag-cell.is-different')).toHaveAttribute('data-subject', 'q4.0.25');
});

test('two stages that do not fit are scrolled together', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const fewer = MANY_QUEUES.replace('64 queues', '32 queues');
  await beside(page, `x=${encodeURIComponent(MANY_QUEUES)}&t=2000&y=${encodeURIComponent(fewer)}`, 2_000);
  // The figures of the whole run resize the stages when they arrive, which scrolls them.
  await expect(page.getByTestId('whole-run').locator('dl')).toBeAttached();
  await frames(page, 2);
  const tops = () => page.locator('.diagram-scroll').evaluateAll((hosts) => hosts.map((host) => host.scrollTop));
  await expect.poll(async () => new Set(await tops()).size).toBe(1);
  for (const [run, top] of [[0, 0], [1, 60], [0, 25]]) {
    await page.locator('.diagram-scroll').nth(run).evaluate((host, to) => { host.scrollTop = to; }, top);
    await expect.poll(tops).toEqual([top, top]);
  }
  // Where the shorter one ends, the other one goes on.
  const end = await page.locator('.diagram-scroll').first().evaluate((host) => {
    host.scrollTop = host.scrollHeight;
    return host.scrollTop;
  });
  await expect.poll(async () => (await tops())[1]).toBeGreaterThan(25);
  await frames(page, 2);
  const [longer, shorter] = await tops();
  expect(longer).toBe(end);
  expect(shorter).toBeLessThan(end);
});
