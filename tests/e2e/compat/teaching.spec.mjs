// Tracks and progress of the released versions open whole: from files, links and browser storage.
import { recorded, recordedText, restoreTab } from './recordings.mjs';
import { showView } from '../header.mjs';
import { expect, test } from '../page.mjs';
import { button, download, openDialog, openTrack, present, upload } from '../teaching.mjs';

const TRACK = recordedText('b5a7f928/onboarding.track');
const PROGRESS = recordedText('b5a7f928/progress.txt');
const links = recorded('b5a7f928/track-links');
const { local, tabs } = recorded('b5a7f928/storage');
/** A track of format 2. */
const TALK = recordedText('c08e6805/talk.track');
const talkLinks = recorded('c08e6805/track-links');
/** A track of format 3. */
const PRACTICE = recordedText('68070456/hands-on.track');
const practiceLinks = recorded('68070456/track-links');
/** A track of format 4, whose lesson has kept its id. */
const LESSONS = recordedText('ea6b0ea6/my-lessons.track');
const lessonsLinks = recorded('ea6b0ea6/track-links');

test.use({ viewport: { width: 1440, height: 900 } });

const saved = async (page, label) => String((await download(page, label)).bytes);
const title = (page) => page.locator('.track-details h3');

for (const { format, name, file, link } of [
  { format: 1, name: 'Onboarding', file: TRACK, link: links.onboarding },
  { format: 2, name: 'Team talk', file: TALK, link: talkLinks.talk },
  { format: 3, name: 'Team practice', file: PRACTICE, link: practiceLinks.practice },
  { format: 4, name: 'My lessons', file: LESSONS, link: lessonsLinks.withNotes },
]) {
  test(`a track file of format ${format} opens`, async ({ page }) => {
    await openTrack(page, 'half-day');
    await upload(page, 'Open track file', 'released.track', file);
    await expect(title(page)).toHaveText(name);
    expect(await saved(page, 'Save as file')).toBe(file);
  });

  test(`a track link of format ${format} opens`, async ({ page }) => {
    await page.goto(`./${link}`);
    await expect(title(page)).toHaveText(name);
    expect(await saved(page, 'Save as file')).toBe(file);
  });
}

test("a link that refers to a built-in track's notes gets a note for every lesson", async ({ page }) => {
  await page.goto(`./${links.withBuiltInNotes}`);
  await expect(title(page)).toHaveText('Our talk');
  const lessons = (text) => text.match(/^lesson \S+/gm);
  const file = await saved(page, 'Save as file');
  expect(lessons(file)).toEqual(lessons(decodeURIComponent(links.withBuiltInNotes)));
  for (const lesson of file.split(/^lesson /m).slice(1)) expect(lesson).toMatch(/^note 1 /m);
});

test('the built-in tracks keep their links', async ({ page }) => {
  for (const [id, name] of [['20-minutes', /20.minute/], ['90-minutes', /90.minute/], ['half-day', /half.day/], ...Object.entries({ ...talkLinks.builtIn, ...practiceLinks.builtIn })]) {
    await openTrack(page, id);
    await expect(title(page)).toContainText(name);
  }
});

// A released link to a later slide is renumbered; see `teaching::track::link`.
const REPLACED = { workshop: { 'challenge 5: 1': 'lesson core-12-delay-levels: 9' } };

// Each item with its number of slides, counted in the release's track and lesson files.
for (const [id, released] of Object.entries({ ...recorded('68070456/track-slides'), ...recorded('3ea264bd/track-slides'), ...recorded('07225928/track-slides') })) {
  test(`the link to ${id} opens the released slides`, async ({ page }) => {
    await openTrack(page, id);
    const items = (await saved(page, 'Save as file')).match(/^(lesson \S+|challenge \d+|slide|break)/gm);
    await present(page);

    const names = await page.getByRole('combobox', { name: 'Go to slide' }).locator('option').allTextContents();
    // A dash marks the slides that follow an item's first.
    const counts = names.join('\n').split(/\n(?!\d+\. —)/).map((slides) => slides.split('\n').length);
    expect(items.map((item, index) => `${item}: ${counts[index]}`)).toEqual(released.map((item) => REPLACED[id]?.[item] ?? item));
  });
}

test('a link to a track that is no longer listed opens its lessons, and stores no copy', async ({ page }) => {
  const dialog = await openTrack(page, '20-minutes');
  await expect(dialog.locator('.picker-item')).toHaveText([/^1\.1 /, /^2\.3 /, /^3\.1 /, /^5\.1 /]);
  await expect(dialog.locator('.track-entry')).toHaveCount(5);
  await dialog.locator('.track-entry').first().click();
  await expect(dialog.locator('.track-entry')).toHaveCount(4);
});

test('a progress file is imported', async ({ page }) => {
  await page.goto('./#s=05-1-poison-message&t=0&view=workbench');
  const dialog = await openDialog(page, 'My progress');
  await upload(page, 'Import progress', 'progress.txt', PROGRESS);
  await expect(dialog.locator('tbody tr', { hasText: '1.1' })).toContainText('Completed');
  expect(await saved(page, 'Export progress')).toBe(PROGRESS);
});

test('a progress file of format 2 is imported with what was solved', async ({ page }) => {
  const progress = recordedText('ea6b0ea6/progress.txt');
  await page.goto('./#s=05-1-poison-message&t=0&view=workbench');
  await openDialog(page, 'My progress');
  await upload(page, 'Import progress', 'progress.txt', progress);
  await expect.poll(() => saved(page, 'Export progress')).toBe(progress);
});

test.describe('browser storage', () => {
  test.use({ welcomed: false });

  test('the stored track, the position in it and its results are restored', async ({ page }) => {
    await restoreTab(page, local, tabs.inTrack);
    await showView(page, 'Workbench');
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

  test('a stored track of format 2 and the position in it are restored', async ({ page }) => {
    const { inTrack } = recorded('c08e6805/storage').tabs;
    await restoreTab(page, inTrack.local, inTrack);
    await showView(page, 'Workbench');
    const dialog = await openDialog(page, 'Tracks');
    await dialog.getByRole('button', { name: /^Team talk/ }).click();
    await expect(dialog.locator('.picker-item[aria-current]')).toContainText('Lesson 7:');
    await expect(button(dialog, 'Edit track')).toBeVisible();
    expect(await saved(page, 'Save as file')).toBe(TALK);
  });

  test('a stored track of format 3 is presented again at its slide', async ({ page }) => {
    const { challengeSlide } = recorded('68070456/storage').tabs;
    await restoreTab(page, challengeSlide.local, challengeSlide);
    await expect(page.locator('#app > [data-slide]').getByTestId('open-challenge')).toBeVisible();
    await expect(page.getByRole('combobox', { name: 'Go to slide' }).locator('option:checked')).toContainText('Bill one order twice');
  });

  test('a fixed speed is restored', async ({ page }) => {
    await restoreTab(page, local, tabs.inTrack);
    await showView(page, 'Workbench');
    await page.locator('.tools-button').click();
    await expect(page.getByLabel('Speed').locator('option:checked')).toHaveText('1×');
  });

  test('the welcome scene stays dismissed', async ({ page }) => {
    await page.addInitScript((value) => localStorage.setItem('lockstep.welcomed', value), local['lockstep.welcomed']);
    await page.goto('./');
    await expect(page.getByRole('heading', { name: 'Core course' })).toBeVisible();
  });
});
