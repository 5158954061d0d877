// A lesson step opens the view that its `show` line declares.
import { readFileSync } from 'node:fs';
import { QUEUE, scene } from '../diagram.mjs';
import { expect, openLesson, openText, test, until } from '../page.mjs';

test.use({ chosenScreen: 'workbench', viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

const STEPS = 'topic t 2 queues\nproducer p1\nat 1s p1 sends A1\nbeat 2s Sent.\nbeat 3s The lag.\nshow charts\nbeat 4s The end.\n';

const expectTab = (page, tab) => expect(page.locator('.panel')).toHaveAttribute('data-tab', tab);

async function openStep(page, id, step) {
  await page.goto(`./#s=${id}&b=${step}`);
  await until(page, (now) => now.scenario === id && !now.playing && Boolean(now.hash));
}

async function next(page, time) {
  await page.keyboard.press(']');
  await until(page, (now) => now.time === time);
}

for (const [id, width, height] of [['01-1-orders-on-four-queues', 390, 844], ['01-1-orders-on-four-queues', 1366, 650], ['09-6-queues-taken-away', 1440, 900]]) {
  test(`the stage of ${id} keeps its height at ${width} x ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const heights = new Set();
    for (const step of [1, 2, 3]) {
      await openStep(page, id, step);
      heights.add(await page.locator('.diagram-scroll').evaluate((stage) => stage.clientHeight));
    }
    expect([...heights]).toHaveLength(1);
  });
}

test('a step opens its view without resizing the stage, and the next one closes it', async ({ page }) => {
  const size = () => page.locator('.diagram-scroll').evaluate((stage) => [stage.clientWidth, stage.clientHeight]);
  await openText(page, STEPS, 2_000);
  await next(page, 3_000);
  await expectTab(page, 'charts');
  const before = await size();
  await next(page, 4_000);
  await expectTab(page, 'why');
  await expect.poll(size).toEqual(before);
});

test('Why explains the subject of a step, but not of a question', async ({ page }) => {
  await openStep(page, '01-2-life-of-a-message', 4);
  await expectTab(page, 'why');
  await expect(page.locator('#panel-body h2').first()).toContainText('A2');
  await next(page, 8_500);
  await expect(page.locator('.why-body .nothing')).toBeVisible();
  await expect(page.locator('.option')).toHaveCount(3);
});

test("a step's log filter does not replace the user's", async ({ page }) => {
  await openStep(page, '06-4-push-runs-out', 4);
  await expect(page.locator('#panel-body')).toContainText('run out of attempt times');
  await next(page, 21_000);
  await page.locator('#tab-log').click();
  await expect(page.locator('#panel-body')).toContainText('A3');
  await expect(page.locator('#panel-body')).not.toContainText('ConsumeTask');
});

test('a tab that the user chose stays open', async ({ page }) => {
  await openStep(page, '03-1-demo-concurrent', 3);
  await page.locator('#tab-log').click();
  await next(page, 35_000);
  await expectTab(page, 'log');
});

test('a link to a time opens the Why tab', async ({ page }) => {
  await openLesson(page, '03-1-demo-concurrent', 33_000);
  await expectTab(page, 'why');
});

test('without a declaration, the topic that the caption names is scrolled into view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const lesson = readFileSync(new URL('../../../www/lessons/01-4-topic-types.scn', import.meta.url), 'utf8');
  await openText(page, lesson.replace(/^(show .*|callout .*\nzh .*)\n/gm, '').replace(/^(topic .*) \d queues?/gm, '$1 4 queues'), 7_000);
  await expect(scene(page).getByText('everything q3')).toBeInViewport();
});

test('a tablet opens the drawer for the view and closes it again', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openText(page, STEPS, 2_000);
  await next(page, 3_000);
  await expect(page.locator('.workbench')).toHaveClass(/panel-open/);
  await next(page, 4_000);
  await expect(page.locator('.workbench')).not.toHaveClass(/panel-open/);
});

test('on a phone the sheet opens at the view that a step declares', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openStep(page, '03-8-not-my-key', 5);
  await page.locator('.sheet-handle').click();
  await expect(page.locator('.log-list')).toBeInViewport();
});

test("in a short window, the diagram and the timeline show the step's queue", async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await openStep(page, '09-3-four-to-eight', 4);
  await expect(page.locator(`${QUEUE}[data-subject="q4.0.3"]`)).toBeInViewport();
  await expect(page.locator('.tl-name').filter({ hasText: /^q3/ })).toBeInViewport({ ratio: 1 });
});
