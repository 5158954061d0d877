// Links, the good ones and those that a chat program has cut off.
import { readFileSync } from 'node:fs';

import { textsOf } from './diagram.mjs';
import { share } from './header.mjs';
import { expect, open, state, test, until } from './page.mjs';

test.use({ chosenScreen: 'workbench' });

const TEXT = 'title Mine\ntopic t FIFO 1 queue\ngroup g reads t orderly\nproducer p\nconsumer c in g\nat 1s p sends A1\n';
const notice = (page) => page.getByRole('status').filter({ hasText: /link|lesson|file/ }).locator('.notice');

const follow = (page, hash) => page.evaluate((to) => { window.location.hash = to; }, hash);

test('a link opens a text at an instant, and back returns to the link before', { tag: '@journey' }, async ({ page }) => {
  await page.goto(`./#x=${encodeURIComponent(TEXT)}&t=1500`);
  await until(page, (now) => now.time === 1_500 && !now.playing);
  const there = await state(page);
  await expect(page.locator('.page-header')).toContainText('Mine');
  await follow(page, 's=05-2-max-reconsume&t=3000');
  await until(page, (now) => now.scenario === '05-2-max-reconsume' && now.time === 3_000);
  await page.goBack();
  await until(page, (now) => now.time === 1_500 && now.scenario === '');
  expect((await state(page)).hash).toBe(there.hash);
});

test('of two lessons that are asked for at once the last one opens, whichever text comes first', async ({ page }) => {
  await open(page);
  let letGo;
  const held = new Promise((done) => { letGo = done; });
  await page.route('**/lessons/05-2-max-reconsume.scn', async (route) => {
    await held;
    await route.continue();
  });
  const late = page.waitForResponse('**/lessons/05-2-max-reconsume.scn');
  await follow(page, 's=05-2-max-reconsume&t=3000');
  await follow(page, 's=04-1-kill-minus-nine&t=2000');
  await until(page, (now) => now.scenario === '04-1-kill-minus-nine' && now.time === 2_000);
  letGo();
  await (await late).finished();
  // Whatever the answer would do is done with the next frames.
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 100))));
  expect((await state(page)).scenario).toBe('04-1-kill-minus-nine');
});

test('a text with mistakes comes into the editor, and no lesson runs meanwhile', async ({ page }) => {
  await page.goto(`./#x=${encodeURIComponent(TEXT.replace('topic', 'topc'))}`);
  await expect(notice(page)).toContainText('has errors');
  expect((await state(page)).scenario).toBe('');
  await expect(page.getByTestId('editor')).toHaveValue(/topc t FIFO/);
  await expect(page.getByTestId('problem-place')).toHaveText('Line 2, column 1');
  await page.getByTestId('fix').click();
  await page.getByTestId('run').click();
  await until(page, (now) => now.scenario === '' && now.event > 0);
  await expect(notice(page)).toHaveCount(0);
});

for (const hash of ['#x=%E0%A4', '#x=', '#s=', '#s=../../etc/passwd']) {
  test(`a damaged link is told of: ${hash}`, { tag: '@slow' }, async ({ page }) => {
    await page.goto(`./${hash}`);
    await expect(notice(page)).toContainText('This link is invalid');
    await until(page, (now) => now.event > 0);
    await notice(page).getByRole('button').click();
    await expect(notice(page)).toHaveCount(0);
  });
}

test('a lesson that does not exist is told of', async ({ page }) => {
  await open(page);
  // A server that answers every address with the page itself: nothing is missing, and still.
  await page.route('**/lessons/99-9-nosuch.scn', (route) => route.fulfill({ body: '<!doctype html><title>x</title>' }));
  await follow(page, 's=99-9-nosuch');
  await expect(notice(page)).toContainText('Lesson 99-9-nosuch was not found');
  expect((await state(page)).scenario).toBe('05-1-poison-message');
});

test('a file that is too large is told of and not opened', async ({ page }) => {
  await open(page);
  await page.getByRole('tab', { name: 'Scenario' }).click();
  const file = page.locator('input[type=file]');
  await file.setInputFiles({ name: 'log.txt', mimeType: 'text/plain', buffer: Buffer.alloc(300_000, 'x\n') });
  await expect(notice(page)).toContainText('scenario files are limited to 250 kB');
  await expect(page.getByTestId('editor')).toHaveValue(/Poison message/);
});

const title = (page) => page.locator('.scenario-title');
const editor = (page) => page.getByTestId('editor');

test('a text that is being written is there after a reload, and by the way back', async ({ page }) => {
  await open(page);
  await page.getByRole('tab', { name: 'Scenario' }).click();
  const text = await editor(page).inputValue();
  await editor(page).fill(`${text}\n# half a thoug`);
  await page.reload();
  // It is open again, as it was.
  await expect(editor(page)).toHaveValue(/half a thoug$/);
  await until(page, (now) => now.scenario === '05-1-poison-message');
  await follow(page, 's=01-3-offsets-and-lag&t=0');
  await until(page, (now) => now.scenario === '01-3-offsets-and-lag');
  await page.getByRole('tab', { name: 'Scenario' }).click();
  await expect(editor(page)).not.toHaveValue(/half a thoug/);
  await page.goBack();
  await until(page, (now) => now.scenario === '05-1-poison-message');
  await expect(editor(page)).toHaveValue(/half a thoug$/);
  // What was given up is gone.
  await page.getByRole('button', { name: 'Reset' }).click();
  await page.reload();
  await page.getByRole('tab', { name: 'Scenario' }).click();
  await expect(editor(page)).toHaveValue(text);
});

test('a text with mistakes that came by a link keeps what was mended in it over a reload', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./#x=${encodeURIComponent(TEXT.replace('topic', 'topc'))}`);
  await expect(editor(page)).toHaveValue(/topc t FIFO/);
  await editor(page).fill(TEXT.replace('Mine', 'Mended').replace('producer', 'prodcer'));
  await page.reload();
  await expect(editor(page)).toHaveValue(/title Mended/);
});

test('a new scenario runs, and back leads to what was open before', { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#s=01-3-offsets-and-lag&t=0');
  await until(page, (now) => now.scenario === '01-3-offsets-and-lag');
  await page.locator('.scenario-button').click();
  await page.getByRole('button', { name: /^New scenario/ }).click();
  await until(page, (now) => now.scenario === '' && now.event > 0);
  await expect(title(page)).toHaveText('A new scenario');
  await page.getByTestId('show-source').click();
  await expect(editor(page)).toHaveValue(/p1 sends A1 A2 A3/);
  await expect(page.locator('.verdict.holds')).toHaveCount(1);
  await page.goBack();
  await until(page, (now) => now.scenario === '01-3-offsets-and-lag');
  // The editor has it as well.
  await page.getByRole('tab', { name: 'Scenario' }).click();
  await page.getByTestId('new').click();
  await expect(title(page)).toHaveText('A new scenario');
});

test('a link of two runs has what was done by hand in each of them', { tag: '@slow' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('./#s=05-1-poison-message&t=6050&c=concurrent');
  const second = page.locator('.pair-run[data-run="2"]');
  await expect(second).toBeVisible();
  // The summary takes its height from the diagrams when it appears.
  await expect(page.getByTestId('to-divergence')).toBeVisible();
  await textsOf(second, 'c0').first().click({ button: 'right', force: true });
  await page.getByRole('menuitem', { name: 'Crash c1 (kill -9)', exact: true }).click();
  await expect(page.getByTestId('done')).toContainText('c1 crashes');
  await share(page);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const text = decodeURIComponent(new URL(link).hash.split('&y=')[1] ?? '');
  expect(text).toContain('c1 crashes');
  // The page's own address shows the same.
  await page.reload();
  await expect(second).toBeVisible();
  expect(decodeURIComponent(page.url())).toContain('c1 crashes');
});

test.describe('while a link loads', () => {
  test.use({ chosenScreen: null });

  const LESSON = 'core-07-consumer-crash';
  const source = readFileSync(new URL(`../../www/lessons/${LESSON}.scn`, import.meta.url), 'utf8');
  const LESSON_FILES = '**/lessons/*';
  const CHUNK = '**/*_chunk.wasm';
  const LINKS = [
    ['a lesson', `s=${LESSON}&b=2`, LESSON_FILES],
    ['a lesson in the workbench', `s=${LESSON}&t=0&view=workbench`, LESSON_FILES],
    ['an edited lesson', `x=${encodeURIComponent(`${source}# Edited\n`)}&t=0`, LESSON_FILES],
    ['a slide', 'track=20-minutes&slide=4', LESSON_FILES],
    ['the playground', 'playground', CHUNK],
    ['a ready question', 'what-if=round-robin', CHUNK],
    ['a challenge', 'challenge=3', CHUNK],
  ];

  for (const [name, link, files] of LINKS) {
    test(`only a progress bar precedes ${name}`, async ({ page }) => {
      test.skip(files === CHUNK && process.env.LOCKSTEP_PROFILE === 'Dev', 'A development build is not split.');
      let release;
      const released = new Promise((resolve) => (release = resolve));
      await page.route(files, (route) => released.then(() => route.continue()));
      await Promise.all([page.waitForRequest(files), page.goto(`./#${link}`)]);
      // The chunk has the same progress bar.
      if (files !== CHUNK) await page.waitForFunction(() => document.getElementById('chunk-styles').textContent);

      await expect(page.getByTestId('chunk-loading')).toBeVisible();
      expect(await page.locator('#stage').count()).toBe(0);

      release();
      await expect(page.locator('#stage')).toBeVisible();
      await expect(page.getByTestId('chunk-loading')).toHaveCount(0);
    });
  }
});
