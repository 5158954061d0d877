// Save clip: an animated GIF, which the browser's own decoder reads back.
import { writeFileSync } from 'node:fs';

import { openAt } from '../focus-view.mjs';
import { expect, state, test } from '../page.mjs';
import { sample } from '../sampling.mjs';
import { button, download } from '../teaching.mjs';

const LESSON = 'core-07-consumer-crash';
const FRAME_MS = 80;
const MAX_BYTES = 3_000_000;

test.use({ viewport: { width: 1366, height: 650 } });

async function decode(base64) {
  const decoder = new ImageDecoder({ type: 'image/gif', data: Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)) });
  await Promise.all([decoder.tracks.ready, decoder.completed]);

  const frames = [];
  for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack.frameCount; frameIndex++) {
    const { image } = await decoder.decode({ frameIndex });
    frames.push({ ms: image.duration / 1000, size: `${image.displayWidth}x${image.displayHeight}` });
    image.close();
  }
  return frames;
}

async function save(page, label = 'Save as GIF') {
  const { name, bytes } = await download(page, label);
  writeFileSync(test.info().outputPath(name), bytes);
  expect(bytes.length).toBeLessThan(MAX_BYTES);

  const frames = await page.evaluate(decode, bytes.toString('base64'));
  expect(new Set(frames.map((frame) => frame.size))).toEqual(new Set(['1280x720']));
  return frames.map((frame) => frame.ms);
}

async function openForm(page, labels = ['Share', 'Save clip']) {
  for (const label of labels) await button(page, label).click();
}

const LANGUAGES = [
  ['en-US', 'Share', 'Save clip', 'The whole lesson', 'Save as GIF'],
  ['zh-CN', '分享', '保存动图', '整节课', '保存为 GIF'],
];

// The other tests save their clips in English.
for (const [locale, share, clip, lesson, gif] of sample(LANGUAGES, ([locale]) => locale === 'zh-CN')) {
  test.describe(locale, () => {
    test.use({ locale });

    test('a clip of core lesson 7 moves, and rests at each stop, without a network', async ({ page, context }) => {
      test.slow();
      await openAt(page, LESSON, 'b=1');
      const before = await state(page);
      await openForm(page, [share, clip]);
      await page.getByLabel(lesson).check();
      await context.setOffline(true);

      const durations = await save(page, gif);
      const seconds = durations.reduce((sum, ms) => sum + ms) / 1000;
      expect(durations.filter((ms) => ms === FRAME_MS).length).toBeGreaterThan(150);
      expect(durations.filter((ms) => ms > 2500), 'the opening, four steps and a question').toHaveLength(6);
      expect(seconds).toBeGreaterThan(45);
      expect(seconds).toBeLessThan(75);
      expect(await state(page)).toEqual(before);
    });
  });
}

test('Cancel saves nothing, and a step can be saved afterwards', { tag: '@slow' }, async ({ page }) => {
  let downloads = 0;
  page.on('download', () => downloads++);
  await openAt(page, LESSON, 'b=2');
  await openForm(page);
  await page.getByLabel('The whole lesson').check();
  await button(page, 'Save as GIF').click();
  await expect(page.getByRole('progressbar')).not.toHaveJSProperty('value', 0);
  await button(page, 'Cancel').click();
  await expect(page.locator('.clip-stage')).toHaveCount(0);

  await page.getByRole('radio', { name: 'Step 2' }).check();
  expect((await save(page)).filter((ms) => ms > 2500)).toHaveLength(1);
  expect(downloads).toBe(1);
});

test("a clip of the playground has the user's actions", { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#playground');
  await page.getByRole('button', { name: /^Send A1/ }).click();
  await expect(page.getByTestId('sentence')).toContainText('c1 is processing A1');
  await openForm(page);

  await page.getByLabel('From second').fill('soon');
  await expect(page.locator('.clip-form [role=status]')).toContainText('Give two numbers from 0 to');
  await expect(button(page, 'Save as GIF')).toBeDisabled();

  await page.getByLabel('From second').fill('0');
  await page.evaluate(() => {
    new MutationObserver((changes) => {
      const drawn = changes.filter((change) => change.target.closest?.('.clip-stage')).flatMap((change) => [...change.removedNodes]);
      window.hasTravelled ||= drawn.some((node) => node.querySelector?.('.traveller')?.textContent.includes('A1'));
    }).observe(document.body, { childList: true, subtree: true });
  });
  expect((await save(page)).length).toBeGreaterThan(15);
  expect(await page.evaluate(() => window.hasTravelled)).toBe(true);
});
