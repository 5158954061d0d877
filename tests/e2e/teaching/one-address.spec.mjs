// The listed workshop, whose participants need only the track's link.
import { expect, test } from '../page.mjs';
import { ADDRESS, openTrack, present, slidePicker } from '../teaching.mjs';

test.use({ viewport: { width: 1366, height: 650 } });

const TRACK = 'workshop';

test("the workshop's slides fit, and show no address but its link", async ({ page }) => {
  await openTrack(page, TRACK);
  await present(page);
  const picker = slidePicker(page);
  const card = page.locator('.present-card');

  const labels = await picker.locator('option', { hasText: /^\d+\. (Open the workshop|Challenge|Homework)/ }).allTextContents();
  expect(labels).toHaveLength(6);
  for (const label of labels) {
    await picker.selectOption({ label });
    await expect(card.locator('h1')).toHaveText(label.replace(/^\d+\. /, ''));
    await expect(card.locator('.present-address')).toHaveText(`${ADDRESS}#track=${TRACK}`);
    expect(await card.evaluate((element) => element.scrollHeight - element.clientHeight), label).toBe(0);
  }
});

test('on a phone, that link lists the lessons and challenges, and opens each challenge', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const dialog = await openTrack(page, TRACK);
  const rows = dialog.locator('.picker-item .picker-text');
  const names = ['Lesson 1', 'Lesson 2', 'Lesson 3', 'Lesson 8', 'Challenge 1', 'Lesson 9', 'Challenge 2', 'Lesson 6', 'Lesson 7', 'Lesson 10', 'Challenge 3', 'Challenge 4', 'Lesson 12'];
  await expect(rows).toHaveText(names.map((name) => new RegExp(`^${name}: `)));

  for (const title of await rows.filter({ hasText: /^Challenge/ }).allTextContents()) {
    await rows.filter({ hasText: title }).click();
    await expect(page.locator('#task-title')).toHaveText(title);
    await openTrack(page, TRACK);
  }
});

test('the workshop is the only listed track for 90 minutes', async ({ page }) => {
  const dialog = await openTrack(page, 'half-day');
  await expect(dialog.locator('.track-entry', { hasText: /90.minute/ })).toHaveText([/9 lessons · 75 min/]);
});

test('the address stays while the list is open, and Back returns to it', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const dialog = await openTrack(page, TRACK);
  await page.reload();
  const lesson = dialog.locator('.picker-text', { hasText: /^Lesson 1: / });
  await expect(lesson).toBeInViewport();
  await expect(page).toHaveURL(/#track=workshop$/);

  await lesson.click();
  await expect(page).toHaveURL(/#s=core-01/);
  await page.goBack();
  await expect(dialog).toBeVisible();

  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(/#course$/);
  await page.reload();
  await page.getByRole('link', { name: /^Your workshop RocketMQ message order/ }).click();
  await expect(lesson).toBeVisible();
});
