// The page before its chunk has arrived, and without it. Some of these tests expect errors on the
// console, so they do not use the fixture of page.mjs.
import { brotliCompressSync } from 'node:zlib';

import { showView } from '../header.mjs';

import { expect, test } from '@playwright/test';

/** The most that a first visit may download before a message moves, in KiB with Brotli. */
const FIRST_DOWNLOAD_KIB = 1_000;

/** The same for any step of a lesson. */
const LESSON_DOWNLOAD_KIB = 1_300;

const CHUNK = /_(shared|lesson|chunk)\.wasm$/;
const MAIN_CHUNK = '**/*_chunk.wasm';
const LESSON = '05-1-poison-message';

test.skip(['Dev', 'Served'].includes(process.env.LOCKSTEP_PROFILE), 'Only the release build is split.');
test.use({ serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });

/** Holds back the chunk. Returns the function that lets it through. */
async function holdChunk(page, files = CHUNK) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}

const body = (page) => page.locator('body');

/** Returns a function that sums up the responses so far, in KiB with Brotli. */
function watchDownloads(page) {
  const responses = [];
  page.on('response', (response) => responses.push(response.body()));
  return async () => {
    const sizes = (await Promise.all(responses)).map((content) => brotliCompressSync(content).length);
    expect(sizes.length).toBeGreaterThanOrEqual(3);
    return sizes.reduce((sum, size) => sum + size) / 1024;
  };
}

test('the first message moves after a limited download', async ({ page }) => {
  const downloaded = watchDownloads(page);
  await holdChunk(page);
  await page.goto('./');
  await page.locator('.traveller').first().waitFor({ state: 'attached' });
  expect(await downloaded()).toBeLessThanOrEqual(FIRST_DOWNLOAD_KIB);
});

test('a step draws its open node and its time chart without the main chunk', async ({ page }) => {
  const downloaded = watchDownloads(page);
  await holdChunk(page, MAIN_CHUNK);
  await page.goto('./#s=01-3-offsets-and-lag&b=3');
  await expect(page.locator('.diagram')).toHaveAttribute('data-detail', 'inside');
  await page.locator('.chart-toggle').click();
  await expect(page.locator('.time-chart')).toBeVisible();
  expect(await downloaded()).toBeLessThanOrEqual(LESSON_DOWNLOAD_KIB);
});

test('a lesson plays up to its exercise without the chunk', async ({ page }) => {
  const release = await holdChunk(page);
  await page.goto(`./#s=${LESSON}&t=0`);
  await expect(body(page)).toHaveAttribute('data-scenario', LESSON);
  const caption = page.locator('.caption');
  await expect.poll(async () => {
    if (await caption.and(page.locator('.has-task')).isVisible()) return true;
    await page.keyboard.press('ArrowRight');
    return false;
  }, { intervals: [50], timeout: 40_000 }).toBe(true);
  await expect(page.getByTestId('chunk-loading')).toBeVisible();
  release();
  await expect(page.getByTestId('solve')).toBeVisible();
  await expect(page.getByTestId('chunk-loading')).toHaveCount(0);
});

const REQUESTS = [
  ['Open workbench', (page) => showView(page, 'Workbench'), '.workbench .timeline-region'],
  ['the help', (page) => page.keyboard.press('?'), 'dialog[open]'],
];

for (const [name, request, result] of REQUESTS) {
  test(`${name} waits for the chunk, and the lesson stays meanwhile`, { tag: '@slow' }, async ({ page }) => {
    const release = await holdChunk(page);
    await page.goto(`./#s=${LESSON}&t=3000`);
    await expect(body(page)).toHaveAttribute('data-time', '3000');
    await request(page);
    await expect(page.getByTestId('chunk-loading')).toBeVisible();
    await expect(page.locator('.diagram')).toBeVisible();
    release();
    await expect(page.locator(result)).toBeVisible();
    await expect(body(page)).toHaveAttribute('data-time', '3000');
  });
}

test('the course page works without the chunk, and the playground waits for it', { tag: '@slow' }, async ({ page }) => {
  const release = await holdChunk(page);
  await page.goto(`./#s=${LESSON}&t=3000`);
  await expect(body(page)).toHaveAttribute('data-time', '3000');
  await page.keyboard.press('/');
  await expect(page.getByRole('searchbox')).toBeFocused();
  await page.getByRole('button', { name: 'Playground', exact: true }).click();
  await expect(page.getByTestId('chunk-loading')).toBeVisible();
  await expect(page.locator('.course')).toBeVisible();
  release();
  await expect(page.getByTestId('sentence')).toBeVisible();
  await expect(body(page)).toHaveAttribute('data-scenario', '');
});

test('keys for a dialog that has not arrived are no shortcuts, and Escape cancels it', async ({ page }) => {
  await holdChunk(page);
  await page.goto(`./#s=${LESSON}&t=3000`);
  await expect(body(page)).toHaveAttribute('data-time', '3000');
  await page.keyboard.press('?');
  await expect(page.getByTestId('chunk-loading')).toBeVisible();
  await page.keyboard.press('p');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('chunk-loading')).toHaveCount(0);
  await expect(page.locator('.is-slide')).toHaveCount(0);
});

const LINKS = [
  ['a comparison', `./#s=${LESSON}&t=3000&c=${LESSON}-repaired`, '.workbench.is-pair'],
  ['a track', './#track=20-minutes', 'dialog[open]'],
];

for (const [name, address, result] of LINKS) {
  test(`a link to ${name} opens when the chunk arrives`, { tag: '@slow' }, async ({ page }) => {
    const release = await holdChunk(page);
    await page.goto(address);
    await expect(page.getByTestId('chunk-loading')).toBeVisible();
    release();
    await expect(page.locator(result)).toBeVisible();
  });
}

test('a key that is pressed before the workbench arrives takes effect', async ({ page }) => {
  const release = await holdChunk(page);
  await page.goto(`./#s=${LESSON}&t=3000&view=workbench`);
  await expect(page.getByTestId('chunk-loading')).toBeVisible();
  await page.keyboard.press('?');
  release();
  await expect(page.locator('dialog[open]')).toBeVisible();
});

test('without the chunk the focus view stands in for the workbench, until a reload succeeds', { tag: '@slow' }, async ({ page }) => {
  await page.route(CHUNK, (route) => route.abort());
  await page.goto(`./#s=${LESSON}&t=3000&view=workbench`);
  await expect(page.getByTestId('chunk-failed')).toContainText('could not be downloaded');
  await expect(page.locator('.diagram')).toBeVisible();
  await expect(body(page)).toHaveAttribute('data-time', '3000');
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Reload the page' }).click();
  await expect(page.locator('.workbench .timeline-region')).toBeVisible();
  await expect(body(page)).toHaveAttribute('data-time', '3000');
});
