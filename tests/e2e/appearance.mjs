// Checks of what the page paints. They need no reference image, so they hold on every system and
// across changes of the design.
import { PNG } from 'pngjs';
import { overlaps } from './overlaps.mjs';
import { expect } from './page.mjs';

const REGIONS = ['.page-header', '.stage-region', '.timeline-region'];

/** The smallest difference in brightness, of 255, between a label and its background. */
const LEGIBLE = 50;

/** Runs in the page. Returns the boxes of the regions and of the labels that are in view. */
function measure(selectors) {
  const box = (element) => element.getBoundingClientRect().toJSON();
  const isInside = (inner, outer) => inner.width > 0 && inner.left >= outer.left && inner.right <= outer.right && inner.top >= outer.top && inner.bottom <= outer.bottom;
  const dialog = [...document.querySelectorAll('dialog, [role=dialog]')].find((element) => element.checkVisibility());
  const labels = dialog ? dialog.querySelectorAll('h2, h3') : document.querySelectorAll('.stage-canvas .token-label');
  return {
    regions: selectors.map((selector) => ({ selector, ...box(document.querySelector(selector)) })),
    labels: [...labels].filter((label) => isInside(box(label), box(dialog ?? label.closest('.diagram-scroll')))).map((label) => ({ text: label.textContent, ...box(label) })),
    overflow: document.documentElement.scrollWidth - innerWidth,
    language: document.documentElement.lang,
    fonts: [...document.fonts].filter((font) => font.status === 'loaded').map((font) => font.family.replaceAll('"', '')),
  };
}

/** Returns the brightness of the pixels in a box, in ascending order. */
function brightness(image, { left, top, right, bottom }) {
  const values = [];
  for (let y = Math.ceil(top); y < Math.floor(bottom); y += 1) {
    for (let x = Math.ceil(left); x < Math.floor(right); x += 1) {
      const at = 4 * (y * image.width + x);
      values.push(0.2126 * image.data[at] + 0.7152 * image.data[at + 1] + 0.0722 * image.data[at + 2]);
    }
  }
  return Uint8Array.from(values).sort();
}

/** Lists what is wrong with the layout or with the pixels of a screenshot. */
async function problems(page, screenshot, { theme, locale }) {
  const image = PNG.sync.read(screenshot);
  const { regions, labels, overflow, language, fonts } = await page.evaluate(measure, REGIONS);
  const found = await overlaps(page);
  if (overflow > 0) found.push('the page scrolls sideways');
  if (language.slice(0, 2) !== locale.slice(0, 2)) found.push(`the language is ${language}`);
  if (!fonts.includes('Inter')) found.push('the bundled font is not loaded');
  regions.forEach((region, index) => {
    const { selector, left, top, right, bottom, width, height } = region;
    if (width === 0 || height === 0 || left < 0 || top < 0 || right > image.width + 1 || bottom > image.height + 1) {
      found.push(`${selector} is empty or outside the window`);
      return;
    }
    if (top < regions[index - 1]?.bottom - 1) found.push(`${selector} is not below ${regions[index - 1].selector}`);
    const values = brightness(image, region);
    if (values.at(-1) - values[0] < LEGIBLE) found.push(`${selector} is blank`);
    if (values[values.length >> 1] < 128 !== (theme === 'dark')) found.push(`${selector} is not ${theme}`);
  });
  if (labels.length === 0) found.push('no label is in view');
  for (const label of labels) {
    const values = brightness(image, label);
    if (!(values.at(-1) - values[0] >= LEGIBLE)) found.push(`${label.text} is not painted`);
  }
  return found;
}

/** Waits until the page is at rest and painted correctly. */
export async function expectPainted(page, display) {
  const capture = () => page.screenshot({ animations: 'disabled' });
  let screenshot;
  await expect
    .poll(async () => {
      const previous = screenshot ?? (await capture());
      screenshot = await capture();
      return screenshot.equals(previous) ? problems(page, screenshot, display) : ['the page is still changing'];
    })
    .toEqual([]);
}
