// Iframes and <lockstep-player> elements written for the released versions show the same run.
import { baseURL } from '../browser.mjs';
import { recorded } from './recordings.mjs';
import { playTwoSeconds } from '../embed-clock.mjs';
import { expect, test } from '../page.mjs';
import { serve } from '../serve.mjs';

test.use({ viewport: { width: 1200, height: 600 }, welcomed: false });

/** The diagram of each recorded view. The two screens share it. */
const DIAGRAMS = { focus: '.stage.diagram .scene', workbench: '.stage.diagram .scene' };

/** Opens a page on another origin that contains `html`, and passes its frame to `check`. */
async function inHost(page, html, check) {
  const server = await serve(() => `<!doctype html><html lang="en"><script src="${baseURL}player.js" defer></script>${html}`);
  try {
    await page.goto(server.url);
    await check(page.frameLocator('iframe'));
  } finally {
    server.close();
  }
}

for (const [index, { html, run, lang, theme, runs, title }] of recorded('b5a7f928/embeds').entries()) {
  test(`embed ${index + 1} keeps its run, language, theme and title`, ({ page }) =>
    inHost(page, html.replace('{site}', baseURL), async (frame) => {
      for (const [name, value] of Object.entries({ ...run, playing: false })) {
        await expect(frame.locator('body')).toHaveAttribute(`data-${name}`, String(value), { timeout: 40_000 });
      }
      await expect(frame.locator('body')).toHaveAttribute('data-run', /^\d+$/);
      await expect(frame.locator('html')).toHaveAttribute('lang', lang);
      if (theme) await expect(frame.locator('html')).toHaveAttribute('data-theme', theme);
      await expect(frame.locator('.pair-run')).toHaveCount(runs);
      expect(await page.locator('iframe').getAttribute('title')).toBe(title);
    }));
}

test.describe('options of commit c08e6805', () => {
  for (const { name, html, run, view, playedMs } of recorded('c08e6805/embeds')) {
    test(`${name} keeps its run, view and speed`, async ({ page }) => {
      await page.clock.install();
      await inHost(page, html.replace('{site}', baseURL), async (frame) => {
        for (const [key, value] of Object.entries(run)) await expect(frame.locator('body')).toHaveAttribute(`data-${key}`, String(value));
        await expect(frame.locator(DIAGRAMS[view]).first()).toBeVisible();
        const played = await playTwoSeconds(page, frame);
        expect(played).toBeGreaterThan(playedMs.min);
        expect(played).toBeLessThan(playedMs.max ?? Infinity);
      });
    });
  }
});

test('a player with autoplay starts by itself', ({ page }) =>
  inHost(page, '<lockstep-player lesson="05-1-poison-message" autoplay></lockstep-player>', (frame) =>
    expect(frame.locator('body')).toHaveAttribute('data-time', /^[1-9]/, { timeout: 40_000 })));

for (const [html, part] of [
  ['<lockstep-player lesson="core-07-consumer-crash" time="21000" inside="c1"></lockstep-player>', 'Inside c1'],
  [`<iframe src="${baseURL}?embed#s=core-07-consumer-crash&t=21000&inside=broker" width="900" height="500"></iframe>`, 'Commit log'],
]) {
  test(`an embed with an open node shows "${part}"`, ({ page }) =>
    inHost(page, html, (frame) => expect(frame.locator('.diagram-scroll')).toContainText(part)));
}
