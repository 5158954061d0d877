// The loading screen, failed downloads and the Content Security Policy. These tests expect errors
// on the console, so they do not use the fixture of page.mjs.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync } from 'node:zlib';

import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';

import { openLesson, state, until } from '../page.mjs';
import { downloadSite, serve } from '../site.mjs';

test.use({ serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });

const scene = (page) => page.locator('.opening-diagram:visible');
const started = (page) => until(page, (now) => now.event > 0);
const holdModule = (page) => page.route('**/*.wasm', () => {});

test('the HTML fits 40 KiB with Brotli', async ({ request }) => {
  expect(brotliCompressSync(await (await request.get('./')).body()).length).toBeLessThanOrEqual(40 * 1024);
});

test('the HTML alone shows the scene that the page then starts with', async ({ page, baseURL }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.route((url) => url.href !== baseURL, () => {});
  const font = new Promise((held) => page.route('**/*.woff2', held));
  await page.goto('./', { waitUntil: 'commit' });
  await expect(page.getByRole('heading')).toHaveText('How can an order ship before it is paid?');
  await expect(page.getByRole('progressbar', { name: 'Loading Lockstep…' })).toBeVisible();
  await expect(scene(page)).toContainText('Shipped before it was paid');
  await (await font).continue();
  await page.waitForFunction(() => [...document.fonts][0].status === 'loaded');
  const texts = await scene(page).locator('text').allTextContents();
  const lane = await scene(page).locator('.card').first().boundingBox();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

  await page.unrouteAll();
  await page.reload();
  await started(page);
  await expect(page.locator('.loading')).toHaveCount(0);
  await expect(page.locator('.stage-canvas > svg text')).toHaveText(texts);
  const live = await page.locator('.stage-canvas .card').first().boundingBox();
  for (const side of ['x', 'y', 'width']) expect(Math.abs(live[side] - lane[side]), side).toBeLessThan(8);
});

test('the scene follows the stored language and theme, and the width of the window', async ({ page }) => {
  await page.addInitScript(() => Object.assign(localStorage, { 'lockstep.locale': 'zh-CN', 'lockstep.theme': 'dark' }));
  await holdModule(page);
  await page.goto('./', { waitUntil: 'commit' });
  await expect(page.getByRole('heading')).toContainText('还没支付就发货');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  for (const [width, layout] of [[1440, /is-wide/], [768, /is-narrow/], [360, /is-phone/]]) {
    await page.setViewportSize({ width, height: 800 });
    await expect(scene(page)).toHaveClass(layout);
    await expect(scene(page)).toContainText('处理结果');
  }
});

const OTHER_VISITS = [
  ['a link', './#s=07-1-unpaid-order-30m', {}],
  ['an embedded player', './?embed', {}],
  ['a later visit', './', { 'lockstep.welcomed': 'yes' }],
];

for (const [visit, address, storage] of OTHER_VISITS) {
  test(`${visit} shows progress without the opening scene`, async ({ page }) => {
    await page.addInitScript((storage) => Object.assign(localStorage, storage), storage);
    await holdModule(page);
    await page.goto(address, { waitUntil: 'commit' });
    await expect(page.getByRole('progressbar')).toBeVisible();
    await expect(page.locator('.opening:visible')).toHaveCount(0);
  });
}

test('progress follows the download, and a connection that breaks is reported', async ({ page, baseURL }) => {
  let stalled;
  const server = await serve(await downloadSite(baseURL), (response, content, path) => {
    if (!path.endsWith('.wasm')) return response.end(content);
    stalled = response;
    return response.write(content.subarray(0, content.length / 2));
  });
  try {
    await page.goto(server.url, { waitUntil: 'commit' });
    await expect.poll(() => page.getByRole('progressbar').evaluate((bar) => bar.value)).toBeCloseTo(0.5);
    stalled.destroy();
    await expect(page.getByRole('alert')).toContainText('could not be downloaded');
  } finally {
    server.close();
  }
});

const FAILURES = [
  ['the module is missing', '**/*.wasm', (route) => route.fulfill({ status: 404 })],
  ['the server answers with a fallback page', '**/*.wasm', (route) => route.fulfill({ contentType: 'text/html', body: '<p>Sign in' })],
  ['the script cannot be downloaded', '**/lockstep-page-*.js', (route) => route.abort()],
];

for (const [failure, url, handler] of FAILURES) {
  test(`Retry starts the page after ${failure}`, async ({ page }) => {
    await page.route(url, handler);
    await page.goto('./#s=05-1-poison-message&t=3000');
    await expect(page.getByRole('alert').getByText('could not be downloaded')).toBeVisible();
    await expect(page.getByRole('progressbar')).toHaveCount(0);
    await page.unrouteAll();
    await page.getByRole('button', { name: 'Retry' }).click();
    await expect(page.locator('body')).toHaveAttribute('data-time', '3000');
  });
}

const TEXTS = [
  { locale: 'en-US', download: 'could not be downloaded', browser: 'Enable WebAssembly', retry: 'Retry' },
  { locale: 'zh-TW', download: '下载失败', browser: '请启用 WebAssembly', retry: '重试' },
];

for (const { locale, download, browser, retry } of TEXTS) {
  test.describe(locale, () => {
    test.use({ locale });

    test('missing WebAssembly is reported', async ({ page }) => {
      await page.addInitScript(() => delete window.WebAssembly);
      await page.goto('./');
      await expect(page.getByRole('alert').locator('p > :visible')).toContainText(browser);
      await expect(page.getByRole('button', { name: retry, exact: true })).toBeVisible();
    });

    test('a lesson that cannot be downloaded is not reported as missing', async ({ page }) => {
      await openLesson(page, '05-1-poison-message', 1000);
      await page.route('**/lessons/*', (route) => route.abort());
      await page.evaluate(() => (location.hash = 's=07-1-unpaid-order-30m'));
      await expect(page.locator('.notice')).toContainText(download);
      expect((await state(page)).scenario).toBe('05-1-poison-message');
    });
  });
}

test('index.html opened from disk points to the single file', async ({ page, request }, testInfo) => {
  const file = testInfo.outputPath('index.html');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, await (await request.get('./')).body());
  await page.goto(pathToFileURL(file).href);
  await expect(page.getByRole('alert').locator('p > :visible')).toContainText('open lockstep-offline.html');
});

test('the Content Security Policy blocks scripts that are not part of the build', async ({ page }) => {
  await page.goto('./');
  await started(page);
  const blocked = await page.evaluate(() => new Promise((resolve) => {
    document.addEventListener('securitypolicyviolation', (event) => resolve(event.effectiveDirective));
    window.ran = resolve;
    document.body.append(Object.assign(document.createElement('script'), { textContent: 'ran("nothing")' }));
  }));
  expect(blocked).toBe('script-src-elem');
});
