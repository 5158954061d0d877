// A lesson's hints and notes, and its exercise in the editor.
import { readFileSync } from 'node:fs';

import { caption, openAt } from '../focus-view.mjs';
import { share } from '../header.mjs';
import { expect, openLesson, test, until } from '../page.mjs';
import { sampleLessons } from '../sampling.mjs';
import { openNotes } from '../workbench.mjs';

test.use({ chosenScreen: 'workbench' });

const NEIGHBOUR = '05-5-neighbour-pays';
const EDITED_TITLE = '5.5 Two message groups sharing a queue (edited)';
const editor = (page) => page.getByTestId('editor');
const addQueue = (source) => source.replace('FIFO 1 queue', 'FIFO 2 queues');

async function revealHints(page) {
  const notes = await openNotes(page);
  for (const count of [1, 2, 3]) {
    await notes.getByRole('button', { name: `Hint ${count} of 3` }).press('Enter');
    await expect(notes.locator('.hints li')).toHaveCount(count);
  }
  return notes;
}

/** Edits and runs the source, starting from the open notes. */
async function runEdited(page, edit) {
  await page.getByTestId('change-text').press('Enter');
  await editor(page).fill(edit(await editor(page).inputValue()));
  await page.keyboard.press('Control+Enter');
  await until(page, (now) => now.scenario === '');
}

async function goToEnd(page) {
  await editor(page).blur();
  await page.keyboard.press('End');
}

test('the notes have the hints, the sources and the fixed version', { tag: '@journey' }, async ({ page }) => {
  await openAt(page, NEIGHBOUR, 'b=1');
  const notes = await revealHints(page);
  await expect(notes.locator('.hints li code')).toHaveText(['topic', '1 queue', '2 queues']);
  await expect(notes.locator('.hint-button')).toBeHidden();
  await expect(notes.getByTestId('change-text')).toBeFocused();
  await expect(notes.locator('.goal.is-reached')).toHaveCount(0);
  await expect(notes).toContainText('Why must message group B wait when only message group A has a failing message?');
  await expect(notes).toContainText('which never fail');
  await expect(notes.getByRole('link', { name: 'alibaba/rocketmq #23' })).toHaveAttribute('href', /^https:/);

  for (const [version, id] of [['fixed', `${NEIGHBOUR}-repaired`], ['original', NEIGHBOUR]]) {
    await notes.getByRole('button', { name: `Open the ${version} version` }).click();
    await until(page, (now) => now.scenario === id);
    await openNotes(page);
  }
  await expect(notes.locator('.hints li')).toHaveCount(3);
});

test('the editor opens at the line that the last hint names', async ({ page }) => {
  await openLesson(page, '05-8-wrong-answer', 11_000);
  await (await revealHints(page)).getByTestId('change-text').click();
  await expect(editor(page)).toBeFocused();
  expect(await editor(page).evaluate((field) => field.value.slice(field.selectionStart))).toMatch(/^at +2s +A1 fails once/);
  await expect.poll(() => page.locator('.editor-scroll').evaluate((area) => area.scrollTop)).toBeGreaterThan(0);
});

test("without a hint, the editor opens at the lesson's first action", async ({ page }) => {
  await openAt(page, '01-3-offsets-and-lag', 'b=1');
  await page.getByRole('tab', { name: 'Scenario' }).click();
  const first = (await editor(page).inputValue()).split('\n').findIndex((line) => line.startsWith('at '));
  await expect(page.locator('.editor-gutter li').nth(first)).toBeInViewport();
});

test('an edit that keeps the order by luck does not achieve the goal', async ({ page }) => {
  await openAt(page, 'core-03-sending-in-order', 'b=1&view=workbench');
  await openNotes(page);
  await runEdited(page, (source) => source.replace(/^at 3\.5s/m, 'at 7s'));

  await expect(page.locator('.reached-card')).toContainText('Works only this time.');
  await expect(page.locator('.reached-card [data-opens]')).toHaveCount(0);
});

test('following the last hint reaches the goal, and keeps the lesson and its hints', async ({ page }) => {
  await openAt(page, NEIGHBOUR, 'b=1');
  const notes = await revealHints(page);
  await runEdited(page, addQueue);
  await expect(page.getByTestId('editor-hint')).toContainText('replace 1 queue with 2 queues');
  await expect(page.locator('.reached-card')).toContainText('Goal achieved');
  await expect(page.locator('.reached-card [data-opens="05-6-dead-letter-again"]')).toBeVisible();
  await expect(page.locator('.verdict.fails')).toHaveCount(0);
  await expect(page.locator('.verdict.was').first()).toContainText('passed before your edit');
  await expect(page.locator('.scenario-title')).toHaveText(EDITED_TITLE);

  await goToEnd(page);
  await expect(caption(page).getByTestId('reached')).toBeVisible();
  await openNotes(page);
  await expect(notes.locator('.goal.is-reached .hints li')).toHaveCount(3);
  await expect(notes.getByTestId('change-text')).toBeVisible();
  await expect(notes.getByTestId('changed')).toContainText('the run diverges from the original at 00:03.000');

  await notes.getByTestId('back-to-lesson').click();
  await until(page, (now) => now.scenario === NEIGHBOUR);
  await openNotes(page);
  await expect(notes.locator('.goal')).toBeVisible();
  await expect(notes.getByTestId('changed')).toHaveCount(0);
});

test("an edit that takes effect after the lesson's own end is reported", { tag: '@slow' }, async ({ page }) => {
  await openAt(page, '01-3-offsets-and-lag', 'b=1');
  await openNotes(page);
  await runEdited(page, (source) => `${source.replace('75s', '95s')}\nat 70s reset billing in q0 to offset 0\n`);
  await openNotes(page);
  await expect(page.getByTestId('changed')).toContainText(/the run diverges from the original at 01:(1[5-9]|[23]\d)\.\d+/);
});

test('a link to an edited lesson keeps the tab and leads back to the original', { tag: '@slow' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openAt(page, NEIGHBOUR, 'b=1');
  await openNotes(page);
  await runEdited(page, addQueue);
  await share(page);
  const link = await page.evaluate(() => navigator.clipboard.readText());

  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.locator('.scenario-title')).toHaveText(EDITED_TITLE);
  await expect(page.locator('#tab-scenario')).toHaveAttribute('aria-selected', 'true');
  await (await openNotes(page)).getByTestId('back-to-lesson').click();
  await until(page, (now) => now.scenario === NEIGHBOUR);
});

/** The edit that solves each exercise, from the list of the native tests. */
const SOLUTIONS = readFileSync(new URL('../../data/lesson-changes.txt', import.meta.url), 'utf8')
  .split(/^== /m)
  .slice(1)
  .map((section) => section.trimEnd().split('\n'))
  .filter(([heading]) => heading.endsWith(' goal'))
  .map(([heading, ...lines]) => ({
    id: heading.split(' ')[0],
    removed: lines.filter((line) => line.startsWith('- ')).map((line) => line.slice(2)),
    added: lines.filter((line) => line.startsWith('+ ')).map((line) => line.slice(2)),
  }));

/** Removes the comment and the alignment of a line. */
const normalize = (line) => line.split(' #')[0].trim().split(/\s+/).join(' ');

/** Applies a solution, and drops the expectations of the original run. */
function solve(source, { removed, added }) {
  const lines = source.split('\n').filter((line) => !line.startsWith('expect '));
  for (const unwanted of removed) {
    const index = lines.findIndex((line) => normalize(line) === normalize(unwanted));
    expect(index, `no line \`${unwanted}\``).toBeGreaterThanOrEqual(0);
    lines.splice(index, 1);
  }
  return [...lines, ...added, ''].join('\n');
}

const sampled = sampleLessons([...new Set(SOLUTIONS.map(({ id }) => id))].sort());

for (const solution of SOLUTIONS.filter(({ id }) => sampled.includes(id))) {
  test(`the goal of ${solution.id} is reached in the editor`, { tag: '@slow' }, async ({ page }) => {
    await openAt(page, solution.id, 'b=1');
    const notes = await openNotes(page);
    await runEdited(page, (source) => solve(source, solution));
    await goToEnd(page);
    await openNotes(page);
    await expect(notes.locator('.goal')).not.toHaveCount(0);
    await expect(notes.locator('.goal:not(.is-reached)')).toHaveCount(0);
  });
}
