// The controls that keep a teacher's work, and keep the notes and answers from the audience.
import { share } from '../header.mjs';
import { expect, openText, test } from '../page.mjs';
import { ADDRESS, button, openTrack, OWN_LESSON, showHandout, upload } from '../teaching.mjs';

test.use({ viewport: { width: 1440, height: 900 }, permissions: ['clipboard-read', 'clipboard-write'] });

const TRACK = `track 2
title Mine
slide Welcome
address https://team.example.com/
lesson 5.2
note intro PRIVATE
slide Conclusion
text THE ANSWER
slide Survey
address https://survey.example.com/1
`;

const copied = (page) => page.evaluate(() => navigator.clipboard.readText());

async function openOwnTrack(page) {
  await openTrack(page, 'half-day');
  await upload(page, 'Open track file', 'a.track', TRACK);
  await expect(page.locator('.track-details h3')).toHaveText('Mine');
}

test('a double click removes one item, Undo returns it with its note, and only one link has that', async ({ page }) => {
  await page.addInitScript(() => (navigator.storage.persist = async () => (window.isPersisted = true)));
  await openOwnTrack(page);
  expect(await page.evaluate(() => window.isPersisted)).toBe(true);

  await button(page, 'Edit track').click();
  const titles = page.locator('.track-row-title');
  await page.getByRole('button', { name: /^Remove: 5\.2/ }).dblclick();
  await expect(titles).toHaveText(['Welcome', 'Conclusion', 'Survey']);
  for (const name of ['Finish editing', 'Edit track']) await button(page, name).click();
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(titles).toHaveText(['Welcome', /^5\.2/, 'Conclusion', 'Survey']);
  await button(page, 'Finish editing').click();

  await button(page, 'Copy with speaker notes').click();
  await expect.poll(() => copied(page)).toContain('PRIVATE');
  await button(page, 'Copy link').click();
  await expect.poll(() => copied(page)).not.toContain('PRIVATE');
});

test("a handout without answers has none, and a slide's address stays on its slide", async ({ page }) => {
  await openOwnTrack(page);
  await showHandout(page);
  const handout = page.locator('.handout');
  await expect(handout.locator('> .handout-address')).toContainText(`${ADDRESS}#track=`);
  await expect(handout.locator('.handout-slide .handout-address')).toHaveText([/^https:\/\/team.example.com\/#track=/, 'https://survey.example.com/1']);
  await expect(handout.locator('figure')).toHaveCount(1);
  await expect(handout).not.toContainText('THE ANSWER');
  await expect(page.locator('.handout-tools input')).toHaveCount(2);

  await page.getByLabel('Include answers').check();
  await expect(handout).toContainText('THE ANSWER');
  await expect(page.locator('.handout-tools input')).toHaveCount(3);
});

test('a lesson is renamed or copied, and is shared with its notes only on request', async ({ page }) => {
  const save = async (title, isCopy) => {
    await button(page, 'Edit lesson').click();
    const form = page.getByRole('dialog', { name: 'Edit lesson' });
    await form.getByLabel('Lesson title').fill(title);
    if (isCopy) await form.getByLabel('Save as a copy').check();
    await button(form, 'Share').click();
    await expect(page.locator('.scenario-title')).toHaveText(title);
  };
  await openText(page, OWN_LESSON, 0);
  await save('First');
  await save('Renamed');
  await save('Copy', true);
  const track = await page.evaluate(() => localStorage.getItem('lockstep.track.0'));
  expect(track.match(/(?<=^\| title ).*/gm)).toEqual(['Renamed', 'Copy']);

  await share(page);
  expect(`${await copied(page)} ${page.url()}`).not.toContain('Lesson%20note');
  await button(page, 'Copy with speaker notes').click();
  await expect.poll(() => copied(page)).toContain('Lesson%20note');
});
