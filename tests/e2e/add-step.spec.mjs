// "Add a step here": from a playground run to a lesson, without the scenario language.
import { readFileSync } from 'node:fs';
import { expect, openLesson, openText, test, until } from './page.mjs';
import { button, MARKUP, openDialog, openNotes, present } from './teaching.mjs';

const TEMPLATE = readFileSync(new URL('../../src/i18n/new/en.scn', import.meta.url), 'utf8');

async function openForm(page) {
  await button(page, 'Add a step here').click();
  const form = page.getByRole('dialog', { name: 'Add a step here' });
  await expect(form.getByLabel('Caption')).toBeFocused();
  return form;
}

test('a new scenario gets a title and steps, and is presented with notes from a track', async ({ page }) => {
  await openText(page, TEMPLATE, 3_100);
  const form = await openForm(page);
  await form.getByLabel('Caption').fill('Order # 1 arrives.');
  await form.getByLabel('Speaker note').fill('Point at A1.');
  await form.getByLabel('Lesson title').fill(MARKUP);
  await button(form, 'Add step').click();
  await expect(form.getByRole('alert')).toContainText('would hide the rest');
  await form.getByLabel('Caption').fill(`A1 arrives. ${MARKUP}`);
  await button(form, 'Add step').click();
  await expect(page.locator('.narration-text')).toHaveText(`A1 arrives. ${MARKUP}`);
  await until(page, (now) => now.time === 3_100 && !now.playing);

  await page.keyboard.press('End');
  await openForm(page);
  await expect(form.getByLabel('Lesson title')).toHaveCount(0);
  await form.getByLabel('Caption').fill('All done.');
  await button(form, 'Add step').click();
  await expect(page.locator('.narration-beat')).toHaveCount(2);

  await page.reload();
  const dialog = await openDialog(page, 'Tracks');
  for (const name of ['New track', 'Add the open scenario', 'Finish editing']) await button(dialog, name).click();
  await present(page);
  await expect(page.locator('.present-card')).toHaveText(MARKUP);
  const notes = await openNotes(page);
  await page.keyboard.press('PageDown');
  await until(page, (now) => now.time === 3_100);
  await expect(notes.locator('[data-part=notes] p')).toHaveText('Point at A1.');
  await expect(notes.locator('[data-part=next]')).toContainText('All done.');
  await expect(page.locator('#x, img')).toHaveCount(0);
});

test('a time has one step, Undo removes it, and a built-in lesson offers none', async ({ page }) => {
  await openText(page, TEMPLATE, 3_100);
  const form = await openForm(page);
  await form.getByLabel('Caption').fill('One.');
  await button(form, 'Add step').click();
  await openForm(page);
  await expect(form.getByRole('alert')).toContainText('already a step');
  await page.keyboard.press('Escape');
  await expect(button(page, 'Add a step here')).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(page.locator('.narration-beat')).toHaveCount(0);
  await openLesson(page, '05-1-poison-message', 4_900);
  await expect(button(page, 'Add a step here')).toHaveCount(0);
});
