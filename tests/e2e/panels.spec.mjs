// The charts: by mouse and by keyboard, in both themes, both languages, wide and narrow.
import AxeBuilder from '@axe-core/playwright';
import { token } from './diagram.mjs';
import { expect, openLesson, state, test, until } from './page.mjs';
import { displayVariants } from './sampling.mjs';

test.use({ chosenScreen: 'workbench' });

const SIZES = { wide: { width: 1440, height: 900 }, narrow: { width: 390, height: 844 } };

/** Opens the charts, through the panel's own button where it is a sheet. */
async function openCharts(page) {
  const tab = page.locator('#tab-charts');
  if (!(await tab.isVisible())) await page.locator('[data-testid=open-panel], .panel-button').first().click();
  await tab.click();
  await expect(page.locator('.panel')).toHaveAttribute('data-tab', 'charts');
  await expect(page.locator('.view-card').first()).toBeVisible();
}

test.describe('charts', () => {
  test.beforeEach(async ({ page }) => {
    await openLesson(page, '05-1-poison-message', 8_000);
    await openCharts(page);
  });

  test('show lag, latency, time, load and throughput, each with words for it', { tag: '@journey' }, async ({ page }) => {
    for (const title of ['Lag per queue', 'Latency from storage to processing', 'Time spent in each state', 'Load per queue', 'Throughput']) {
      const card = page.getByRole('region', { name: title, exact: true });
      await expect(card.getByRole('img')).toHaveAttribute('aria-label', /\S{3}/);
      await expect(card.locator('.plot-box svg.plot')).toBeVisible();
    }
    await expect(page.getByRole('region', { name: 'Lag per queue', exact: true }).getByRole('img')).toHaveAttribute('aria-label', /q1 has the highest peak/);
    await expect(page.locator('.view-foot p')).toContainText(/At 00:08\.000: \d+ waiting in q1/);
  });

  test('are tables as well, and a row leads to its instant', async ({ page }) => {
    const card = page.getByRole('region', { name: 'Lag per queue', exact: true });
    await card.getByRole('button', { name: 'Lag per queue: table view' }).click();
    const table = card.getByRole('table');
    await expect(table.getByRole('columnheader').nth(1)).toHaveText('q1');
    await table.getByRole('row').nth(2).getByRole('button').click();
    await until(page, (now) => now.time < 8_000);
    // The table shows nothing that comes after the present.
    const last = await table.getByRole('row').last().getByRole('button').textContent();
    const now = await state(page);
    expect(last).toContain((now.time / 1000).toFixed(3).padStart(6, '0'));
  });

  test('have a cursor that previews, and a click that jumps', async ({ page }) => {
    const plot = page.locator('.view-card.lag .plot-box');
    const box = await plot.boundingBox();
    await page.mouse.move(box.x + box.width / 3, box.y + box.height / 2);
    await expect(page.locator('.plot-cursor').first()).toBeVisible();
    const read = await page.locator('.view-foot p').textContent();
    expect(read).not.toContain('00:08.000');
    await page.mouse.down();
    await page.mouse.up();
    await until(page, (now) => now.time < 8_000);
    const { time } = await state(page);
    expect(read).toContain((time / 1000).toFixed(3).padStart(6, '0'));
  });

  test('show the whole run or the last of it', async ({ page }) => {
    const plot = page.locator('.view-card.lag .plot-box');
    const instants = () => plot.locator('svg text').allTextContents();
    expect(await instants()).toContain('0 s');
    await page.getByLabel('Range').selectOption('last 2 s');
    await expect.poll(instants).not.toContain('0 s');
    expect(await instants()).toContain('7 s');
    // The cursor means what the axis says: in the middle of the two seconds before 8 s it is 7 s.
    const svg = await plot.boundingBox();
    await page.mouse.move(svg.x + 48 + (svg.width - 108) / 2, svg.y + svg.height / 2);
    await expect(page.locator('.view-foot p')).toContainText(/At 00:0(6\.9|7\.0)/);
    await page.getByLabel('Range').selectOption('entire run');
    await expect.poll(instants).toContain('0 s');
  });

  test('are saved as files', async ({ page }) => {
    for (const [name, start] of [['CSV', 'at_ms,lag q0'], ['SVG', '<svg xmlns']]) {
      const waiting = page.waitForEvent('download');
      await page.getByRole('button', { name, exact: true }).click();
      const file = await waiting;
      const chunks = [];
      for await (const chunk of await file.createReadStream()) chunks.push(chunk);
      const text = Buffer.concat(chunks).toString('utf8');
      expect(text.startsWith(start)).toBe(true);
      expect(text).not.toMatch(/NaN|undefined|var\(--ink\)/);
    }
  });

  test('open with their key, and make room or give it back', async ({ page }) => {
    await page.keyboard.press('2');
    await page.keyboard.press('5');
    await expect(page.getByRole('tab', { name: 'Charts' })).toHaveAttribute('aria-selected', 'true');
    const panel = page.locator('.panel-region');
    const wide = (await panel.boundingBox()).width;
    await page.getByRole('button', { name: 'Collapse' }).focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Expand' })).toBeVisible();
    expect((await panel.boundingBox()).width).toBeLessThan(wide / 1.5);
    // The drawing follows the room it has.
    await expect.poll(async () => {
      const svg = await page.locator('.view-card.lag .plot-box svg.plot').boundingBox();
      return svg.x + svg.width <= 1440 && svg.width > 250;
    }).toBe(true);
  });
});

test('while a run plays the charts are drawn a few times a second', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 6_000);
  await openCharts(page);
  await page.getByTestId('play').click();
  await expect(page.locator('svg.plot').first()).toBeVisible();
  const drawn = await page.evaluate(async () => {
    let count = 0;
    const card = document.querySelector('.view-card.lag .plot-box');
    const watcher = new MutationObserver(() => { count += 1; });
    watcher.observe(card, { childList: true, subtree: true });
    const began = performance.now();
    do await new Promise((done) => setTimeout(done, 2_000));
    while (count === 0);
    watcher.disconnect();
    return { count, seconds: (performance.now() - began) / 1_000 };
  });
  expect(drawn.count).toBeGreaterThan(0);
  expect(drawn.count / drawn.seconds).toBeLessThanOrEqual(3.5);
});

for (const { size, viewport, colorScheme, locale } of displayVariants(SIZES)) {
  test.describe(`${size} ${colorScheme} ${locale}`, () => {
    test.use({ viewport, colorScheme, locale, reducedMotion: 'reduce' });

    test('axe finds nothing, nothing is cut off, no text is below 11 px', { tag: '@slow' }, async ({ page }) => {
      await openLesson(page, '02-6-broker-lost', 25_000);
      await openCharts(page);
      const { violations } = await new AxeBuilder({ page }).include('.panel-region').analyze();
      expect(violations.map((v) => `${v.id}: ${v.nodes.map((n) => n.target).join(' ')}`)).toEqual([]);
      const found = await page.evaluate(() => {
        const small = [];
        const beyond = [];
        const panel = document.querySelector('.panel-region').getBoundingClientRect();
        const walker = document.createTreeWalker(document.querySelector('.panel-region'), NodeFilter.SHOW_TEXT);
        while (walker.nextNode()) {
          const element = walker.currentNode.parentElement;
          const rect = element.getBoundingClientRect();
          if (!walker.currentNode.data.trim() || rect.width < 2 || element.closest('option')) continue;
          if (parseFloat(getComputedStyle(element).fontSize) < 11) small.push(walker.currentNode.data);
          const scrolls = element.closest('.tabs, .table-box');
          if (!scrolls && (rect.left < panel.left - 1 || rect.right > panel.right + 1)) beyond.push(walker.currentNode.data);
        }
        return { small, beyond, wide: document.documentElement.scrollWidth - innerWidth };
      });
      expect(found).toEqual({ small: [], beyond: [], wide: 0 });
    });
  });
}

test('the log counts client log lines in its total', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 8_000);
  await page.getByRole('tab', { name: 'Log' }).click();
  for (const name of ['Client log', 'Include routine events']) await page.getByRole('button', { name, exact: true }).click();
  await expect(page.locator('.log-count')).toHaveText(/^(.+) of \1 lines$/);
});

test('the diagram stays in place when a click on a message leaves the Scenario tab', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 8_000);
  await page.getByRole('tab', { name: 'Scenario' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-panel', 'scenario');
  await token(page, 'A3').click();
  await expect(page.getByTestId('why')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-panel', 'scenario');
  await page.getByRole('tab', { name: 'Log' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-panel', '');
});
