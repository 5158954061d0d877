// Look inside: opening and closing nodes, their motion, the lifecycle strip, links and embeds.
import AxeBuilder from '@axe-core/playwright';

import { openAt, settled } from '../focus-view.mjs';
import { share } from '../header.mjs';
import { expect, test, until } from '../page.mjs';
import { WINDOWS, diagramFaults } from '../sizes.mjs';

test.use({ viewport: WINDOWS.desktop.viewport });

const SHOP = `run until 60s
topic orders 2 queues
group billing reads orders orderly, handles in 2s
producer p1 to orders, selects by hash
consumer c1 in billing
at 3s p1 sends A1..A3 B1
at 4s p1 sends B2, delay level 2
`;
const LESSON = `${SHOP}beat 9.5s The broker does not know yet.
show inside c1, offsets
beat 10s c1 commits.
show inside c1, offsets
callout queue q1: Committed
`;

const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' });
const picture = (page) => page.locator('.diagram-scroll');
const hash = (page) => page.locator('body').getAttribute('data-hash');

async function open(page, source, ms, parameters = '', query = '') {
  await page.goto('about:blank');
  await page.goto(`./${query}#x=${encodeURIComponent(source)}&t=${ms}${parameters}`);
  await until(page, (now) => now.time === ms && Boolean(now.hash));
}

test('the keyboard opens and closes each node, and the run stays the same', { tag: '@journey' }, async ({ page }) => {
  await open(page, SHOP, 6_000, '&view=playground');
  const before = await hash(page);

  for (const [node, part] of [[/^Producer p1/, 'List of queues'], [/^broker/, 'Commit log'], [/^Consumer c1/, 'Thread pool']]) {
    await page.locator('.node-list').getByRole('button', { name: node }).press('Enter');
    await expect(page.locator('.details').getByRole('button', { name: 'Close' })).toBeFocused();
    await page.keyboard.press('Shift+Tab');
    await expect(button(page, 'Look inside')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(picture(page)).toContainText(part);
    await expect(page.getByTestId('inside')).toContainText(part);

    await expect(button(page, 'Close')).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(picture(page)).not.toContainText(part);
  }
  expect(await hash(page)).toBe(before);
});

test('the playground opens a broker or a consumer with one click', async ({ page }) => {
  await open(page, SHOP, 6_000, '&view=playground');

  for (const [node, part] of [['broker', 'Commit log'], ['c1', 'Thread pool']]) {
    await button(page, `Look inside: ${node}`).click();
    await expect(picture(page)).toContainText(part);
    await button(page, 'Close').click();
  }
});

test('Escape leaves the lifecycle strip, and then the open node', async ({ page }) => {
  await open(page, SHOP, 6_000, '&view=playground&inside=c1');
  await picture(page).getByText('A1', { exact: true }).first().click({ force: true });
  await page.locator('.life-strip button').first().focus();

  await page.keyboard.press('Escape');
  await expect(page.locator('.life-strip')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(picture(page)).not.toContainText('Thread pool');
});

test.describe('on a phone', () => {
  test.use({ viewport: WINDOWS.phone.viewport });

  test('a consumer that the user opens is scrolled into view', async ({ page }) => {
    await open(page, SHOP, 6_000, '&view=playground&inside=c1');
    await expect(picture(page).getByText('Inside c1')).toBeInViewport();
    await expect(picture(page).getByText(/^Local offset|^No local offset/).first()).toBeInViewport();
  });
});

test('a consumer stays open through its crash and its restart', async ({ page }) => {
  await open(page, SHOP, 6_000, '&view=playground&inside=c1');
  await button(page, /^Crash c1/).click();
  await expect(picture(page)).toContainText('Its cache and its local offset 1 are lost');

  await button(page, /^Restart c1/).click();
  await expect(picture(page)).toContainText('Thread pool');
});

test('a commit travels to the broker while the page says so', async ({ page }) => {
  await open(page, LESSON, 9_500);
  await expect(picture(page)).toContainText('Local offset 3');
  await expect(picture(page)).not.toContainText('Thread pool');
  await page.evaluate(() => {
    window.samples = [];
    const sample = () => {
      const token = [...document.querySelectorAll('.traveller')].find((own) => own.textContent === '3');
      const hint = document.querySelector('.motion-line')?.textContent;
      if (token) window.samples.push({ x: token.getBoundingClientRect().x, hint });
      requestAnimationFrame(sample);
    };
    sample();
  });

  await page.getByTestId('next').click();
  await expect(picture(page)).toContainText('Committed 3');
  await settled(page);
  const samples = await page.evaluate(() => window.samples);
  expect(samples[0].x - samples.at(-1).x).toBeGreaterThan(100);
  expect(samples[0].hint).toBe('c1 commits its offset in q1');
});

test('Replay keeps the caption and the picture of its step, also past an unanswered question', async ({ page }) => {
  await openAt(page, '05-7-batch-of-ten', 'b=2');
  await expect(picture(page)).toContainText('Inside c1');
  await page.evaluate(() => {
    window.shown = new Set();
    const sample = () => {
      window.shown.add(`${document.querySelector('.diagram').dataset.detail}: ${document.querySelector('.caption h2').textContent}`);
      requestAnimationFrame(sample);
    };
    sample();
  });

  await button(page, 'Replay').click();
  await until(page, (now) => now.playing);
  await settled(page);
  expect(await page.evaluate(() => [...window.shown])).toEqual([expect.stringMatching(/^inside: /)]);
});

test('closing the node of a step lasts until the next step', async ({ page }) => {
  await open(page, LESSON, 9_500);
  await button(page, 'Close').click();
  await expect(picture(page)).not.toContainText('Inside c1');

  await page.getByTestId('next').click();
  await expect(picture(page)).toContainText('Inside c1');
});

test('a state of the lifecycle strip leads to its instant, backwards and forwards', async ({ page }) => {
  await open(page, SHOP, 12_000, '&inside=broker');
  await picture(page).locator('.tok', { hasText: 'B2' }).first().click();
  const states = page.locator('.life-strip li b');
  await expect(states).toHaveText(['initialized', 'scheduled', 'ready', 'in flight', 'acknowledged', 'deleted']);

  await button(page, /^scheduled/).click();
  await until(page, (now) => now.time === 4_000);
  await expect(page.locator('.life-strip [aria-current]')).toContainText('scheduled');
  await expect(picture(page)).not.toContainText('level cleared');

  await button(page, /^ready/).click();
  await until(page, (now) => now.time === 9_000);
  await expect(picture(page)).toContainText('level cleared');
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test('a shared link, an embed and a slide show the open node', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, SHOP, 6_000, '&view=playground&inside=c1');
  await share(page);
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('&inside=c1');

  await open(page, SHOP, 6_000, '&inside=broker', '?embed');
  await expect(picture(page)).toContainText('Commit log');

  await open(page, LESSON, 9_500);
  await page.keyboard.press('p');
  await expect(page.locator('.is-slide')).toContainText('Inside c1');
});

test('a link that names no node shows the whole diagram', async ({ page }) => {
  for (const name of ['nobody', 'proxy', '%E0%A4%A']) {
    await openAt(page, 'core-01-why-order-matters', `b=1&inside=${name}`);
    await expect(page.locator('.diagram')).toHaveAttribute('data-detail', 'tiles');
  }
});

for (const [screen, locale] of [['desktop', 'en-US'], ['slide', 'zh-CN'], ['phone', 'en-US'], ['phone', 'zh-CN']]) {
  test.describe(`${screen} ${locale}`, () => {
    test.use({ viewport: WINDOWS[screen].viewport, locale });

    test('no texts overlap inside a node', { tag: '@slow' }, async ({ page }) => {
      for (const name of ['p1', 'broker', 'c1']) {
        await open(page, SHOP, 9_500, `&inside=${name}`);
        if (screen === 'slide') await page.keyboard.press('p');
        await expect(page.locator('.diagram')).toHaveAttribute('data-detail', 'inside');
        await expect.poll(() => page.evaluate(diagramFaults, { ...WINDOWS[screen], area: '.stage-canvas' })).toEqual([]);
      }
    });
  });
}

test('a folded time chart opens, grows on the way to its step, and stays on a slide', { tag: '@journey' }, async ({ page }) => {
  const chart = page.locator('.time-chart');
  await openAt(page, '04-1-kill-minus-nine', 'b=3');
  await expect(chart).toHaveCount(0);
  await button(page, 'Time chart').click();
  await expect(chart).toContainText('lock refused ×55');
  await expect(chart).not.toHaveAccessibleName(/c2 · holds/);

  await page.getByTestId('next').click();
  await expect(chart).toHaveAccessibleName(/1 min 22 s c2 · holds/);
  await settled(page);

  await page.keyboard.press('p');
  await expect(page.locator('.is-slide .time-chart')).toBeVisible();
  await button(page, 'Time chart').click();
  await expect(chart).toHaveCount(0);
});
