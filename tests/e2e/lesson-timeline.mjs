// Moves along the timeline of a lesson, as a pointer does.

/** The positions of the slider from one stop to the next. */
const STEPS = 1000;

export const slider = (page) => page.locator('.lesson-timeline > input');

/** Returns the position on the timeline, on which the stops are one unit apart. */
export const place = async (page) => Number(await slider(page).inputValue()) / STEPS;

/** Drags to a position, and waits until the layout has come to rest there. */
export async function dragTo(page, position) {
  await slider(page).evaluate(async (input, value) => {
    const frame = () => new Promise(requestAnimationFrame);
    input.value = String(value);
    input.dispatchEvent(new Event('input', { bubbles: true }));
    await frame();
    do await frame();
    while (document.querySelector('.is-changing'));
  }, Math.round(position * STEPS));
}
