// The Results view, its report, Fix it and the summary of a comparison.
import AxeBuilder from '@axe-core/playwright';
import { chosenGroup } from '../diagram.mjs';
import { fromMenu, share } from '../header.mjs';
import { expect, openLesson, openText, state, test, until } from '../page.mjs';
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

const results = (page) => page.getByTestId('results');
const complete = (page) => expect(results(page)).toHaveAttribute('data-complete', 'true', { timeout: 45_000 });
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

test('the results cover the whole run, and an example or its evidence leads to the diagram', { tag: '@journey' }, async ({ page }) => {
  const downloads = [];
  page.context().on('request', (request) => request.url().endsWith('.wasm') && downloads.push(request.url()));
  await openLesson(page, POISON, 1000);
  const ofPage = [...downloads];
  await showResults(page);
  expect(downloads).toEqual(ofPage);
  await expect(page.locator('.stage')).toBeHidden();
  await expect(results(page).getByRole('heading', { level: 1 })).toContainText('a queue stalled');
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

test('the code of a change can be copied, and a shared link opens the results', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await openLesson(page, POISON, 1000);
  await showResults(page);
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
  const groups = page.getByRole('group', { name: 'Consumer groups' });
  await expect(groups.getByRole('button', { pressed: true })).toHaveAccessibleName('audit has problems');
  await expect(figure(page, 'Dead letters').first()).toHaveText('1');
  await groups.getByRole('button', { name: 'search' }).click();
  await expect(figure(page, 'Dead letters').first()).toHaveText('0');
  await expect(figure(page, 'Processed').first()).toHaveText('3');
  // The diagram starts with search, but the example is in audit.
  await page.getByRole('button', { name: 'Show this moment' }).click();
  await expect(chosenGroup(page)).toContainText('audit');
});

test('Setup opens beside the results, which follow its changes', async ({ page }) => {
  await openText(page, TWO_GROUPS, 0);
  await showResults(page);
  await fromMenu(page, 'Setup');
  await page.getByRole('button', { name: 'Source', exact: true }).click();
  await page.getByTestId('editor').fill(TWO_GROUPS.replace('fails twice', 'fails once'));
  await page.getByTestId('run').click();
  await expect(results(page)).toContainText('No problems found.');
  await expect(results(page).getByRole('heading', { level: 1 })).toHaveText('No message was lost, duplicated or processed out of order.');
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
  await expect(results(page).locator('img')).toHaveCount(0);
  const file = await download(page, 'Export report');
  const report = String(file.bytes);
  expect(file.name).toMatch(/^[a-z-]+-report\.md$/);
  expect(report).toContain(`**${await results(page).getByRole('heading', { level: 1 }).textContent()}**`);
  expect(report).toMatch(/^### \\<img src=x\\>\\\|\n[^#]*^\| Dead letters \| 1 \|/m);
  expect(report).toMatch(/^## Findings\n\n### 1\. /m);
  expect(report.replace(/```[^]*?```|`.*?`/g, '')).not.toMatch(/(?<!\\)</);
});

test('Fix it leads from a finding to its remedies, and Results has the run with the fix', async ({ page }) => {
  await openText(page, LOW_LIMIT, 1000);
  await showResults(page);
  await expect(figure(page, 'Dead letters')).toHaveText(['1', '0']);
  await expect(page.getByTestId('lag')).toHaveAccessibleName(/Before: peak \d+; After: peak \d+/);

  await page.getByTestId('results-fix').first().click();
  // At this moment there is no dead letter to send again yet.
  await expect(page.locator('.fix')).toContainText('Repair the listener');
  expect((await state(page)).time).toBe(1000);
  await page.getByRole('button', { name: /other remed/ }).click();
  await page.getByRole('button', { name: 'Raise the retry limit' }).click();
  await page.getByRole('button', { name: 'Try it', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Undo the fix' })).toBeVisible();

  await showResults(page);
  await expect(results(page).getByRole('heading', { level: 1 })).toContainText('nothing was lost, but a queue stalled for 5.0 s');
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

test('a chosen comparison opens at its divergence, and a linked one at the time of the link', async ({ page }) => {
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

test('the sides of a comparison of releases are named by release, also after a reload', async ({ page }) => {
  await openLesson(page, POISON, 1000);
  await compareWith(page, 'model-5.5');
  const names = ['RocketMQ 5.3', 'RocketMQ 5.5'];
  await expect(page.locator('.pair-head h2')).toHaveText(names);
  await page.reload();
  await expect(page.locator('.pair-head h2')).toHaveText(names);
  await showResults(page);
  await expect(page.getByTestId('figures').getByRole('columnheader')).toHaveText(['Figures', ...names]);
});

const SIZES = { wide: { width: 1440, height: 900 }, narrow: { width: 360, height: 780 } };

for (const { size, viewport, colorScheme, locale } of displayVariants(SIZES)) {
  test.describe(`${size} ${colorScheme} ${locale}`, () => {
    test.use({ viewport, colorScheme, locale });

    for (const [name, link] of [['a run', `x=${encodeURIComponent(TWO_GROUPS)}`], ['a lesson', `s=${POISON}`], ['a comparison', `s=${POISON}&c=concurrent`]]) {
      test(`the results of ${name} pass axe and fit the width`, { tag: '@slow' }, async ({ page }) => {
        await page.goto(`./#${link}&t=0&view=results`);
        await complete(page);
        for (const summary of await results(page).locator('details:not([hidden]) > summary').all()) await summary.click();
        const { violations } = await new AxeBuilder({ page }).analyze();
        expect(violations.map((one) => `${one.id}: ${one.nodes.map((node) => node.target).join(' ')}`)).toEqual([]);
        expect(await results(page).evaluate((view) => view.scrollWidth - view.clientWidth)).toBe(0);
      });
    }
  });
}

test('the plan is under the verdict, and failed sends are in the figures and the chart', async ({ page }) => {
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
  const plan = page.getByTestId('plan');
  await expect(plan).toContainText(/hash of the sharding key[^]*MessageListenerOrderly[^]*out of order \d+ → 0/);
  await expect(plan.getByTestId('results-fix')).toBeInViewport();
  await expect(figure(page, 'Failed to send').first()).not.toHaveText('0');
  await expect(page.getByTestId('lag')).toContainText('10 m');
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
