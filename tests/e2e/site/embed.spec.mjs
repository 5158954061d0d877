// Embed mode and <lockstep-player>. Host pages come from a second loopback port, and their HTML is
// that of docs/embedding.md.
import AxeBuilder from '@axe-core/playwright';
import { baseURL } from '../browser.mjs';
import { playTwoSeconds } from '../embed-clock.mjs';
import { share } from '../header.mjs';
import { expect, openText, state, test as base, until } from '../page.mjs';
import { serve } from '../serve.mjs';
import { snippets } from '../snippets.mjs';

const [IFRAME, PLAYERS] = snippets('embedding', 'html').map((html) => html.replaceAll('https://example.com/lockstep/', baseURL));
const SOURCE = 'title Mine\ntopic t FIFO 1 queue\ngroup g reads t orderly\nproducer p\nconsumer c in g\nat 1s p sends A1\n';

const test = base.extend({
  /** Opens a page with this body on another origin. */
  host: async ({ page }, use) => {
    let html;
    const server = await serve(() => html);
    await use((body) => {
      html = `<!doctype html><html lang="en"><title>Host</title><body>${body}</body></html>`;
      return page.goto(server.url);
    });
    server.close();
  },
});

test.use({ welcomed: false, reducedMotion: 'reduce' });

const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const player = (page, index) => page.locator('lockstep-player').nth(index).frameLocator('iframe');
const shows = (frame, name, value) => expect(frame.locator('body')).toHaveAttribute(`data-${name}`, String(value), { timeout: 40_000 });
const timeOf = async (frame) => Number(await frame.locator('body').getAttribute('data-time'));

test('two players run independently and leave a host on another port alone', { tag: '@journey' }, async ({ page, host }) => {
  await page.setViewportSize({ width: 640, height: 800 });
  await host(`<input autofocus><style>button, svg, iframe { display: none }</style>${PLAYERS}<div style="height: 2000px"></div>`);
  const untouched = () => page.evaluate(() => ({
    url: location.href,
    entries: history.length,
    scroll: scrollY,
    sheets: document.styleSheets.length + document.adoptedStyleSheets.length,
    attributes: [document.documentElement, document.body].flatMap((element) => element.getAttributeNames()),
  }));
  const before = { ...(await untouched()), scroll: 0, sheets: 1, attributes: ['lang'] };
  const [first, second] = [player(page, 0), player(page, 1)];
  await shows(first, 'time', 4_200);
  await shows(second, 'time', 2_500);
  await expect(second.getByRole('heading', { level: 1 })).toHaveText('Three orders');
  await expect(second.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.keyboard.type('n p');
  await expect(page.locator('input')).toHaveValue('n p');

  await button(first, 'Play').click();
  // The lesson's question at 5 s does not stop the player.
  await expect.poll(() => timeOf(first), { timeout: 40_000 }).toBeGreaterThan(5_000);
  await shows(second, 'time', 2_500);
  await button(first, 'Pause').click();
  await shows(first, 'playing', false);
  const pausedAt = await timeOf(first);
  await second.getByRole('slider').press('End');
  await shows(second, 'time', 12_000);
  expect(await timeOf(first)).toBe(pausedAt);

  await page.locator('input').focus();
  await page.locator('lockstep-player').first().evaluate((element) => element.setAttribute('step', '5'));
  await shows(first, 'time', 5_800);
  await shows(second, 'time', 12_000);
  await expect(page.locator('input')).toBeFocused();
  expect(await untouched()).toEqual(before);
});

for (const [lang, theme, title] of [['en', 'light', 'Poison message'], ['zh', 'dark', '毒消息']]) {
  test(`the player fits 600 x 340 and is accessible: ${lang}, ${theme}`, { tag: '@slow' }, async ({ page }) => {
    await page.setViewportSize({ width: 600, height: 340 });
    await page.goto(`./?embed&lang=${lang}&theme=${theme}#s=05-1-poison-message&b=6`);
    await until(page, (now) => now.time === 11_200 && !now.playing);
    await expect(page.getByRole('heading', { level: 1 })).toContainText(title);
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    await expect(page.locator('.diagram')).toContainText('q1');
    // The layout is final once the chunk has arrived.
    await expect(page.locator('.node-list')).toBeAttached();
    const parts = page.locator('.diagram .stage-canvas, .narration-text, .embed-header :is(.chip, a), .embed-controls > *').filter({ visible: true });
    for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
    const { violations } = await new AxeBuilder({ page }).analyze();
    expect(violations.filter(({ impact }) => ['serious', 'critical'].includes(impact))).toEqual([]);
  });
}

test('the controls work, and storage and the URL stay as they were', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('lockstep.locale', 'zh-CN'));
  await page.goto('./?embed#s=05-1-poison-message&b=6');
  const url = page.url();
  await until(page, (now) => now.time === 11_200);
  await page.locator('.embed-controls > button').nth(0).click();
  await until(page, (now) => now.time === 5_800);
  await page.locator('.embed-controls > button').nth(2).click();
  await until(page, (now) => now.time === 11_200);
  await page.getByRole('slider').press('End');
  await expect(page.locator('.embed-step')).toHaveText('step 7 of 7');
  await button(page, 'Toggle full screen').click();
  await page.waitForFunction(() => document.fullscreenElement);
  await expect(page.getByRole('link', { name: /Open in Lockstep/ })).toHaveAttribute('href', url.replace('?embed', ''));
  // The complete page writes its URL 400 ms after a pause.
  await page.evaluate(() => new Promise((done) => setTimeout(done, 600)));
  expect(page.url()).toBe(url);
  expect(await page.evaluate(() => [Object.keys(localStorage), Object.keys(sessionStorage)])).toEqual([['lockstep.locale'], []]);
});

test('the player starts paused and without the welcome scene, unless it is to autoplay', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('./?embed');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Poison message');
  expect(await state(page)).toMatchObject({ time: 0, playing: false });
  await page.goto(`./?embed&autoplay#x=${encodeURIComponent(SOURCE)}&t=500`);
  await until(page, (now) => now.scenario === '' && now.time > 500);
});

test('a link that cannot open shows an error and no other scenario', async ({ page }) => {
  await page.route('**/lessons/99-9-none.scn', (route) => route.fulfill({ body: '<!doctype html>' }));
  for (const [fragment, message] of [
    ['s=99-9-none', 'Lesson 99-9-none could not be loaded'],
    ['x=topc', 'This scenario has errors'],
    ['b=3', 'This link is invalid'],
  ]) {
    await page.goto(`./?embed#${fragment}`);
    await expect(page.locator('.notice')).toContainText(message);
    await expect(page.locator('.stage')).toHaveCount(0);
  }
});

test('the copied embed code shows the same run, and markup in the title stays text', async ({ page, context, host }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const title = '"><b>Q&amp;A</b>';
  await openText(page, SOURCE.replace('Mine', title), 1_500);
  const { hash } = await state(page);
  await share(page);
  await button(page, 'Copy embed code').click();
  await expect(button(page, 'Embed code copied')).toBeVisible();
  await host(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(page.locator('body > *')).toHaveAttribute('title', `Lockstep: ${title}`);
  await shows(page.frameLocator('iframe'), 'hash', hash);
  await expect(page.frameLocator('iframe').getByRole('heading', { level: 1 })).toHaveText(title);
});

test('a host of the same origin reads the playback state as documented', async ({ page }) => {
  const body = `${IFRAME}<script>${snippets('embedding', 'js')[0]}</script>`;
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  const logged = page.waitForEvent('console', (message) => message.text() === '4200 false');
  await page.goto('./host.html');
  await logged;
});

test.describe('speed', () => {
  // Nothing happens after the first message, so guided pacing skips ahead.
  const IDLE = `${SOURCE}at 10m p sends A2\n`;

  test.beforeEach(({ page }) => page.clock.install());

  test('the attribute sets a fixed speed, also at a lesson step, and can be changed', { tag: '@slow' }, async ({ page, host }) => {
    await host(`<script src="${baseURL}player.js"></script><lockstep-player lesson="05-1-poison-message" step="3" speed="3"></lockstep-player>`);
    expect((await playTwoSeconds(page, player(page, 0))) / 6_000).toBeCloseTo(1, 1);
    await page.locator('lockstep-player').evaluate((element) => element.setAttribute('speed', '0.5'));
    await shows(player(page, 0), 'time', 4_200);
    expect((await playTwoSeconds(page, player(page, 0))) / 1_000).toBeCloseTo(1, 1);
  });

  test('guided pacing skips the idle time of a scenario without steps', async ({ page }) => {
    await page.goto(`./?embed&speed=guided#x=${encodeURIComponent(IDLE)}&t=5000`);
    expect(await playTwoSeconds(page, page)).toBeGreaterThan(60_000);
  });

  test('an invalid value is reported and leaves the default', async ({ context }) => {
    // The `page` fixture fails on any warning.
    const page = await context.newPage();
    for (const value of ['', '0', '-2', '1001', 'NaN', '2x']) {
      const warning = page.waitForEvent('console', (message) => message.type() === 'warning');
      await page.goto(`./?embed&speed=${value}#x=${encodeURIComponent(IDLE)}&t=5000`);
      expect((await warning).text()).toBe(`Lockstep ignores speed="${value}". Use a number from 0.1 to 1000, or "guided".`);
    }
    expect((await playTwoSeconds(page, page)) / 2_000).toBeCloseTo(1, 1);
  });
});

test('an embed can be a playground', async ({ page, host }) => {
  await host(`<iframe title="Playground" width="1000" height="620" src="${baseURL}?embed&amp;view=playground"></iframe>`);
  const frame = page.frameLocator('iframe');
  await frame.getByRole('button', { name: /^Send A1/ }).click();
  await expect(frame.getByTestId('sentence')).toContainText('c1 has processed it');
  await expect(frame.locator('.focus-header')).toBeHidden();
});
