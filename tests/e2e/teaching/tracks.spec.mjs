// Building and sharing a track, its handout, and a learner's progress.
import { skipToNext } from '../focus-view.mjs';
import { expect, openLesson, openText, test, until } from '../page.mjs';
import { button, download, MARKUP, openDialog, openNotes, openTrack, OWN_LESSON, OWN_TRACK, present, showHandout, upload } from '../teaching.mjs';

const LESSON = '05-1-poison-message';

// Only the workbench has the scenario picker, which leads to the tracks and the progress.
test.use({ chosenScreen: 'workbench', permissions: ['clipboard-read', 'clipboard-write'] });

test('a teacher picks, reorders and annotates lessons, and shares the track as a link and a file', { tag: '@journey' }, async ({ page }) => {
  await openText(page, OWN_LESSON, 0);
  let dialog = await openDialog(page, 'Tracks');
  await button(dialog, 'New track').click();
  await expect(dialog.getByLabel('Track name')).toBeFocused();
  await dialog.getByLabel('Track name').fill('Team 培训');
  await dialog.getByLabel('Lesson to add').selectOption(LESSON);
  for (const name of ['Add lesson', 'Add break', 'Add break', 'Add the open scenario']) await button(dialog, name).click();
  await button(dialog, 'Remove: Break').last().click();
  await button(dialog, `Move up: ${MARKUP}`).click();
  await page.keyboard.press('Enter');
  await button(dialog, 'Move down: 5.1 Poison message').click();
  await dialog.getByLabel('Minutes for Break').fill('0');
  await page.keyboard.press('Tab');
  await expect(dialog.getByRole('alert')).toContainText('whole number from 1 to 600');
  await dialog.getByLabel('Minutes for Break').fill('15');
  await button(dialog, 'Slides and notes: 5.1 Poison message').click();
  await dialog.getByLabel('Step 2').fill('Mention\nthe rebalance.');
  await button(dialog, 'Finish editing').click();
  const file = await download(page, 'Save as file');
  expect(file.name).toBe('team-培训.track');
  const source = OWN_LESSON.replace(/^(?=.)/gm, '| ');
  expect(String(file.bytes)).toBe(`track 1\ntitle Team 培训\n\nscenario\n${source}\nbreak 15\n\nlesson ${LESSON}\nnote 2 Mention the rebalance.\n`);
  await button(dialog, 'Copy with speaker notes').click();
  const link = await dialog.getByLabel('Link with speaker notes').inputValue();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(link);

  await page.reload();
  dialog = await openDialog(page, 'Tracks');
  await dialog.getByRole('button', { name: /^Team/ }).click();
  await button(dialog, 'Edit track').click();
  // The editor takes the focus on the next frame, which would cancel the confirmation.
  await expect(dialog.getByLabel('Track name')).toBeFocused();
  for (const name of ['Delete track', 'Confirm deletion']) await button(dialog, name).click();
  await expect(dialog.locator('.track-entry')).toHaveCount(4);
  await page.goto(link.slice(0, -30));
  await expect(dialog.getByRole('alert')).toContainText('incomplete or damaged');
  await page.goto(link);
  await expect(dialog.locator('.track-details h3')).toHaveText('Team 培训');
  expect((await download(page, 'Save as file')).bytes).toEqual(file.bytes);
  await upload(page, 'Open track file', 'again.track', Buffer.from(`\ufeff${String(file.bytes).replaceAll('\n', '\r\n')}`, 'utf16le'));
  await upload(page, 'Open track file', 'other.track', String(file.bytes).replace('break 15', 'break 5'));
  await expect(dialog.locator('.track-entry')).toHaveCount(6);
});

test('a teacher adds a text slide and chooses the ending of a lesson', { tag: '@slow' }, async ({ page }) => {
  const dialog = await openTrack(page, 'half-day');
  await button(dialog, 'New track').click();
  await expect(dialog.getByLabel('Track name')).toBeFocused();
  await button(dialog, 'Add text slide').click();
  await expect(dialog.getByLabel('Heading')).toBeFocused();
  for (const text of [MARKUP, 'One', '第二']) {
    await page.keyboard.type(text);
    await page.keyboard.press('Tab');
  }
  await dialog.getByLabel('Show an address').check();
  await dialog.getByLabel(/^Address/).fill('our wiki');
  await page.keyboard.press('Tab');
  await expect(dialog.getByRole('alert')).toContainText('without spaces');
  await dialog.getByLabel(/^Address/).fill('https://example.com/"<b>');
  await dialog.getByLabel('Speaker notes').fill('Welcome.');
  await dialog.getByLabel('Lesson to add').selectOption(LESSON);
  await button(dialog, 'Add lesson').click();
  await button(dialog, 'Slides and notes: 5.1 Poison message').click();
  await dialog.getByRole('checkbox', { name: 'Exercise' }).uncheck();
  await dialog.getByRole('checkbox', { name: 'Fixed run' }).check();
  await dialog.getByLabel('Note: Fixed run').fill('Watch.');
  await page.reload();
  await dialog.getByRole('button', { name: /^Untitled track/ }).click();
  const slide = `slide ${MARKUP}\ntext One\ntext 第二\naddress https://example.com/"<b>\nnote Welcome.\n`;
  expect(String((await download(page, 'Save as file')).bytes)).toBe(`track 2\n\n${slide}\nlesson ${LESSON}\nending fix\nnote fix Watch.\n`);
  await present(page);
  await expect(page.locator('.present-card :is(h1, li, p)')).toHaveText([MARKUP, 'One', '第二', 'https://example.com/"<b>#track=1a38~5.1']);
  await expect(page.locator('#x, img')).toHaveCount(0);
});

test('invalid files and full storage are reported', async ({ page }) => {
  const dialog = await openTrack(page, '20-minutes');
  await upload(page, 'Open track file', 'a.track', 'track 1\n\nlesson 05-1-poison-mesage\n');
  await expect(dialog.getByRole('alert')).toHaveText(`Cannot open a.track. Line 3: There is no lesson “05-1-poison-mesage”. Did you mean “${LESSON}”?`);
  await button(dialog, 'Edit a copy').click();
  await upload(page, 'Add scenario file', 'a.scn', 'title A\ntopc t FIFO 1 queue\n');
  await expect(dialog.getByRole('alert')).toContainText('Cannot open a.scn. Line 2:');
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await upload(page, 'Add scenario file', 'b.scn', OWN_LESSON);
  await expect(dialog.locator('.storage-warning').getByRole('alert')).toContainText('cannot be saved');
  await expect(dialog.locator('.track-row').last()).toContainText(MARKUP);
});

test('markup in a title, note or track name stays text in the handout and the notes window', async ({ page }) => {
  const dialog = await openTrack(page, '20-minutes');
  await upload(page, 'Open track file', 'markup.track', OWN_TRACK);
  await expect(dialog.locator('.track-details h3')).toHaveText(`Track ${MARKUP}`);
  await showHandout(page);
  for (const label of ['Include answers', 'Include speaker notes']) await page.getByLabel(label).check();
  await expect(page.locator('.handout').getByRole('img', { name: MARKUP })).toHaveCount(2);
  for (const start of ['Track', 'Step', 'Question', 'yes', 'Track note', 'Lesson note']) await expect(page.locator('.handout')).toContainText(`${start} ${MARKUP}`);
  await expect(page.locator('#x, img')).toHaveCount(0);
  await button(page, 'Close').click();
  await present(page);
  const notes = await openNotes(page);
  await notes.keyboard.press('PageDown');
  await expect(notes.locator('h1')).toHaveText(MARKUP);
  for (const start of ['Track', 'Step', 'Question', 'Track note', 'Lesson note']) await expect(notes.locator('.notes')).toContainText(`${start} ${MARKUP}`);
  for (const window of [page, notes]) await expect(window.locator('#x, img')).toHaveCount(0);
});

test("a learner follows a track, and a teacher's lesson counts towards it", { tag: '@slow' }, async ({ page }) => {
  const dialog = await openTrack(page, '20-minutes');
  await upload(page, 'Open track file', 'own.track', `${OWN_TRACK}lesson 5.1\n`);
  await dialog.locator('.picker-item', { hasText: MARKUP }).click();
  await until(page, (now) => now.scenario === '' && !now.playing);
  while (!(await page.locator('.option').count())) await skipToNext(page);
  await page.locator('.option').first().click();
  await page.keyboard.press('End');
  await page.locator('.scenario-button').click();
  await button(page, 'Up next: 5.1 Poison message').click();
  await until(page, (now) => now.scenario === LESSON);
  await openDialog(page, 'Tracks');
  await expect(dialog.getByRole('status')).toHaveText('1 of 2 lessons completed · 1 of 1 answer correct on the first try');
  await button(dialog, 'Leave this track').click();
  await expect(dialog.locator('.picker-item[aria-current]')).toHaveCount(0);
});

test('progress is summarized, exported, and merged on import', async ({ page }) => {
  await openLesson(page, LESSON, 5_000);
  await page.locator('.option').nth(1).click();
  await page.getByTestId('notes').click();
  await page.getByTestId('answer-again').click();
  await page.locator('.caption-body .option').first().click();
  await page.keyboard.press('End');
  const dialog = await openDialog(page, 'My progress');
  await expect(dialog.locator('tbody tr')).toHaveText(['5.1 Poison messageCompletedCorrect on retry']);
  const own = `lesson ${LESSON} completed\nanswer 1 retried\n`;
  expect(String((await download(page, 'Export progress')).bytes)).toBe(`progress 1\n${own}`);
  const [before, after] = ['lesson 01-1-orders-on-four-queues completed\nanswer 1 correct\n', 'lesson 99-1-future started\n'];
  await upload(page, 'Import progress', 'bad.txt', `progress 1\n${after}answer one correct\n`);
  await expect(dialog.getByRole('alert')).toContainText('Cannot open bad.txt. Line 3: Write this line as');
  await expect(dialog.locator('tbody tr')).toHaveCount(1);
  await upload(page, 'Import progress', 'good.txt', `progress 1\n${before}lesson ${LESSON} started\n${after}`);
  await expect(dialog.locator('.results-summary')).toHaveText(/^2 of \d+ lessons completed · 1 of 2 answers correct on the first try$/);
  expect(String((await download(page, 'Export progress')).bytes)).toBe(`progress 1\n${before}${own}${after}`);
  await page.keyboard.press('Escape');
  await expect(page.locator('.scenario-button')).toBeFocused();
  await page.keyboard.press('/');
  await expect(page.locator('.picker-mark.is-done')).toHaveCount(2);
});
