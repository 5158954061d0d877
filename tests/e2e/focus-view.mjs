// Helpers for the specs of the focus view.
import { arrived, until } from './page.mjs';

export const next = (page) => page.getByTestId('next');
export const caption = (page) => page.locator('.caption');

/** Returns the caption's text without the glossary's cards, which the resting pointer may have opened. */
export const captionText = (page) =>
  caption(page).evaluate((element) => {
    const copy = element.cloneNode(true);
    for (const card of copy.querySelectorAll('.term-card')) card.remove();
    return copy.textContent;
  });

/** Waits until the clock has stopped and every token has arrived. */
export async function settled(page) {
  await until(page, (now) => !now.playing && Boolean(now.hash));
  await arrived(page);
}

/** Pauses the playground between two passages. */
export async function pauseAtRest(page) {
  await page.waitForFunction(() => {
    if (document.querySelector('.is-travelling')) return false;
    if (document.body.dataset.playing === 'true') document.querySelector('[data-testid=play]').click();
    return true;
  });
  await settled(page);
}

/** Opens a lesson, paused at a step or at `t=0`. */
export async function openAt(page, id, position) {
  await page.goto(`./#s=${id}&${position}`);
  await until(page, (now) => now.scenario === id && !now.playing && Boolean(now.hash));
}

/**
 * Goes to the next stop without watching the way: a second press of Next completes it. Both presses
 * happen in one task, so that the way cannot end between them.
 */
export async function skipToNext(page) {
  await page.evaluate(async () => {
    const button = document.querySelector('[data-testid=next]');
    button.click();
    await Promise.resolve();
    if (document.body.dataset.playing === 'true') button.click();
  });
  await settled(page);
}
