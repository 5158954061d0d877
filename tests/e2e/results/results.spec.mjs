// The Results view, its report, Fix it and the summary of a comparison.
import AxeBuilder from '@axe-core/playwright';
import { chosenGroup } from '../diagram.mjs';
import { fromMenu, share } from '../header.mjs';
import { expect, openLesson, openText, state, test, until } from '../page.mjs';
import { mainFigure, openDetails, resultsComplete as complete } from '../results.mjs';
import { displayVariants } from '../sampling.mjs';
import { download, MARKUP } from '../teaching.mjs';
import { fromTools } from '../workbench.mjs';

const POISON = '05-1-poison-message';

/** A2 fails for longer than its retry limit allows. */
const LOW_LIMIT = `topic orders FIFO 1 queue
group billing reads orders orderly, max-reconsume-times 2
producer p1
consumer c1 in billing
at 2s A2 fails 5 times
at 3s p1 sends A1 A2 A3
run until 1m
`;

/** A2 succeeds on its third attempt in search, but is a dead letter in audit. */
const TWO_GROUPS = `topic orders FIFO 1 queue
group search reads orders orderly, handles in 100ms
group audit reads orders orderly, handles in 100ms, max-reconsume-times 1
producer p1
consumer c1 in search
consumer c2 in audit
at 1s A2 fails twice
at 3s p1 sends A1 A2 A3
run until 20s
`;

/** A call takes two thirds of the invisible time. */
const SLOW_CALLS = `model 5.5
topic orders FIFO 1 queue
group notify reads orders fifo, handles in 10s
producer p1
consumer c1 in notify simple in a loop, max-message-num 1
at 3s p1 sends A1 A2 A3
run until 1m
`;

/** Warehouse overtakes Checkout in two of three orders. */
const HANDOVER = `topic orders FIFO 1 queue
group ledger reads orders orderly, handles in 100ms
group notify reads orders orderly, handles in 300ms
producer p1
producer p2
consumer c1 in ledger
consumer c2 in notify
label p1: Checkout
label p2: Warehouse
label A: Order 1064
label B: Order 1173
event A1 B1 C1: created
event A2 B2 C2: paid
event A3 B3 C3: shipped
at 3s p1 sends A1 B1 C1 C2
at 5s p1 sends A2, travel 1s
at 5.5s p2 sends A3 C3
at 8s p1 sends B2, travel 1s
at 8.5s p2 sends B3
run until 20s
`;

const results = (page) => page.getByTestId('results');
const headline = (page) => results(page).getByRole('heading', { level: 1 });
const tokensOf = (page, run) => page.getByTestId('picture').getByRole('row', { name: run }).getByRole('img');
const namesOf = (tokens) => tokens.evaluateAll((all) => all.map((token) => token.ariaLabel));
const viewButton = (page, name) => page.getByRole('group', { name: 'View', exact: true }).getByRole('button', { name });
const figure = (page, label) => page.getByTestId('figures').getByRole('row', { name: label }).getByRole('cell');
const divergenceMs = async (page) => {
  const [, minutes, seconds] = /(\d\d):([\d.]+)$/.exec(await page.locator('#pair-parting').textContent());
  return Math.round((minutes * 60 + Number(seconds)) * 1000);
};

async function showResults(page) {
  await viewButton(page, 'Results').click();
  await complete(page);
}

async function compareWith(page, name) {
  await viewButton(page, 'Workbench').click();
  await fromTools(page, 'Compare');
  await page.locator(`[data-against="${name}"]`).click();
}

test('harm has one headline, its messages before and after, and one recommendation on the first screen', { tag: '@journey' }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(`./#x=${encodeURIComponent(HANDOVER)}&t=0&view=results`);
  await complete(page);
  await expect(headline(page)).toHaveText('In 2 of 3 orders, “shipped” overtook “paid”.');
  await expect(page.getByTestId('answer')).toContainText('in ledger and notify');
  await expect(page.getByTestId('picture').getByRole('columnheader')).toHaveText(['A Order 1064', 'B Order 1173']);
  await expect(tokensOf(page, 'Before')).toHaveText(['A1created', 'A3shipped', 'A2paid', 'B1created', 'B3shipped', 'B2paid']);
  await expect(tokensOf(page, 'After')).toHaveText(['A1created', 'A2paid', 'A3shipped', 'B1created', 'B2paid', 'B3shipped']);
  await expect(mainFigure(page, 'Out of order')).toHaveText('2 → 0');
  await expect(page.getByTestId('results-fix')).toHaveCount(1);
  await expect(page.getByTestId('lag')).toBeInViewport({ ratio: 1 });
  await expect(page.getByTestId('finding')).toHaveCount(0);

  await page.setViewportSize({ width: 390, height: 780 });
  const token = tokensOf(page, 'Before').first();
  await expect.poll(() => token.boundingBox()).toMatchObject({ width: 44, height: 32 });
  expect(await results(page).evaluate((view) => view.scrollWidth - view.clientWidth)).toBe(0);
});

test('a clean run draws its nearest limit, and each limit can be played', async ({ page }) => {
  await openText(page, SLOW_CALLS, 0);
  await showResults(page);
  await expect(headline(page)).toHaveText('Order is guaranteed while a call takes less than 15 s. Your slowest takes 10 s.');
  await expect(page.getByTestId('gauge')).toContainText(/10 s\s*invisible time\s*15 s/);
  expect((await namesOf(tokensOf(page, /^A .* call/))).filter((name) => name.endsWith('again'))).not.toEqual([]);

  await page.locator('[data-limit=failures]').getByRole('button', { name: 'Play' }).click();
  await until(page, (now) => now.playing);
  await showResults(page);
  await expect(headline(page)).toContainText('became a dead letter');
});

test('the results cover the whole run, and an example or its evidence leads to the diagram', { tag: '@journey' }, async ({ page }) => {
  const downloads = [];
  page.context().on('request', (request) => request.url().endsWith('.wasm') && downloads.push(request.url()));
  await openLesson(page, POISON, 1000);
  const ofPage = [...downloads];
  await showResults(page);
  expect(downloads).toEqual(ofPage);
  await expect(page.locator('.stage')).toBeHidden();
  await expect(headline(page)).toContainText('keeps failing');
  await openDetails(page);
  await expect(page.getByTestId('plan')).toContainText(/For now[^]*setMaxReconsumeTimes\(2\)/);
  const finding = page.getByTestId('finding').first();
  await expect(finding).toContainText('A2');

  await finding.getByRole('button', { name: 'Show this moment' }).click();
  await until(page, (now) => now.time > 3000 && !now.playing);
  await expect(page.locator('#stage')).toBeFocused();
  await expect(results(page)).toHaveCount(0);

  // The results are kept, so no worker starts again.
  const workers = [];
  page.on('worker', (worker) => workers.push(worker));
  await showResults(page);
  expect(workers).toEqual([]);
  await finding.getByText('Evidence').click();
  const fact = finding.locator('.finding-evidence button').last();
  const seconds = Number((await fact.textContent()).split(':')[1]);
  await fact.click();
  await until(page, (now) => now.time === Math.round(seconds * 1000));
});

test('the code of a change can be copied, and a shared link opens the results', { tag: '@slow' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await openLesson(page, POISON, 1000);
  await showResults(page);
  await openDetails(page);
  const code = page.locator('.finding-code').first();
  await code.getByRole('button', { name: 'Copy' }).click();
  await expect.poll(clipboard).toBe(await code.locator('pre').textContent());
  expect(await clipboard()).toContain('setMaxReconsumeTimes');

  await share(page);
  await expect.poll(clipboard).toContain('view=results');
  const reader = await context.newPage();
  await reader.goto(await clipboard());
  await complete(reader);
});

test('each consumer group has its own figures, and one with a problem is shown first', async ({ page }) => {
  await openText(page, TWO_GROUPS, 0);
  await showResults(page);
  await openDetails(page);
  const groups = results(page).getByRole('region', { name: 'Figures' }).getByRole('combobox', { name: 'Consumer group' });
  await expect(groups).toHaveValue('audit');
  await expect(figure(page, 'Dead letters').first()).toHaveText('1');
  await groups.selectOption('search');
  await expect(groups.getByRole('option')).toHaveText(['search', 'audit (has problems)']);
  await expect(mainFigure(page, 'Dead letters')).toHaveText('0');
  await expect(figure(page, 'Dead letters').first()).toHaveText('0');
  await expect(figure(page, 'Processed').first()).toHaveText('3');
  // The diagram starts with search, but the example is in audit.
  await page.getByRole('button', { name: 'Show this moment' }).click();
  await expect(chosenGroup(page)).toContainText('audit');
});

test('Setup opens beside the results, which follow its changes', { tag: '@slow' }, async ({ page }) => {
  await openText(page, TWO_GROUPS, 0);
  await showResults(page);
  await fromMenu(page, 'Setup');
  await page.getByRole('button', { name: 'Source', exact: true }).click();
  await page.getByTestId('editor').fill(TWO_GROUPS.replace('fails twice', 'fails once'));
  await page.getByTestId('run').click();
  await expect(headline(page)).toHaveText('Order is guaranteed unless a message fails 2 times.');
  await expect(page.getByTestId('answer')).toHaveText('Every message was processed once and in order in search and audit.');
  expect((await state(page)).playing).toBe(false);
});

test('the keys that would move the clock scroll the results', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 500 });
  await openLesson(page, POISON, 1000);
  await showResults(page);
  await expect(results(page)).toBeFocused();
  await page.keyboard.press('End');
  await expect.poll(() => results(page).evaluate((view) => view.scrollTop)).toBeGreaterThan(0);
  expect((await state(page)).time).toBe(1000);
});

test('the report is Markdown with the figures and the findings, in which names stay text', async ({ page }) => {
  await openText(page, `title ${MARKUP}\n${TWO_GROUPS.replaceAll('audit', '"<img src=x>|"')}`, 0);
  await showResults(page);
  await openDetails(page);
  await expect(results(page).locator('img')).toHaveCount(0);
  const file = await download(page, 'Export report');
  const report = String(file.bytes);
  expect(file.name).toMatch(/^[a-z-]+-report\.md$/);
  expect(report).toContain('**Order was preserved and nothing was lost, but 1 message became a dead letter.**');
  expect(report).toMatch(/^### \\<img src=x\\>\\\|\n[^#]*^\| Dead letters \| 1 \|/m);
  expect(report).toMatch(/^## Findings\n\n### 1\. /m);
  expect(report.replace(/```[^]*?```|`.*?`/g, '')).not.toMatch(/(?<!\\)</);
});

test('Fix it leads from a finding to its remedies, and Results has the run with the fix', async ({ page }) => {
  await openText(page, LOW_LIMIT, 1000);
  await showResults(page);
  await expect(mainFigure(page, 'Dead letters')).toHaveText('1 → 0');
  await expect(page.getByTestId('advice')).toContainText('Raise the retry limit');
  await expect(page.getByTestId('lag')).toHaveAccessibleName(/Before: peak \d+; After: peak \d+/);

  await page.getByTestId('results-fix').click();
  await expect(page.locator('.fix')).toContainText('Raise the retry limit');
  expect((await state(page)).time).toBe(1000);
  await page.getByRole('button', { name: 'Try it', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Undo the fix' })).toBeVisible();

  await showResults(page);
  await expect(headline(page)).toContainText('waited 5 s');
});

test('the details of a comparison have the changed setting, and lead to all figures', async ({ page }) => {
  const raised = LOW_LIMIT.replace('max-reconsume-times 2', 'max-reconsume-times 6');
  await page.goto(`./#x=${encodeURIComponent(LOW_LIMIT)}&t=1000&y=${encodeURIComponent(raised)}`);
  await page.getByTestId('pair-details').click();
  const card = page.getByTestId('whole-run');
  await expect(card).toContainText(/Dead letters\s*1 → 0/);
  await expect(card).toContainText('max-reconsume-times');

  await card.getByRole('button', { name: 'All figures' }).click();
  await complete(page);
  await expect(page.locator('.results-verdicts dd').nth(1)).toContainText('nothing was lost, but a queue stalled for 5.0 s');
  await expect(figure(page, 'Dead letters')).toHaveText(['1', '0']);
});

test('a chosen comparison opens at its divergence, and a linked one at the time of the link', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, POISON, 9000);
  await compareWith(page, 'concurrent');
  const atMs = await divergenceMs(page);
  await until(page, (now) => now.time === atMs);
  await page.goto(`./#s=${POISON}&t=9000&c=blocking-message-group`);
  await expect(page.getByTestId('whole-run')).toContainText('blocking message-group');
  expect((await state(page)).time).toBe(9000);
});

test('a comparison opens on the consumer group in which the runs diverge', async ({ page }) => {
  await openText(page, TWO_GROUPS.replace('search reads orders orderly', 'search reads orders concurrent'), 0);
  await compareWith(page, 'concurrent');
  await expect(chosenGroup(page)).toHaveText([/audit/, /audit/]);
});

test('the sides of a comparison of releases are named by release, also after a reload', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, POISON, 1000);
  await compareWith(page, 'model-5.5');
  const names = ['RocketMQ 5.3', 'RocketMQ 5.5'];
  await expect(page.locator('.pair-head h2')).toHaveText(names);
  await page.reload();
  await expect(page.locator('.pair-head h2')).toHaveText(names);
  await showResults(page);
  await expect(page.getByTestId('figures').getByRole('columnheader')).toHaveText([/^Figures of /, ...names]);
});

const SIZES = { wide: { width: 1440, height: 900 }, narrow: { width: 360, height: 780 } };

for (const { size, viewport, colorScheme, locale } of displayVariants(SIZES)) {
  test.describe(`${size} ${colorScheme} ${locale}`, () => {
    test.use({ viewport, colorScheme, locale });

    for (const [name, link] of [['a run', `x=${encodeURIComponent(TWO_GROUPS)}`], ['a clean run', `x=${encodeURIComponent(SLOW_CALLS)}`], ['a lesson', `s=${POISON}`], ['a comparison', `s=${POISON}&c=concurrent`]]) {
      test(`the results of ${name} pass axe and fit the width`, { tag: '@slow' }, async ({ page }) => {
        await page.goto(`./#${link}&t=0&view=results`);
        await complete(page);
        if (name !== 'a comparison') await openDetails(page);
        for (const summary of await results(page).locator('details:not([hidden]) > summary').all()) await summary.click();
        const { violations } = await new AxeBuilder({ page }).analyze();
        expect(violations.map((one) => `${one.id}: ${one.nodes.map((node) => node.target).join(' ')}`)).toEqual([]);
        expect(await results(page).evaluate((view) => view.scrollWidth - view.clientWidth)).toBe(0);
      });
    }
  });
}

test('the plan has its code under Details, and failed sends are in the figures and the chart', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openText(page, `topic orders 4 queues
group billing reads orders concurrent, handles in 20ms..300ms
producer p1 selects by round-robin
consumer c1 in billing
at 3s p1 sends 200 messages over 2 groups, 20 a second
at 10s broker crashes
run until 10m
`, 60_000);
  await showResults(page);
  await expect(page.getByTestId('results-fix')).toBeInViewport();
  await openDetails(page);
  await expect(page.getByTestId('plan')).toContainText(/hash of the sharding key[^]*MessageListenerOrderly[^]*out of order \d+ → 0/);
  await expect(mainFigure(page, 'Failed to send')).toHaveText(/^[1-9]/);
  await expect(page.getByTestId('lag')).toContainText('10 min');
});

test('the workbench counts the failed sends', async ({ page }) => {
  await openText(page, `topic orders 1 queue
group billing reads orders orderly
producer p1
consumer c1 in billing
at 2s broker crashes
at 3s p1 sends A1 B1
run until 1m
`, 50_000);
  await expect(page.getByTestId('failed-sends')).toHaveText('2');
});
