// Eleven tasks of a backend engineer, each from a first visit and with visible controls only.
import { readFileSync } from 'node:fs';
import { AT_EDGE, PRODUCER, token } from '../diagram.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, state, test, until } from '../page.mjs';
import { mainFigure, resultsComplete } from '../results.mjs';

/** An action is one click or one field. */
const MAX_ACTIONS = 15;

test.use({ viewport: { width: 1440, height: 900 }, welcomed: false });
test.beforeEach(({ page }) => fixFrameTime(page, 40));

const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });
const card = (page) => page.locator('.diagram .details');
const field = (page, label) => page.getByTestId('setup').getByLabel(label, { exact: true });
/** The value in the run itself, before any change. */
const figure = (page, label) => mainFigure(page, label).locator('span').first();
const numberIn = async (cell) => Number((await cell.textContent()).replace(/\s/g, ''));
const queues = (page, text) => page.locator('.twin > ul > li').filter({ hasText: text });

/** Defines a test that opens the Setup form, and counts what `steps` does through `user`. */
function task(name, steps, details = {}) {
  test(name, details, async ({ page }) => {
    let actions = 0;
    const counted = (act) => (...parameters) => {
      actions += 1;
      return act(...parameters);
    };
    const press = counted((control, options) => control.click(options));
    const user = {
      press,
      fill: counted((control, text) => control.fill(text)),
      set: counted((label, text) => field(page, label).fill(text)),
      choose: counted((label, value) => field(page, label).selectOption(value)),
      pick: counted((control, label) => control.selectOption({ label })),
      more: (name) => press(page.getByRole('group', { name }).getByText('More', { exact: true })),
      traffic: () => press(page.getByRole('switch', { name: 'Continuous traffic' })),
      async apply() {
        const { run } = await state(page);
        await press(button(page, 'Apply and restart'));
        await until(page, (now) => now.run !== run);
      },
      async results() {
        await press(button(page.getByRole('group', { name: 'View', exact: true }), 'Results'));
        await resultsComplete(page, 120_000);
      },
      details: () => press(page.getByTestId('results-details')),
    };
    await page.goto('./#course');
    await press(button(page, 'Your system'));
    await steps(page, user);
    expect(actions).toBeLessThanOrEqual(MAX_ACTIONS);
  });
}

async function killOneOfThree(page, user) {
  await user.set('Queues', '8');
  await user.set('Consumers', '3');
  await user.apply();
  await user.traffic();
  await expect(queues(page, /lock held by c[123]/)).toHaveCount(8);
  await user.press(button(page.getByTestId('setup'), 'c1'));
  await user.press(button(card(page), 'Crash c1'));
}

task('1: one of three consumers is killed', async (page, user) => {
  await killOneOfThree(page, user);
  await user.results();
  await expect(page.getByTestId('answer')).toContainText('without releasing their queue locks');
});

task('2: a poison message becomes a dead letter after three retries', async (page, user) => {
  await user.set('Retry limit', '3');
  await user.set('Processing time', '1m');
  await user.apply();
  await expect(queues(page, /A3/)).toHaveCount(1, { timeout: 30_000 });
  await user.press(token(page, 'A2'));
  await user.pick(page.getByRole('combobox', { name: 'Result of the listener' }), 'Fail always');
  await user.results();
  await expect(figure(page, 'Dead letters')).toHaveText('1');
  await expect(figure(page, 'Processed')).toHaveText('2');
});

task('3: a message is delayed', async (page, user) => {
  await user.choose('Type', 'MIXED');
  await user.apply();
  await user.press(page.locator(PRODUCER), AT_EDGE);
  await user.press(card(page).getByText('More actions and settings'));
  await user.press(button(card(page), /^Send with a tag/));
  await user.fill(page.getByTestId('hands').getByLabel('Delay'), '1');
  await user.press(button(page, 'Send without a message group'));
  await user.press(page.getByRole('tab', { name: 'Log' }));
  await expect(page.locator('.log-list')).toContainText('delay level 1');
});

task('4: a consumer group is reset to a time', async (page, user) => {
  await user.more('Consumer group billing');
  await user.set('Reset offsets to time', '3.1s');
  await until(page, (now) => now.time > 4_500);
  await user.press(button(page, 'Reset now'));
  await user.results();
  await expect(figure(page, 'Duplicates')).toHaveText('2');
});

task('5: 5% of the listener calls fail', async (page, user) => {
  await user.set('Failure rate', '5');
  await user.set('Retry limit', '0');
  await user.apply();
  await user.traffic();
  await user.results();
  // Without retries, each failure is a dead letter: 60 of 1,200 messages, with a deviation of 7.5.
  expect(Math.abs((await numberIn(figure(page, 'Dead letters'))) - 60)).toBeLessThan(30);
});

task('6: one of two brokers goes down', async (page, user) => {
  await user.set('Brokers', '2');
  await user.apply();
  await user.traffic();
  await expect(queues(page, /lock held by c1/)).toHaveCount(4);
  await user.press(button(page, 'Crash broker-2'));
  await user.results();
  await user.details();
  await expect(page.getByTestId('finding').filter({ hasText: 'broker-2' }).first()).toBeVisible();
});

task('7: two consumers share a client ID, and then broadcast', async (page, user) => {
  await user.set('Consumers', '2');
  await user.choose('Listener', 'concurrent');
  await user.more('Consumer group billing');
  await user.set('Client ID of c1', 'host@app');
  await user.set('Client ID of c2', 'host@app');
  await user.apply();
  await user.traffic();
  await user.results();
  await user.details();
  await expect(page.getByTestId('finding').filter({ hasText: 'host@app' }).first()).toContainText(/client ID/i);
  await user.press(button(page, 'Menu'));
  await user.press(button(page.locator('.page-header'), 'Setup'));
  await user.choose('Message model', 'broadcasting');
  await user.apply();
  await expect(page.getByTestId('results').getByRole('option', { name: /c[12] in billing/ })).toHaveCount(2);
});

task('8: a SimpleConsumer on 5.3 is compared with 5.5', async (page, user) => {
  await user.choose('Client type', 'simple in a loop');
  await user.apply();
  await user.press(button(page, 'Tools'));
  await user.press(button(page, 'Compare with…'));
  await user.press(page.locator('[data-against="model-5.5"]'));
  await expect(page.locator('.pair-head h2')).toHaveText([/5\.3/, /5\.5/]);
});

task('9: a rolling restart under production traffic, and the consumers that it needs', async (page, user) => {
  await user.set('Queues', '16');
  await user.set('Consumers', '6');
  await user.set('Processing time', '20ms');
  await user.more('Consumer group billing');
  await user.choose('Rolling restart', 'graceful');
  await user.set('Brokers', '2');
  await user.set('Run until', '100s');
  await user.apply();
  await user.set('Messages/s', '500');
  await user.set('Message groups', '5000');
  await user.traffic();
  await user.results();
  await user.details();
  await expect(page.getByTestId('figures').getByRole('row', { name: 'Longest stall' }).getByRole('cell').first()).toHaveText(/^\d+\.\d s$/);
  expect(await numberIn(figure(page, 'Duplicates'))).toBeGreaterThan(0);
  expect(await numberIn(figure(page, 'Peak lag'))).toBeGreaterThan(50);
  const sizing = page.getByTestId('sizing');
  await user.press(button(sizing, 'Compare values'));
  await expect(sizing).toHaveAttribute('data-complete', 'true', { timeout: 120_000 });
  await expect(sizing.getByRole('rowheader')).toHaveText(['1', '3', '6', '12']);
  // One consumer has 20 threads, and a call takes 20 ms.
  await expect(sizing).toContainText('keeps up with every value');
  await expect(sizing).toContainText(/With consumers = 1, the consumers can process about 1\s000 messages a second.*threads/);
}, { tag: '@slow' });

task('10: the requests of a takeover are shown by name', async (page, user) => {
  await killOneOfThree(page, user);
  await user.press(page.getByRole('tab', { name: 'Log' }));
  await user.press(button(page, 'Requests'));
  for (const text of ['LOCK_BATCH_MQ', 'PULL_MESSAGE', 'NOTIFY_CONSUMER_IDS_CHANGED', 'crashes', 'refused']) {
    await expect(page.getByTestId('sequence')).toContainText(text);
  }
});

task('11: Java, YAML and mqadmin output are imported', async (page, user) => {
  const files = ['classic.java', 'stream.yml', 'progress.txt'].map((name) => readFileSync(new URL(`../../data/fuzz/import/${name}`, import.meta.url), 'utf8'));
  await user.press(button(page, 'Import your setup…'));
  await user.fill(page.getByRole('textbox', { name: 'Pasted text' }), files.join('\n'));
  await user.press(button(page, 'Run this scenario'));
  await expect(page.getByRole('group', { name: 'Consumer group accounting' }).getByLabel('Listener', { exact: true })).toHaveValue('orderly');
  await expect(page.getByRole('group', { name: 'Consumer group ledger' }).getByLabel('Consumers', { exact: true })).toHaveValue('3');
  await user.results();
  expect(await numberIn(figure(page, 'Processed'))).toBeGreaterThan(0);
  expect(decodeURIComponent(page.url())).not.toMatch(/hidden|10\.20\.30/);
});
