// Helpers for the specs of tracks, presentation and export.
import { readFile } from 'node:fs/promises';
import { expect, until } from './page.mjs';

export const MARKUP = '<b id=x>"&amp;</title></text><img src=x>';

/** A lesson with markup in every text. */
export const OWN_LESSON = `title ${MARKUP}
topic orders FIFO 2 queues
series A message-group order-1
group billing reads orders orderly, handles in 500ms
producer p1 selects by hash
consumer c1 in billing
at 1s p1 sends A1 A2
run until 5s
beat 1.2s Step ${MARKUP}
note Lesson note ${MARKUP}
ask 1.3s Question ${MARKUP}?  yes ${MARKUP} * | no
beat 3s Both are done.
`;

export const OWN_TRACK = `track 1
title Track ${MARKUP}

scenario
${OWN_LESSON.replace(/^(?=.)/gm, '| ')}note 1 Track note ${MARKUP}
`;

export const button = (within, name) => within.getByRole('button', { name, exact: true });

/** Presses a Next button if a passage is playing. The check and the press are one task, so it cannot end in between. */
export const finishPassage = (next) => next.evaluate((element) => document.body.dataset.playing === 'true' && element.click());

export const slidePicker = (page) => page.getByRole('combobox', { name: 'Go to slide' });

/** Chooses the first slide whose name matches, and returns its name. */
export async function jump(page, pattern) {
  const label = await slidePicker(page).locator('option', { hasText: pattern }).first().textContent();
  await slidePicker(page).selectOption({ label });
  return label;
}

/** Opens a dialog through the picker. */
export async function openDialog(page, name) {
  await page.locator('.scenario-button').click();
  await button(page, name).click();
  const dialog = page.getByRole('dialog', { name, exact: true });
  await expect(dialog).toBeVisible();
  return dialog;
}

/** Opens the tracks dialog with a built-in track selected. */
export async function openTrack(page, id) {
  await page.goto(`./#track=${id}`);
  const dialog = page.getByRole('dialog', { name: /^(Tracks|学习路线)$/ });
  await expect(dialog).toBeVisible();
  return dialog;
}

/** The address for participants. No test requests it. */
export const ADDRESS = 'https://lockstep.example.com/';

export const addressDialog = (page) => page.locator('.address-dialog');

/** Enters the address for participants, if the slide or handout that has just opened asks for it. */
export async function giveAddress(page) {
  if ((await addressDialog(page).count()) === 0) return;
  await addressDialog(page).getByRole('textbox').fill(ADDRESS);
  await page.keyboard.press('Enter');
  await expect(addressDialog(page)).toHaveCount(0);
}

/** Opens the handout of the selected track. */
export async function showHandout(page) {
  await button(page, 'Print handout').click();
  await expect(page.locator('.handout')).toBeVisible();
  await giveAddress(page);
}

/** Presents the selected track. */
export async function present(page) {
  await page.locator('.track-present').click();
  await expect(page.locator('#app > [data-slide]')).toHaveAttribute('data-slide', /^(intro|text)$/);
  await until(page, (now) => now.time === 0 && !now.playing);
  await giveAddress(page);
}

export async function openNotes(page) {
  const [notes] = await Promise.all([page.waitForEvent('popup'), button(page, 'Speaker notes').click()]);
  await expect(notes.locator('.notes')).toBeVisible();
  return notes;
}

/** Presses a button that asks for a file, and chooses one with this content. */
export async function upload(page, label, name, content) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, label).click()]);
  await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });
}

/** Presses a button that saves a file, and returns the file's name and bytes. */
export async function download(page, label) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

const read = (path) => readFile(new URL(`../../www/${path}`, import.meta.url), 'utf8');

const UNITS = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const milliseconds = (time) => [...time.matchAll(/([\d.]+)([a-z]+)/g)].reduce((sum, [, count, unit]) => sum + count * UNITS[unit], 0);

/** Lists the slides that a built-in track must have, from its file and those of its lessons. */
export async function slidesOf(id) {
  const slides = [];
  const items = async (track) => (await read(`tracks/${track}.track`)).split(/^(?=lesson |break |slide )/m).slice(1);
  for (let item of await items(id)) {
    const note = (target, nth = 0) => [...item.matchAll(new RegExp(`^note ${target}(.*)`, 'gm'))][nth]?.[1].replaceAll('`', '');
    const lesson = /^lesson (\S+)/.exec(item)?.[1];
    if (!lesson) {
      const heading = /^slide (.*)/.exec(item)?.[1];
      slides.push(heading ? { name: 'text', heading, note: note('') } : { name: 'break' });
      continue;
    }
    const borrowed = /^notes (\S+)/m.exec(item)?.[1];
    if (borrowed) item += (await items(borrowed)).find((other) => other.startsWith(`lesson ${lesson}\n`));
    let [steps, questions] = [0, 0];
    slides.push({ lesson, name: 'intro', note: note('intro ') });
    const statements = [...(await read(`lessons/${lesson}.scn`)).matchAll(/^(beat|ask) +(\S+) +(.*)/gm)];
    statements.sort((a, b) => milliseconds(a[2]) - milliseconds(b[2]) || a[1].localeCompare(b[1]));
    for (const [, keyword, , rest] of statements) {
      if (keyword !== 'ask') {
        steps += 1;
        slides.push({ lesson, name: `step-${steps}`, note: note(`${steps} `) });
        continue;
      }
      questions += 1;
      const answer = rest.split(/ {2,}| \| /).find((choice) => choice.endsWith(' *')).slice(0, -2);
      for (const kind of ['question', 'answer']) slides.push({ lesson, name: `${kind}-${questions}`, note: note('question ', questions - 1), answer });
    }
    for (const word of /^ending (.*)/m.exec(item)?.[1].split(' ') ?? ['exercise']) {
      const solved = word === 'fix' && /^solved +(.*)/m.exec(await read(`lessons/${lesson}.scn`))[1].replaceAll('`', '');
      slides.push(word === 'exercise' ? { lesson, name: 'goals', note: note('goal ') } : { lesson, name: word, note: note(`${word} `), solved });
    }
  }
  return slides.at(-1).name === 'text' ? slides : [...slides, { name: 'end' }];
}
