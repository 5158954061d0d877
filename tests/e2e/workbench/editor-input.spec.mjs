// Scenario input in the editor: file encodings, foreign files, warnings and full-width punctuation.
// Also the "In practice" section of a lesson and keyword search.
import { caption, next } from '../focus-view.mjs';
import { expect, openLesson, test, until } from '../page.mjs';
import { openDialog, upload } from '../teaching.mjs';

test.use({ chosenScreen: 'workbench', viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

const POISON = '05-1-poison-message';
const NODES = 'topic t FIFO 1 queue\ngroup g reads t orderly\nproducer p\n';
const BODY = `${NODES}consumer c in g\nat 1s p sends A1\n`;
const TITLE = '顺序消息';
const TEXT = `title ${TITLE}\n${BODY}`;
/** `TITLE` in GBK, for which Node.js has no encoder. */
const TITLE_GBK = Buffer.from('cbb3d0f2cffbcfa2', 'hex');
const BROKER_CONF = `brokerClusterName = DefaultCluster
brokerName = broker-a
brokerId = 0
deleteWhen = 04
fileReservedTime = 48
brokerRole = ASYNC_MASTER
flushDiskType = ASYNC_FLUSH
`;

const editor = (page) => page.getByTestId('editor');
const openFile = (page, name, buffer) =>
  page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });

/** Runs the editor's source and jumps to the end of the run. */
async function runToEnd(page) {
  await page.getByTestId('run').click();
  await until(page, (now) => now.scenario === '');
  await page.locator('#stage').focus();
  await page.keyboard.press('End');
  await until(page, (now) => !now.playing && now.time >= 1_000);
}

/** Checks that the log reports each of the messages as stored. */
async function expectStored(page, labels) {
  await page.locator('#tab-log').click();
  await page.getByRole('searchbox', { name: 'Filter' }).fill('was stored');
  await expect(page.locator('.log-text')).toHaveText(labels.map((label) => new RegExp(`^${label} was stored in q0`)));
}

test.describe('the editor', () => {
  test.beforeEach(async ({ page }) => {
    await openLesson(page, POISON, 0);
    await page.locator('#tab-scenario').click();
    await expect(editor(page)).toHaveValue(/A2 throws always/);
  });

  const ENCODED = {
    GBK: Buffer.concat([Buffer.from('title '), TITLE_GBK, Buffer.from(`\n${BODY}`)]),
    'UTF-16LE': Buffer.from(`\ufeff${TEXT}`, 'utf16le'),
    'UTF-16BE': Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16(),
  };
  for (const [encoding, bytes] of Object.entries(ENCODED)) {
    test(`opens a ${encoding} file`, async ({ page }) => {
      await openFile(page, 'orders.scn', bytes);
      await expect(editor(page)).toHaveValue(TEXT);
      await expect(page.getByTestId('file-notice')).toHaveText(encoding === 'GBK' ? [/read as GBK, which gives 顺序消息/] : []);
      await page.getByTestId('run').click();
      await expect(page.locator('.scenario-title')).toHaveText(TITLE);
    });
  }

  const REJECTED = [
    ['broker.conf', Buffer.from(BROKER_CONF), 'This does not look like a Lockstep scenario'],
    ['diagram.png', Buffer.from('89504e470d0a1a0a0000000d49484452000000010000000108060000001f15c489', 'hex'), 'This is not a text file'],
  ];
  for (const [name, bytes, reason] of REJECTED) {
    test(`rejects ${name} with one message and keeps its source`, async ({ page }) => {
      const source = await editor(page).inputValue();
      const rejected = page.getByTestId('rejected-file');
      await openFile(page, name, bytes);
      await expect(rejected).toContainText([`${name} ${reason}`]);
      await expect(rejected).toHaveCount(1);
      await expect(editor(page)).toHaveValue(source);
      await expect(page.getByTestId('problem')).toHaveCount(0);

      await openFile(page, 'orders.scn', Buffer.from(TEXT));
      await expect(editor(page)).toHaveValue(TEXT);
      await expect(rejected).toHaveCount(0);
    });
  }

  test('reports pasted foreign text as one error', async ({ page }) => {
    await editor(page).fill(BROKER_CONF);
    const problem = page.getByTestId('problem');
    await expect(problem).toContainText('This does not look like a Lockstep scenario');
    // There is neither a suggested fix nor a next error.
    await expect(problem.getByRole('button')).toHaveText([/^Line 1, column \d+$/]);
    await expect(page.locator('.editor-gutter li.is-wrong')).toHaveCount(1);
    await expect(page.getByTestId('run')).toBeDisabled();
  });

  test('warns about an expectation that checks nothing, and still runs', async ({ page }) => {
    await editor(page).fill(`${NODES}at 1s p sends A1 A2\nexpect order kept\n`);
    await expect(page.getByTestId('warning')).toHaveText([/none of the messages it refers to was delivered.*line 5$/i]);
    await expect(page.getByTestId('problem')).toHaveCount(0);
    await runToEnd(page);
    await expectStored(page, ['A1', 'A2']);
  });

  test('warns about joined labels, and the fix separates them', async ({ page }) => {
    await editor(page).fill(BODY.replace('A1', 'A1 A2B1'));
    const warning = page.getByTestId('warning');
    await expect(warning).toHaveText([/^A2B1 is read as a single message/]);
    await expect(page.getByTestId('run')).toBeEnabled();
    await warning.getByRole('button', { name: 'A2 B1' }).click();
    await expect(editor(page)).toHaveValue(BODY.replace('A1', 'A1 A2 B1'));
    await expect(warning).toHaveCount(0);
    await runToEnd(page);
    await expectStored(page, ['A1', 'A2', 'B1']);
  });

  test('ends a line at a pasted soft line break', async ({ page }) => {
    await editor(page).fill(`${BODY}# first order\u2028expect A1 handled`);
    await expect(editor(page)).toHaveValue(`${BODY}# first order\nexpect A1 handled`);
  });

  test('runs a scenario with full-width punctuation', async ({ page }) => {
    await editor(page).fill(`${NODES}consumer c in g\nat\u30001s p sends A1．．A3，every 100ms ＃ 注释\n`);
    await runToEnd(page);
    await expect(page.getByTestId('problem')).toHaveCount(0);
    await expectStored(page, ['A1', 'A2', 'A3']);
  });
});

test('a track file in GBK opens with a notice', async ({ page }) => {
  await openLesson(page, POISON, 0);
  const dialog = await openDialog(page, 'Tracks');
  await upload(page, 'Open track file', 'team.track', Buffer.concat([Buffer.from('track 1\ntitle '), TITLE_GBK, Buffer.from('\nlesson 5.1\n')]));
  await expect(dialog.locator('.track-details h3')).toContainText(TITLE);
  await expect(dialog.getByTestId('file-notice')).toContainText('read as GBK');
});

test('a progress import shows a lesson given by number and names an unknown one', async ({ page }) => {
  await openLesson(page, POISON, 0);
  const dialog = await openDialog(page, 'My progress');
  await upload(page, 'Import progress', 'progress.txt', 'progress 1\nlesson 1.1 completed\nlesson 05-1-poison-mesage started\n');
  await expect(dialog.locator('tbody tr', { hasText: '1.1' })).toContainText('Completed');
  await expect(dialog.getByRole('status')).toContainText(/Imported the results of 1 lesson\..*“05-1-poison-mesage”/);
});

test('"In practice" and its code appear only at the end of a lesson', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, POISON, 5_000);
  const practice = page.getByRole('button', { name: 'In practice' });
  await page.locator('.option').first().click();
  await expect(page.getByTestId('feedback')).toBeVisible();
  await expect(practice).toBeHidden();

  await page.keyboard.press('End');
  await expect(next(page)).toHaveText('Try it');
  await next(page).click();
  await expect(caption(page)).toHaveAttribute('data-kind', 'exercise');
  await expect(practice).toBeHidden();

  await next(page).press('Enter');
  await practice.click();
  const advice = page.locator('.advice');
  await expect(advice).toContainText('An orderly listener retries forever by default.');
  await expect(advice.locator('pre')).toBeVisible();
  await expect(advice.locator('pre')).toContainText('consumer.setMaxReconsumeTimes(3);');
});

test('a search for "DLQ" lists the lessons about dead letters', async ({ page }) => {
  await openLesson(page, POISON, 0);
  await page.locator('.scenario-button').click();
  const picker = page.getByRole('dialog', { name: 'Scenarios' });
  const lesson = (id) => picker.locator(`[data-lesson="${id}"]`);
  await expect(lesson('01-1-orders-on-four-queues')).toBeVisible();
  await picker.getByRole('searchbox').fill('DLQ');
  await expect(lesson('01-1-orders-on-four-queues')).toHaveCount(0);
  await expect(lesson('05-2-max-reconsume')).toBeVisible();
  await expect(lesson('05-6-dead-letter-again')).toBeVisible();
});
