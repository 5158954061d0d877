// The diagram as a standalone SVG or PNG file.
import { MANY_QUEUES, scene } from '../diagram.mjs';
import { share } from '../header.mjs';
import { expect, openLesson, openText, test, until } from '../page.mjs';
import { download, MARKUP, OWN_LESSON } from '../teaching.mjs';

/** Saves the diagram as SVG and parses the file. */
async function exported(page) {
  await share(page, 'Save picture');
  const file = await download(page, 'Save as SVG');
  const parsed = await page.evaluate((text) => {
    const svg = new DOMParser().parseFromString(text, 'image/svg+xml');
    const all = (selector, read) => [...svg.querySelectorAll(selector)].map(read);
    return {
      tags: [...new Set(all('*', (element) => element.tagName))],
      texts: all('text', (text) => text.textContent),
      ids: all('[id]', (element) => element.id),
      size: ['width', 'height'].map((side) => Number(svg.documentElement.getAttribute(side))),
    };
  }, String(file.bytes));
  expect(['svg', 'title', 'defs', 'style', 'pattern', 'g', 'rect', 'circle', 'path', 'text', 'tspan']).toEqual(expect.arrayContaining(parsed.tags));
  return { ...parsed, name: file.name, source: String(file.bytes) };
}

test('the SVG has every label of the diagram and needs no other file, and the PNG shows it', { tag: '@journey' }, async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 11_200);
  const labels = await scene(page).locator('text').allTextContents();
  expect(labels).toEqual(expect.arrayContaining(['p1', 'q1', 'A2', 'c1']));
  const svg = await exported(page);
  expect(svg.name).toBe('poison-message-11200ms.svg');
  expect(svg.texts).toEqual(expect.arrayContaining([...labels, 'Poison message · 00:11.200']));
  expect(svg.source).not.toMatch(/var\(|class=|href=|color\(/);
  expect(new Set([...svg.source.matchAll(/url\((?!data:)#?(.*?)\)/g)].map((match) => match[1]))).toEqual(new Set(svg.ids));
  const png = await download(page, 'Save as PNG');
  const image = await page.evaluate(async (bytes) => {
    const bitmap = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d');
    context.drawImage(bitmap, 0, 0);
    const pixels = new Uint32Array(context.getImageData(0, 0, bitmap.width, bitmap.height).data.buffer);
    // Message group A is #0b63b8.
    return { size: [bitmap.width / 2, bitmap.height / 2], blue: pixels.filter((pixel) => pixel === 0xffb8630b).length };
  }, [...png.bytes]);
  expect(image.size).toEqual(svg.size);
  expect(image.blue).toBeGreaterThan(500);
});

test('the commit log and both runs of a comparison are exported', { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#s=07-3-what-level-3-means&b=3');
  await until(page, (now) => now.scenario === '07-3-what-level-3-means' && !now.playing);
  expect((await exported(page)).texts).toContain('Commit log');
  await page.keyboard.press('Escape');
  await page.goto('./#s=05-1-poison-message&t=5800&c=blocking-message-group');
  await expect(page.locator('.pair-run')).toHaveCount(2);
  expect((await exported(page)).texts).toEqual(expect.arrayContaining(await page.locator('.pair-head h2').allTextContents()));
});

test('an export of 64 queues has the rows that are scrolled far out of view', async ({ page }) => {
  await page.setViewportSize({ width: 1800, height: 720 });
  await openText(page, MANY_QUEUES, 2_000);
  await expect(scene(page).getByText('q1', { exact: true })).toBeVisible();
  await expect(scene(page).getByText('q62', { exact: true })).toHaveCount(0);
  const canvas = await page.locator('.stage-canvas').boundingBox();

  const svg = await exported(page);
  const queues = Array.from({ length: 64 }, (_, id) => `q${id}`);
  expect(svg.texts.filter((text) => queues.includes(text)).sort()).toEqual(queues.toSorted());
  expect(svg.texts.filter((text) => /^59\ss/.test(text)), 'the lease of each lock').toHaveLength(64);
  expect(svg.size[1]).toBeGreaterThanOrEqual(canvas.height);
});

test('markup in a title or step stays text', async ({ page }) => {
  await openText(page, OWN_LESSON, 1_200);
  const svg = await exported(page);
  expect(svg.texts).toEqual(expect.arrayContaining([`${MARKUP} · 00:01.200`, `Step ${MARKUP}`]));
  expect(svg.name).toMatch(/^[\w-]+\.svg$/);
  expect((await download(page, 'Save as PNG')).bytes.subarray(1, 4).toString()).toBe('PNG');
});

test("a lesson's picture has its callout, its time chart, its caption and its font", async ({ page }) => {
  await page.goto('./#s=04-8-slow-start&b=2&view=focus');
  await expect(page.locator('.time-chart')).toBeVisible();
  const shown = await page.locator('.is-callout, .time-chart text, .caption-heading').allTextContents();

  await share(page, 'Save picture');
  const svg = String((await download(page, 'Save as SVG')).bytes);
  for (const text of shown) expect(svg).toContain(`>${text}<`);
  expect(svg).toContain('src:url(data:font/woff2;base64,d09GM');
});
