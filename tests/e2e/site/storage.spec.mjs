// Nothing that a user enters is lost without a message: in two tabs, across a reload, and when
// browser storage is full, blocked or unreadable.
import AxeBuilder from '@axe-core/playwright';
import { openAt } from '../focus-view.mjs';
import { showView } from '../header.mjs';
import { expect, openLesson, openText, test, until } from '../page.mjs';
import { button, download, openDialog, OWN_LESSON, upload } from '../teaching.mjs';

const LESSON = '05-1-poison-message';
const TRACK = `track 1\ntitle Team\n\nlesson ${LESSON}\n`;
const DRAFT = 'title My draft\ntopic unfinished';

test.use({ chosenScreen: 'workbench', viewport: { width: 1440, height: 900 } });

const warning = (within) => within.getByRole('region', { name: 'Unsaved changes' });
const saved = async (page, label) => String((await download(page, label)).bytes);
const stored = (page, key) => page.evaluate((key) => localStorage.getItem(key), key);
const store = (page, items) => page.evaluate((items) => void Object.assign(localStorage, items), items);

/** Fills a storage area up to the browser's quota. */
const fill = (page, area = 'localStorage') =>
  page.evaluate((area) => {
    for (let size = 2 ** 22; size >= 1; size /= 2) {
      try {
        window[area].setItem('filler', (window[area].getItem('filler') ?? '') + 'x'.repeat(size));
      } catch {
        // Full for this size; a smaller one may fit.
      }
    }
  }, area);

/** Denies access to both storage areas, as a browser that blocks site data does. */
function block() {
  const get = () => {
    throw new DOMException('denied', 'SecurityError');
  };
  for (const area of ['localStorage', 'sessionStorage']) Object.defineProperty(window, area, { get });
}

const FAULTS = { full: (page) => fill(page), blocked: (page) => page.evaluate(block) };

async function newTab(context, ms = 0) {
  const tab = await context.newPage();
  await openLesson(tab, LESSON, ms);
  return tab;
}

async function editTrack(page) {
  const dialog = await openDialog(page, 'Tracks');
  await dialog.getByRole('button', { name: /^Team/ }).click();
  await button(dialog, 'Edit track').click();
  await expect(dialog.getByLabel('Track name')).toBeFocused();
  return dialog;
}

async function openStoredTrack(page, text = TRACK) {
  await openLesson(page, LESSON, 0);
  await store(page, { 'lockstep.tracks': '1', 'lockstep.track.0': text });
  return editTrack(page);
}

const openNotes = (dialog) => button(dialog, 'Slides and notes: 5.1 Poison message').click();

async function openEditor(page) {
  await page.locator('#tab-scenario').click();
  return page.getByTestId('editor');
}

async function openRecent(page, name) {
  await button(page, 'Recent').click();
  await page.getByRole('dialog', { name: 'Recent scenarios' }).getByRole('button', { name }).click();
}

test.describe('tracks', () => {
  test('two tabs edit the same track in turn', async ({ page, context }) => {
    const first = await openStoredTrack(page);
    const second = await editTrack(await newTab(context));
    await openNotes(first);
    await first.getByLabel('Step 1').fill('A note');
    await button(first, 'Add break').click();
    await expect(second.locator('.track-row')).toHaveCount(2);
    await second.getByLabel('Track name').fill('Team two');
    await expect(first.getByLabel('Track name')).toHaveValue('Team two');
    expect(await stored(page, 'lockstep.track.0')).toBe(`${TRACK.replace('Team', 'Team two')}note 1 A note\n\nbreak 10\n`);
  });

  test('a change that this tab has missed is kept beside its own', async ({ page }) => {
    const dialog = await openStoredTrack(page);
    // A tab gets no `storage` event for its own writes, or while it is suspended.
    await store(page, { 'lockstep.track.0': `${TRACK}note 1 Theirs\n` });
    await page.keyboard.press('End');
    await page.keyboard.type(' two');
    await expect(dialog.getByRole('alert')).toContainText('also changed in another tab');
    await expect(dialog.locator('.track-entry b', { hasText: 'Team' })).toHaveText(['Team', 'Team two']);
    expect(await stored(page, 'lockstep.track.0')).toContain('Theirs');
  });

  for (const [label, typed, kept] of [['Step 2', 'Two  words ', 'Two words'], ['Track name', 'Team two ', 'Team two'], [/^Minutes for/, '25', '25']]) {
    test(`a reload during typing keeps the field ${label}`, { tag: '@slow' }, async ({ page }) => {
      const dialog = await openStoredTrack(page);
      await openNotes(dialog);
      await dialog.getByLabel(label).clear();
      await dialog.getByLabel(label).pressSequentially(typed);
      await expect(dialog.getByLabel(label)).toHaveValue(typed);
      await page.reload();
      await openNotes(await editTrack(page));
      await expect(dialog.getByLabel(label)).toHaveValue(kept);
    });
  }

  test('retyping a note removes its translation, and leaves the next note alone', async ({ page }) => {
    const notes = 'note 1 One\nzh 一\nnote 1 Two\nnote 1 Three\n';
    const dialog = await openStoredTrack(page, TRACK + notes);
    await openNotes(dialog);
    for (const [index, text] of ['First', 'Second', 'Third'].entries()) {
      await dialog.getByLabel('Step 1').nth(index).clear();
      await page.keyboard.type(text);
    }
    expect(await stored(page, 'lockstep.track.0')).toBe(`${TRACK}note 1 First\nnote 1 Second\nnote 1 Third\n`);
  });

  test('a stored track that does not parse is listed with its error, and can be saved and deleted', async ({ page }) => {
    const text = `${TRACK}note 99 For a step that is gone\n`;
    await openLesson(page, LESSON, 0);
    await store(page, { 'lockstep.tracks': '1', 'lockstep.track.0': text });
    const dialog = await openDialog(page, 'Tracks');
    await dialog.getByRole('button', { name: 'Team Cannot be opened' }).click();
    await expect(dialog.locator('.track-details')).toContainText(/Line 5: This lesson has \d steps/);
    expect(await saved(page, 'Save as file')).toBe(text);
    for (const name of ['Delete', 'Confirm deletion']) await button(dialog, name).click();
    await expect(dialog.locator('.track-entry')).toHaveCount(4);
  });
});

test.describe('results', () => {
  test('answers are recorded beside stored progress that does not parse', async ({ page }) => {
    await openLesson(page, LESSON, 5_000);
    await store(page, { 'lockstep.results': 'progress 9\n' });
    await page.locator('.option').first().click();
    const dialog = await openDialog(page, 'My progress');
    await expect(dialog.locator('tbody tr')).toContainText('Correct');
    await expect(dialog.locator('.unreadable')).toContainText('Line 1: This file uses format 9');
    expect(await saved(page, 'Save as file')).toBe('progress 9\n');
  });

  test('an answer in another tab appears in the open dialog', { tag: '@slow' }, async ({ page, context }) => {
    await openLesson(page, LESSON, 0);
    const dialog = await openDialog(page, 'My progress');
    await (await newTab(context, 5_000)).locator('.option').first().click();
    await expect(dialog.locator('tbody tr')).toContainText('Correct');
  });
});

test.describe('drafts', () => {
  test('a draft outlives its tab', async ({ page, context }) => {
    const tab = await newTab(context);
    await (await openEditor(tab)).fill(DRAFT);
    await tab.keyboard.type(' FIFO');
    await expect(button(tab, 'Recent')).toBeHidden();
    await tab.close();
    await openLesson(page, '05-2-max-reconsume', 0);
    const editor = await openEditor(page);
    await openRecent(page, /^My draft Draft · 2 lines/);
    await expect(editor).toHaveValue(`${DRAFT} FIFO`);
  });

  const REPLACEMENTS = {
    Open: (page) => upload(page, 'Open', 'other.scn', OWN_LESSON),
    Reset: (page) => button(page, 'Reset').click(),
    New: (page) => button(page, 'New').click(),
    'a link': (page) => openText(page, 'topic t FIFO 1 queue\n', 0),
    'a link with errors': (page) => page.goto('./#x=topc'),
  };
  for (const [cause, replace] of Object.entries(REPLACEMENTS)) {
    test(`a draft can be recovered after ${cause}`, async ({ page }) => {
      await openLesson(page, LESSON, 0);
      const editor = await openEditor(page);
      await editor.fill(DRAFT);
      await replace(page);
      await expect(editor).not.toHaveValue(DRAFT);
      await editor.fill('title Later');
      await openRecent(page, /^My draft/);
      await expect(editor).toHaveValue(DRAFT);
      await expect(page.locator('.editor-bar')).toContainText('Your previous draft is under Recent.');
      await openRecent(page, /^Later/);
      await expect(editor).toHaveValue('title Later');
    });
  }

  test('a scenario that was run stays in the list until it is deleted', { tag: '@slow' }, async ({ page }) => {
    await openLesson(page, LESSON, 0);
    const editor = await openEditor(page);
    await editor.fill('title Mine\ntopic t FIFO 1 queue\n');
    await page.getByTestId('run').click();
    await until(page, (now) => now.scenario === '');
    await editor.fill(DRAFT);
    await button(page, 'Recent').click();
    const dialog = page.getByRole('dialog', { name: 'Recent scenarios' });
    await expect(dialog.getByRole('listitem')).toHaveText([/^MineRun/]);
    expect((await new AxeBuilder({ page }).include('.recent').analyze()).violations).toEqual([]);
    for (const name of ['Delete', 'Confirm deletion']) await button(dialog, name).click();
    await expect(dialog.getByRole('listitem')).toHaveCount(0);
  });

  test('the warning lasts while a draft cannot be saved', { tag: '@slow' }, async ({ page }) => {
    await openLesson(page, LESSON, 5_000);
    const editor = await openEditor(page);
    await fill(page, 'sessionStorage');
    await editor.fill(`${DRAFT} 1`);
    await expect(warning(page)).toContainText('cannot be saved');
    await page.evaluate(() => sessionStorage.removeItem('filler'));
    await editor.fill(`${DRAFT} 2`);
    await expect(warning(page)).toHaveCount(0);
    await page.evaluate(block);
    await editor.fill(`${DRAFT} 3`);
    await openLesson(page, '05-2-max-reconsume', 0);
    expect(await saved(page, 'my-draft.scn')).toBe(`${DRAFT} 3`);
    await openLesson(page, LESSON, 0);
    // The choice of screen is a setting, which blocked storage forgets.
    await showView(page, 'Workbench');
    await expect(await openEditor(page)).toHaveValue(`${DRAFT} 3`);
  });
});

test.describe('bookmarks', () => {
  const times = (page) => page.locator('.tl-bookmark').evaluateAll((marks) => marks.map((mark) => mark.dataset.at));

  test('two tabs add to the same list', { tag: '@slow' }, async ({ page, context }) => {
    await openLesson(page, LESSON, 1_000);
    const tab = await newTab(context, 3_000);
    await page.keyboard.press('m');
    // The browser needs a few milliseconds to pass a write on, less than a user needs to change tabs.
    await expect.poll(() => stored(tab, `lockstep.bookmarks.${LESSON}`)).toBe('1000');
    await tab.keyboard.press('m');
    for (const each of [page, tab]) await expect.poll(() => times(each)).toEqual(['1000', '3000']);
  });

  test('there can be more than 200', { tag: '@slow' }, async ({ page }) => {
    const earlier = Array.from({ length: 200 }, (_, index) => index).join(' ');
    await openLesson(page, '05-2-max-reconsume', 0);
    await store(page, { [`lockstep.bookmarks.${LESSON}`]: earlier });
    await openLesson(page, LESSON, 3_000);
    await page.keyboard.press('m');
    await expect.poll(() => stored(page, `lockstep.bookmarks.${LESSON}`)).toBe(`${earlier} 3000`);
    await page.reload();
    await expect.poll(() => times(page)).toContain('3000');
  });

  test("another scenario does not take over the lesson's", async ({ page }) => {
    await openLesson(page, LESSON, 3_000);
    await page.keyboard.press('m');
    await expect.poll(() => times(page)).toEqual(['3000']);
    await (await openEditor(page)).fill(OWN_LESSON);
    await page.getByTestId('run').click();
    await until(page, (now) => now.scenario === '');
    await expect.poll(() => times(page)).toEqual([]);
  });

  test('those of a custom scenario survive an edit and a reload', { tag: '@slow' }, async ({ page }) => {
    await openText(page, OWN_LESSON, 1_000);
    await page.keyboard.press('m');
    await (await openEditor(page)).fill(`${OWN_LESSON}about edited\n`);
    await page.getByTestId('run').click();
    await expect(page).toHaveURL(/edited/);
    await page.reload();
    await expect.poll(() => times(page)).toEqual(['1000']);
  });
});

for (const [fault, cause] of Object.entries(FAULTS)) {
  test.describe(`with ${fault} storage`, () => {
    test('an answer and a bookmark are kept, and leaving the page asks first', async ({ page }) => {
      await openLesson(page, LESSON, 5_000);
      await cause(page);
      await page.locator('.option').first().click();
      await page.keyboard.press('m');
      expect(await saved(page, `lockstep-bookmarks-${LESSON}.txt`)).toMatch(/^00:0\d\.\d{3}\n$/);
      const dialog = await openDialog(page, 'My progress');
      await expect(dialog.locator('tbody tr')).toContainText('Correct');
      await expect(warning(dialog)).toBeVisible();
      expect(await saved(page, 'Export progress')).toContain('answer 1 correct');
      const [question] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
      expect(question.type()).toBe('beforeunload');
      await question.dismiss();
    });

    test('a track and its warning outlive the editor and the dialog', { tag: '@slow' }, async ({ page }) => {
      await openLesson(page, LESSON, 0);
      await cause(page);
      const dialog = await openDialog(page, 'Tracks');
      await upload(page, 'Open track file', 'team.track', TRACK);
      for (const name of ['Edit track', 'Add break', 'Finish editing']) await button(dialog, name).click();
      await expect(warning(dialog)).toBeVisible();
      await button(dialog, 'Close').click();
      expect(await saved(page, 'team.track')).toBe(`${TRACK}\nbreak 10\n`);
      await editTrack(page);
      await expect(dialog.locator('.track-row')).toHaveCount(2);
    });
  });
}

test('the warning ends when another tab makes room', { tag: '@slow' }, async ({ page, context }) => {
  await openLesson(page, LESSON, 5_000);
  const tab = await newTab(context);
  await fill(page);
  await page.locator('.option').first().click();
  await expect(warning(page)).toBeVisible();
  await tab.evaluate(() => localStorage.removeItem('filler'));
  await expect(warning(page)).toHaveCount(0);
  expect(await stored(page, 'lockstep.results')).toContain('answer 1 correct');
});

test.describe('the focus view on a phone', () => {
  test.use({ chosenScreen: null, welcomed: false, viewport: { width: 390, height: 800 } });

  test('blocked storage is reported after the first answer, below the controls', { tag: '@slow' }, async ({ page }) => {
    await page.addInitScript(block);
    await openAt(page, LESSON, 't=5000');
    const option = page.locator('.focus-view .option').first();
    await expect(option).toBeVisible();
    await expect(warning(page)).toHaveCount(0);
    await option.click();
    expect(await saved(page, 'lockstep-progress.txt')).toContain('answer 1 correct');
    const [view, bar] = [await page.locator('.focus-view').boundingBox(), await warning(page).boundingBox()];
    expect([view.y + view.height, bar.y + bar.height]).toEqual([bar.y, 800]);
    expect((await new AxeBuilder({ page }).include('.storage-warning').analyze()).violations).toEqual([]);
  });
});
