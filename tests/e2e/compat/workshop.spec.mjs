// Slide links, the summary's address and users' own lessons of the released versions open whole.
import { expectRun, recorded, recordedText, restoreTab } from './recordings.mjs';
import { caption, skipToNext } from '../focus-view.mjs';
import { share } from '../header.mjs';
import { expect, test } from '../page.mjs';
import { button, download, openTrack } from '../teaching.mjs';

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

const { lessonDraft, ownLesson } = recorded('3ea264bd/storage').tabs;
const { savedDraft } = recorded('8110b70b/storage').tabs;

test('#summary opens the summary of the course', async ({ page }) => {
  await page.goto('./#summary');
  await expect(page.locator('.order-summary')).toBeVisible();
});

test('the draft of a lesson is restored in its form', async ({ page }) => {
  await restoreTab(page, lessonDraft.local, lessonDraft);
  await share(page, 'Make a lesson');

  const form = page.getByRole('dialog');
  for (const [label, text] of Object.entries(lessonDraft.fields)) {
    await expect(form.getByLabel(label).first()).toHaveValue(text);
  }
  await expect(form.getByRole('radio').last()).toBeChecked();
});

test('the draft of a closed tab is restored with its reasons, and saving it replaces its lesson', async ({ page }) => {
  await restoreTab(page, savedDraft.local, savedDraft);
  await button(page, 'Edit lesson').click();

  const form = page.getByRole('dialog');
  for (const [label, text] of Object.entries(savedDraft.fields)) {
    await expect(form.getByLabel(label).first()).toHaveValue(text);
  }

  await button(form, 'Add to track').click();
  await button(form, savedDraft.fields['Lesson title']).click();
  const track = String((await download(page, 'Save as file')).bytes);
  expect(track.match(/^scenario$/gm)).toHaveLength(1);
  expect(track).toContain(savedDraft.fields.Caption);
  expect(track).toContain(savedDraft.reason);
});

test('two runs with one title each get their own draft', async ({ page }) => {
  const { local, drafts } = recorded('07225928/storage').tabs.draftsWithOneTitle;

  for (const { fields, ...tab } of drafts) {
    await restoreTab(page, local, tab);
    await share(page, 'Make a lesson');

    for (const [label, text] of Object.entries(fields)) {
      await expect(page.getByRole('dialog').getByLabel(label).first()).toHaveValue(text);
    }
  }
});

test('a finished lesson stays in its track', async ({ page }) => {
  await page.addInitScript((local) => Object.assign(localStorage, local), ownLesson.local);
  const dialog = await openTrack(page, 'half-day');
  await dialog.getByRole('button', { name: /^My lessons/ }).click();

  const { bytes } = await download(page, 'Save as file');
  expect(String(bytes)).toBe(recordedText('3ea264bd/my-lessons.track'));
});

test('the link to a finished lesson plays its steps', async ({ page }) => {
  await page.goto(`./${ownLesson.fragment}`);
  await expectRun(page, ownLesson.run);
  await expect(page.locator('.scenario-title')).toHaveText(lessonDraft.fields['Lesson title']);

  await skipToNext(page);
  await expect(caption(page)).toContainText(lessonDraft.fields.Caption);
});
