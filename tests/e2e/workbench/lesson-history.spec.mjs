// What a reload and the browser's Back keep of a lesson: the time, answers, hints, tab and selection.
import { token } from '../diagram.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, openLesson, test, until } from '../page.mjs';
import { chooseInTools, openNotes } from '../workbench.mjs';

test.use({ chosenScreen: 'workbench' });
test.beforeEach(({ page }) => fixFrameTime(page, 100));

const POISON = '05-1-poison-message';
const OTHER = '05-2-max-reconsume';

const pausedAt = (page, time) => until(page, (now) => now.scenario === POISON && now.time === time && !now.playing);

/** Waits until the page has written its position to the address, which a link may already have. */
async function saved(page, time) {
  await expect(page).toHaveURL(new RegExp(`&t=${time}$`));
  await page.waitForFunction(() => history.state !== null);
}

async function answerAndTakeHint(page) {
  await openLesson(page, POISON, 5_000);
  await page.keyboard.press('2');
  await pausedAt(page, 5_800);
  await (await openNotes(page)).locator('.hint-button').click();
  await page.keyboard.press('Escape');
  await saved(page, 5_800);
}

async function expectNotes(page, { answers, hints }) {
  const notes = await openNotes(page);
  await expect(notes.locator('.goal')).toBeVisible();
  await expect(notes.locator('.option.is-chosen')).toHaveText(answers);
  await expect(notes.locator('.hints li')).toHaveCount(hints);
  await page.keyboard.press('Escape');
}

const KEPT = { answers: ['B2'], hints: 1 };

test('a chosen lesson starts with the first tab and the default playback', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, OTHER, 0);
  await page.getByRole('tab', { name: 'Log' }).click();
  await chooseInTools(page, 'Speed', { label: '5×' });

  await page.keyboard.press('/');
  for (const number of ['05-1', '5.1']) {
    await page.getByRole('dialog', { name: 'Scenarios' }).getByRole('searchbox').fill(number);
    await expect(page.locator('.picker-item.is-first')).toHaveAttribute('data-lesson', POISON);
  }
  await page.keyboard.press('Enter');
  await pausedAt(page, 0);
  await expect(page.locator('#panel-body')).toBeFocused();
  await expect(page.locator('.panel')).toHaveAttribute('data-tab', 'why');

  await page.locator('.tools-button').click();
  await expect(page.getByLabel('Speed').locator('option:checked')).toHaveText('1×');
  await expect(page.getByLabel('Stop at').locator('option:checked')).toHaveText('next lesson step');
});

test('a reload keeps the tab and the selection', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, POISON, 5_800);
  await token(page, 'B2').click();
  for (const [key, tab] of [['2', 'why'], ['3', 'inspect'], ['4', 'log'], ['6', 'scenario']]) {
    await page.keyboard.press(key);
    await expect(page.locator('.panel')).toHaveAttribute('data-tab', tab);
    await saved(page, 5_800);

    await page.reload();
    await pausedAt(page, 5_800);
    await expect(page.locator('.panel')).toHaveAttribute('data-tab', tab);
    if (['why', 'inspect'].includes(tab)) await expect(page.locator('#panel-body h2').first()).toContainText('B2');
  }
});

test('the answer and the hints outlast a manual action and a reload', { tag: '@slow' }, async ({ page }) => {
  await answerAndTakeHint(page);
  await token(page, 'B2').click();
  await page.locator('.details').getByRole('button', { name: /^Send B/ }).click();
  await expect(page).toHaveURL(/view=playground/);

  await page.reload();
  await page.getByTestId('leave-playground').click();
  await pausedAt(page, 5_800);
  await expectNotes(page, KEPT);
});
