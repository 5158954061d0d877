// Tracks and progress of commit b5a7f928 open whole: from files, links and browser storage.
import { recorded, recordedText, restoreTab } from './compat/recordings.mjs';
import { expect, test } from './page.mjs';
import { button, download, openDialog, openTrack, upload } from './teaching.mjs';

const TRACK = recordedText('b5a7f928/onboarding.track');
const PROGRESS = recordedText('b5a7f928/progress.txt');
const links = recorded('b5a7f928/track-links');
const { local, tabs } = recorded('b5a7f928/storage');

test.use({ viewport: { width: 1440, height: 900 } });

const saved = async (page, label) => String((await download(page, label)).bytes);
const title = (page) => page.locator('.track-details h3');

test('a track file opens', async ({ page }) => {
  await openTrack(page, 'half-day');
  await upload(page, 'Open track file', 'onboarding.track', TRACK);
  await expect(title(page)).toHaveText('Onboarding');
  expect(await saved(page, 'Save as file')).toBe(TRACK);
});

test('a track link opens', async ({ page }) => {
  await page.goto(`./${links.onboarding}`);
  await expect(title(page)).toHaveText('Onboarding');
  expect(await saved(page, 'Save as file')).toBe(TRACK);
});

test("a link that refers to a built-in track's notes gets a note for every lesson", async ({ page }) => {
  await page.goto(`./${links.withBuiltInNotes}`);
  await expect(title(page)).toHaveText('Our talk');
  const lessons = (text) => text.match(/^lesson \S+/gm);
  const file = await saved(page, 'Save as file');
  expect(lessons(file)).toEqual(lessons(decodeURIComponent(links.withBuiltInNotes)));
  for (const lesson of file.split(/^lesson /m).slice(1)) expect(lesson).toMatch(/^note 1 /m);
});

test('the built-in tracks keep their links', async ({ page }) => {
  for (const [id, name] of [['20-minutes', /20.minute/], ['90-minutes', /90.minute/], ['half-day', /half.day/]]) {
    await openTrack(page, id);
    await expect(title(page)).toContainText(name);
  }
});

test('a link to a track that is no longer listed opens its lessons, and stores no copy', async ({ page }) => {
  const dialog = await openTrack(page, '20-minutes');
  await expect(dialog.locator('.picker-item')).toHaveText([/^1\.1 /, /^2\.3 /, /^3\.1 /, /^5\.1 /]);
  await expect(dialog.locator('.track-entry')).toHaveCount(4);
  await dialog.locator('.track-entry').first().click();
  await expect(dialog.locator('.track-entry')).toHaveCount(3);
});

test('a progress file is imported', async ({ page }) => {
  await page.goto('./#s=05-1-poison-message&t=0');
  const dialog = await openDialog(page, 'My progress');
  await upload(page, 'Import progress', 'progress.txt', PROGRESS);
  await expect(dialog.locator('tbody tr', { hasText: '1.1' })).toContainText('Completed');
  expect(await saved(page, 'Export progress')).toBe(PROGRESS);
});

test.describe('browser storage', () => {
  test.use({ welcomed: false, pacing: null });

  test('the stored track, the position in it and its results are restored', async ({ page }) => {
    await restoreTab(page, local, tabs.inTrack);
    const dialog = await openDialog(page, 'Tracks');
    await dialog.getByRole('button', { name: /^Onboarding/ }).click();
    await expect(dialog.locator('.picker-item[aria-current]')).toContainText('5.1');
    await expect(dialog.getByRole('status')).toContainText(/^2 of 3 .* 1 of 2 /);
    await expect(button(dialog, 'Edit track')).toBeVisible();
    expect(await saved(page, 'Save as file')).toBe(TRACK);
    await page.keyboard.press('Escape');
    await openDialog(page, 'My progress');
    expect(await saved(page, 'Export progress')).toBe(PROGRESS);
  });

  test('a fixed speed is restored', async ({ page }) => {
    await restoreTab(page, local, tabs.inTrack);
    await expect(page.getByLabel('Speed').locator('option:checked')).toHaveText('1×');
  });

  test('the welcome scene stays dismissed', async ({ page }) => {
    await page.addInitScript((value) => localStorage.setItem('lockstep.welcomed', value), local['lockstep.welcomed']);
    await page.goto('./');
    await expect(page.getByRole('heading', { name: 'Core course' })).toBeVisible();
  });
});
