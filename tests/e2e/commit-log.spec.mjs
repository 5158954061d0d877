// The commit log on the stage, and the path of a delayed message through it.
import { fixFrameTime } from './frame-clock.mjs';
import { arrived, expect, openLesson, test } from './page.mjs';

const LEVELS = '07-3-what-level-3-means';

test.use({ viewport: { width: 1440, height: 900 } });

test('a delayed message has a scheduled record, an index entry and then a second record', async ({ page }) => {
  await openLesson(page, LEVELS, 3_100);
  const log = page.locator('.commit-log');
  await expect(log).toBeInViewport({ ratio: 1 });
  await expect(log.locator('.cl-record')).toHaveText([/A1 q0orders/, /A2 q0 · level 1SCHEDULE_TOPIC_XXXX/, /A3 q2 · level 3SCHEDULE_TOPIC_XXXX/]);
  await expect(log.locator('.cl-queue-name')).toHaveText(['q0 level 1', 'q2 level 3']);
  await expect(log.locator('.is-head')).toHaveText([/#1 A2 headtagsCode 00:04\.000/, /#2 A3 headtagsCode 00:13\.000/]);

  await log.locator('.cl-record', { hasText: 'A3' }).click();
  await page.getByRole('tab', { name: 'Inspect' }).click();
  await expect(page.locator('.panel-tab')).toContainText(/topic\s*SCHEDULE_TOPIC_XXXX.*queueId\s*2.*REAL_TOPIC\s*orders/);

  await openLesson(page, LEVELS, 13_100);
  await expect(log.locator('.cl-record').last()).toHaveText(/A3 delay level clearedorders q0 ← #2/);
  await expect(log).toBeInViewport({ ratio: 1 });
  await openLesson(page, '07-1-unpaid-order-30m', 70_000);
  await expect(log).toBeInViewport({ ratio: 1 });
});

test('a due message travels through the commit log', async ({ page }) => {
  // At a fixed speed a slow frame skips a part of the path.
  await fixFrameTime(page, 16);
  await openLesson(page, LEVELS, 8_990);
  const passes = page.evaluate(() => new Promise((done) => {
    const sample = () => {
      const log = document.querySelector('.cl-records').getBoundingClientRect();
      const token = document.querySelector('.traveller')?.getBoundingClientRect();
      if (token && token.bottom > log.top) done(true);
      else if (document.querySelectorAll('.is-copy').length === 3) done(false);
      else requestAnimationFrame(sample);
    };
    sample();
  }));
  await page.getByTestId('play').click();
  expect(await passes).toBe(true);
  await page.getByTestId('play').click();
  await arrived(page);
});

test('without delays the commit log opens on request', async ({ page }) => {
  await openLesson(page, '03-8-not-my-key', 3_100);
  await expect(page.locator('.commit-log')).toHaveCount(0);
  await page.getByRole('button', { name: 'Commit log' }).click();
  await expect(page.locator('.cl-record').last()).toContainText('B2');
  await expect(page.locator('.cl-records')).toBeInViewport();
  await page.keyboard.press('Enter');
  await expect(page.locator('.commit-log')).toHaveCount(0);
});

test('the dashed path does not cross the name of the schedule topic', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openLesson(page, LEVELS, 4_100);
  const name = await page.locator('.stage-svg').getByText('SCHEDULE_TOPIC_XXXX').boundingBox();
  const path = await page.locator('.put-back').boundingBox();
  expect(path.x < name.x || path.x > name.x + name.width).toBe(true);
});
