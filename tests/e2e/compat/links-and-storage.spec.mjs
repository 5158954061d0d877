// Links and browser storage of the released versions open whole.
import { expectRun, recorded, restoreTab } from './recordings.mjs';
import { expect, openLesson, test } from '../page.mjs';
import { openNotes } from '../workbench.mjs';

const { local, tabs } = recorded('storage');

const POISON = '05-1-poison-message';
// The recording abbreviates the comments that make a text too long for the address.
const PADDING = `# ${'-'.repeat(200)}\n`.repeat(170);

test.use({ viewport: { width: 1440, height: 900 }, chosenScreen: 'workbench' });

const chosenOption = (page) => page.locator('#lesson-notes .option[aria-pressed=true]');
const bookmarks = (page) => page.locator('.tl-bookmark').evaluateAll((marks) => marks.map((mark) => mark.dataset.at));

const restore = (page, tab) =>
  restoreTab(page, local, { ...tab, historyState: tab.historyState?.replace('{padding}', encodeURIComponent(PADDING)) ?? null });

test('settings, layout, bookmarks and progress are restored', { tag: '@journey' }, async ({ page }) => {
  await restore(page, tabs.lesson);
  const root = page.locator('html');
  await expect(root).toHaveAttribute('data-theme', 'dark');
  await expect(root).toHaveAttribute('lang', 'zh-CN');
  await expect(root).toHaveAttribute('data-no-legend');
  await expect(root).toHaveCSS('--panel-chosen', `${local['lockstep.panel']}px`);
  await expect(root).toHaveCSS('--timeline-chosen', `${local['lockstep.timeline']}px`);
  await expect(page.locator('.tl-rows-select select')).toHaveJSProperty('selectedIndex', 2);
  await expect.poll(() => bookmarks(page)).toEqual(['3000', '5800']);
  await page.locator('.scenario-button').click();
  await expect(page.locator('[data-lesson="05-2-max-reconsume"] .picker-mark')).toHaveClass(/is-done/);
  await expect(page.locator('[data-lesson="04-2-clean-stop"] .picker-mark')).toHaveClass(/is-begun/);
});

test('a lesson keeps its answer, hints, selection and panel tab', async ({ page }) => {
  await restore(page, tabs.lesson);
  await expect(page.locator('.panel')).toHaveAttribute('data-tab', 'inspect');
  await expect(page.locator('#panel-body h2').first()).toContainText('B2');
  await openNotes(page);
  await expect(chosenOption(page)).toHaveAttribute('data-option', '2');
  await expect(page.locator('.hints li')).toHaveCount(2);
});

test('an edited lesson stays tied to the lesson and its answer', async ({ page }) => {
  await restore(page, tabs.editedLesson);
  await openNotes(page);
  await expect(chosenOption(page)).toHaveAttribute('data-option', '2');
  await page.getByTestId('back-to-lesson').click();
  await expect(page.locator('body')).toHaveAttribute('data-scenario', POISON);
});

test("a user's own text keeps its answer and its draft", async ({ page }) => {
  await restore(page, tabs.ownText);
  await expect(page.getByTestId('editor')).toHaveValue('# Draft of my own text\n');
  await openNotes(page);
  await expect(chosenOption(page)).toHaveAttribute('data-option', '2');
});

test('a text too long for the address is read from the history entry', async ({ page }) => {
  await restore(page, tabs.longText);
  await page.locator('#tab-scenario').click();
  expect(await page.getByTestId('editor').inputValue()).toContain(PADDING);
});

test('a run that was playing resumes at the time when the page was left', async ({ page }) => {
  const time = Number.parseInt(tabs.playing.session['lockstep.left'], 10);
  await restore(page, tabs.playing);
  await expectRun(page, { time });
});

test('the draft that was being edited reopens in the editor', async ({ page }) => {
  await restore(page, tabs.openDraft);
  await expect(page.getByTestId('editor')).toHaveValue(`# Draft of ${POISON}\n`);
});

test('the draft that was being edited in commit b5a7f928 reopens in the editor', async ({ page }) => {
  const later = recorded('b5a7f928/storage');
  await restoreTab(page, {}, later.tabs.openDraft);
  await expect(page.getByTestId('editor')).toHaveValue(`# Draft of ${POISON}\n`);
});

test("the recent scenarios and a custom scenario's bookmarks of commit c08e6805 are restored", async ({ page }) => {
  const { ownText } = recorded('c08e6805/storage').tabs;
  await restoreTab(page, ownText.local, ownText);
  await expect.poll(() => bookmarks(page)).toEqual(['1500']);
  await page.locator('#tab-scenario').click();
  await page.getByRole('button', { name: 'Recent', exact: true }).click();
  const entries = page.getByRole('dialog', { name: 'Recent scenarios' }).getByRole('listitem');
  await expect(entries).toHaveText([/^Third\s*Draft/, /^Second\s*Discarded/, /^First\s*Run/]);
  await entries.first().getByRole('button').first().click();
  await expect(page.getByTestId('editor')).toHaveValue('title Third\n');
});

// A draft's key is the hash of the lesson's released text, so every lesson has to be checked.
test('every released lesson finds its draft', async ({ page }) => {
  test.slow();
  await restore(page, tabs.drafts);
  for (const draft of Object.values(tabs.drafts.session)) {
    const id = draft.replace('# Draft of ', '').trim();
    await openLesson(page, id, 0);
    await page.locator('#tab-scenario').dispatchEvent('click');
    await expect(page.getByTestId('editor'), `the draft of ${id}`).toHaveValue(draft);
  }
});
