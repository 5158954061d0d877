// The sizes and the control limit of the focus view, measured at every stop of the core course
// and of two library lessons with dense scenes.
import { caption, openAt, settled, skipToNext } from './focus-view.mjs';
import { expect, test } from './page.mjs';
import { half } from './sampling.mjs';

const LESSONS = [
  'core-01-why-order-matters',
  'core-02-message-groups',
  'core-03-sending-in-order',
  'core-04-one-queue-or-many',
  'core-05-consumer-offsets',
  'core-06-queue-ownership',
  'core-07-consumer-crash',
  'core-08-poison-message',
  'core-09-dead-letters',
  'core-10-idempotence',
  'core-11-invisible-time',
  'core-12-delay-levels',
  '03-1-demo-concurrent',
  '04-1-kill-minus-nine',
];

/** Least sizes in CSS px, except that the caption area has exactly this height. */
const WINDOWS = {
  desktop: { viewport: { width: 1440, height: 900 }, text: 16, captionText: 20, captionArea: 196, token: [80, 64] },
  slide: { viewport: { width: 1280, height: 720 }, text: 18, captionText: 22, captionArea: 188, token: [80, 64] },
  phone: { viewport: { width: 390, height: 844 }, text: 13, captionText: 16, captionArea: 184, token: [39, 52] },
};

/** Returns a sentence for each size that the page misses. Runs in the page. */
function faults(wanted) {
  const found = [];
  const all = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const box = (element) => element.getBoundingClientRect();
  const fontSize = (element) => parseFloat(getComputedStyle(element).fontSize) * (element.getScreenCTM?.().a ?? 1);
  const area = box(document.querySelector('.diagram-scroll'));
  const texts = all('.scene text').filter((text) => text.textContent);
  for (const text of texts) {
    if (fontSize(text) < wanted.text - 0.01) found.push(`"${text.textContent}" has ${fontSize(text)} px`);
    const { left, right, top, bottom } = box(text);
    if (left < area.left || right > area.right || top < area.top - 3 || bottom > area.bottom + 3) found.push(`"${text.textContent}" is out of view`);
  }
  // Letters do not fill the height of their line.
  const inks = texts.map((text) => [text, box(text)]).map(([text, { left, right, top, bottom, height }]) => ({ text, left, right, top: top + height / 4, bottom: bottom - height / 4 }));
  inks.forEach((a, index) => {
    const meets = (b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    for (const b of inks.slice(0, index).filter(meets)) found.push(`"${a.text.textContent}" overlaps "${b.text.textContent}"`);
  });
  for (const { width, height } of all('.scene .token-body').map((body) => body.getBBox())) {
    // The outline adds up to 2 px.
    if (width + 2 < wanted.token[0] || height + 2 < wanted.token[1]) found.push(`a token is ${width} x ${height}`);
  }
  for (const text of all('.caption-heading, .caption-text')) {
    if (fontSize(text) < wanted.captionText) found.push(`the caption has ${fontSize(text)} px`);
  }
  const [whole, body] = ['.caption', '.caption-body'].map((selector) => document.querySelector(selector));
  if (box(whole).height !== wanted.captionArea) found.push(`the caption area is ${box(whole).height} px high`);
  if (body.scrollHeight > body.clientHeight + 1 || body.scrollWidth > body.clientWidth + 1) found.push('the caption does not fit');
  const controls = all('button, a[href], input, select, .caption-dots').filter((control) => !control.closest('.diagram'));
  if (controls.length > 15) found.push(`${controls.length} controls`);
  if (texts.length < 5) found.push('the diagram is empty');
  return found;
}

for (const [name, wanted] of Object.entries(WINDOWS)) {
  for (const [position, locale] of ['en-US', 'zh-CN'].entries()) {
    const lessons = half(LESSONS, position);
    test.describe(`${name} ${locale}`, () => {
      test.use({ viewport: wanted.viewport, locale, chosenScreen: null, pacing: null });

      test('every stop of the lessons meets the sizes', { tag: '@slow' }, async ({ page }) => {
        test.slow();
        const found = [];
        for (const id of lessons) {
          await openAt(page, id, 't=0');
          if (name === 'slide' && id === lessons[0]) await page.keyboard.press('p');
          const dots = page.locator('.caption-dots > i');
          const count = await dots.count();
          // The shortest lessons have three steps, and slides have no takeaway.
          expect(count).toBeGreaterThan(name === 'slide' ? 5 : 6);
          for (let stop = 0; stop < count; stop += 1) {
            await (name === 'slide' || stop === 0 ? dots.nth(stop).click() : skipToNext(page));
            await settled(page);
            await expect(dots.nth(stop)).toHaveClass('is-current');
            const kind = await caption(page).getAttribute('data-kind');
            found.push(...(await page.evaluate(faults, wanted)).map((fault) => `${id}, ${kind} at dot ${stop}: ${fault}`));
          }
        }
        expect(found).toEqual([]);
      });
    });
  }
}
