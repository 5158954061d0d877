// The sizes of the focus view's diagram, which lessons and the playground share.

/**
 * Least sizes in CSS px, except that the caption area is within `captionArea`. The kinds in
 * `growingCaptions` may be higher. `token` is that of a queue, and `short` applies where a phone would scroll.
 */
export const WINDOWS = {
  desktop: { viewport: { width: 1440, height: 900 }, text: 16, captionText: 20, captionArea: [144, 196], token: [68, 52], dense: { token: [52, 44] }, rows: { text: 14, token: [40, 32] }, strips: { text: 14, token: [40, 20] } },
  slide: { viewport: { width: 1280, height: 720 }, text: 18, captionText: 22, captionArea: [188, 188], token: [68, 52], dense: { token: [52, 44] }, rows: { token: [48, 40] }, strips: { token: [48, 25] } },
  phone: { viewport: { width: 390, height: 844 }, text: 13, captionText: 16, captionArea: [184, 184], growingCaptions: ['exercise', 'takeaway'], token: [39, 52], short: { token: [39, 32] }, rows: { token: [29, 30] }, strips: { token: [29, 19] } },
};

/** Returns a sentence for each overlap in the diagram and each size that it misses. Runs in the page. */
export function diagramFaults(sizes) {
  const { detail, dense, short } = document.querySelector('.diagram').dataset;
  const wanted = { ...sizes, ...sizes[detail === 'inside' ? 'rows' : detail], ...(detail === 'tiles' && dense !== undefined && sizes.dense), ...(short !== undefined && sizes.short) };
  const found = [];
  const all = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const box = (element) => element.getBoundingClientRect();
  const fontSize = (element) => parseFloat(getComputedStyle(element).fontSize) * element.getScreenCTM().a;
  const area = box(document.querySelector(wanted.area ?? '.diagram-scroll'));
  const texts = all('.diagram-scroll .scene text').filter((text) => text.textContent);
  for (const text of texts) {
    // A token's event and the count on its mark are smaller.
    const leastPx = text.matches('.token-mark *') ? 9 : Math.min(wanted.text, text.matches('.token-event') ? 13 : Infinity);
    if (fontSize(text) < leastPx - 0.01) found.push(`"${text.textContent}" has ${fontSize(text)} px`);
    const { left, right, top, bottom } = box(text);
    if (left < area.left || right > area.right || top < area.top - 3 || bottom > area.bottom + 3) found.push(`"${text.textContent}" is out of view`);
  }
  // Letters do not fill the height of their line.
  const inks = texts.map((text) => [text, box(text)]).map(([text, { left, right, top, bottom, height }]) => ({ text, left, right, top: top + height / 4, bottom: bottom - height / 4 }));
  inks.forEach((a, index) => {
    const meets = (b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    for (const b of inks.slice(0, index).filter(meets)) found.push(`"${a.text.textContent}" overlaps "${b.text.textContent}"`);
  });
  // A message that is being sent waits on its wire, at the size at which it travels.
  const resting = all('.diagram-scroll .scene .tok .token-body').filter((body) => !body.closest('.tok:not([data-of]) > .is-initialised'));
  const LEAST_TOKEN = [34, 26];
  for (const body of resting) {
    const { width, height } = body.getBBox();
    const isInQueue = body.closest('[data-of^="q"]') !== null;
    const least = wanted.token.map((size, axis) => (isInQueue ? size : Math.min(size, LEAST_TOKEN[axis])));
    // The outline adds up to 3 px.
    if (width + 3 < least[0] || height + 3 < least[1]) found.push(`a token is ${width} x ${height}`);
  }
  if (texts.length < 5) found.push('the diagram is empty');
  return found;
}
