// The user of the tour, who clicks and watches on the stepped clock.
import { advance } from './clock.mjs';

/** The page's time between two samples. A layout change is short, and needs closer ones. */
const SAMPLE_MS = 240;
const LAYOUT_SAMPLE_MS = 80;
/** The longest wait, in the page's time and in real time. */
const MAX_WATCH_MS = 40_000;
const MAX_LOAD_MS = 60_000;

const MOVING = '.is-travelling, .is-changing, .traveller, .sign';

export class User {
  #onSample;

  /** `onSample` gets the page's time since the previous sample. */
  constructor(page, onSample) {
    this.page = page;
    this.#onSample = onSample;
  }

  #has(selector) {
    return this.page.evaluate((selector) => document.querySelector(selector) !== null, selector);
  }

  /** The first visible button with a name. */
  button(name) {
    return this.page.getByRole('button', { name }).first();
  }

  /** Waits for the result of a download or of the worker, while the page's time stands still. */
  async load(locator) {
    const deadline = Date.now() + MAX_LOAD_MS;
    do {
      if (Date.now() > deadline) throw new Error(`${locator} did not load.`);
      await advance(this.page, 0);
    } while (!(await locator.isVisible()));
  }

  /** Watches at least one sample, and then until `isDone` resolves to true. */
  async watchUntil(description, isDone) {
    let watchedMs = 0;
    while (watchedMs < MAX_WATCH_MS) {
      const passedMs = (await this.#has('.is-changing')) ? LAYOUT_SAMPLE_MS : SAMPLE_MS;
      await advance(this.page, passedMs);
      watchedMs += passedMs;

      await this.#onSample(passedMs);
      if (await isDone()) return;
    }
    throw new Error(`Waited ${MAX_WATCH_MS / 1_000} s for ${description}.`);
  }

  async see(locator) {
    if (await locator.isVisible()) return;
    await this.watchUntil(locator, () => locator.isVisible());
  }

  /** Watches until nothing travels and the layout has stopped changing, or a paused picture stands still. */
  settle() {
    let drawn;
    return this.watchUntil('the end of the motion', async () => {
      if (!(await this.#has(MOVING))) return true;
      if (await this.#has('body[data-playing=true]')) return false;

      const previous = drawn;
      drawn = await this.page.locator('.stage-canvas').innerHTML();
      return drawn === previous;
    });
  }

  async click(locator) {
    await this.see(locator);
    await locator.click();
    await advance(this.page, 0);
  }

  press(name) {
    return this.click(this.button(name));
  }

  /** Presses a button that a narrow window keeps in a menu. */
  async pressInMenu(menu, name) {
    if (!(await this.button(name).isVisible())) await this.click(menu);
    await this.press(name);
  }

  async choose(name, option) {
    const select = this.page.getByRole('combobox', { name });
    const label = await select.getByRole('option', { name: option }).textContent();
    await select.selectOption({ label });
    await advance(this.page, 0);
  }
}
