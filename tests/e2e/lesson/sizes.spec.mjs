// The sizes and the control limit of the focus view, measured at every stop of the core course
// and of two library lessons with dense scenes.
import { caption, openAt, settled, skipToNext } from '../focus-view.mjs';
import { expect, test } from '../page.mjs';
import { half } from '../sampling.mjs';
import { WINDOWS, diagramFaults } from '../sizes.mjs';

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

/** Returns a sentence for each size that the caption misses. Runs in the page. */
function captionFaults({ mayGrow, ...wanted }) {
  const found = [];
  const all = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const box = (element) => element.getBoundingClientRect();
  const fontSize = (element) => parseFloat(getComputedStyle(element).fontSize);
  for (const text of all('.caption-heading, .caption-text')) {
    if (fontSize(text) < wanted.captionText) found.push(`the caption has ${fontSize(text)} px`);
  }
  const [whole, body] = ['.caption', '.caption-body'].map((selector) => document.querySelector(selector));
  const [least, most] = wanted.captionArea;
  if (box(whole).height < least || (box(whole).height > most && !mayGrow)) found.push(`the caption area is ${box(whole).height} px high`);
  if (box(whole).top < box(document.querySelector('.diagram')).bottom - 1) found.push('the caption covers the diagram');
  if (body.scrollHeight > body.clientHeight + 1 || body.scrollWidth > body.clientWidth + 1) found.push('the caption does not fit');
  // The view switch and the last step's switch each count as one, and Code comes in addition to the limit.
  const uncounted = '.diagram, .code-button, :is(#view-menu, [data-kind=step] .exercise-switch > .segment) > [aria-pressed=false]';
  const controls = all('button, a[href], input, select').filter((control) => !control.closest(uncounted));
  if (controls.length > 15) found.push(`${controls.length} controls`);
  return found;
}

for (const [name, wanted] of Object.entries(WINDOWS)) {
  for (const [position, locale] of ['en-US', 'zh-CN'].entries()) {
    const lessons = half(LESSONS, position);
    test.describe(`${name} ${locale}`, () => {
      test.use({ viewport: wanted.viewport, locale });

      test('every stop of the lessons meets the sizes', { tag: '@slow' }, async ({ page }) => {
        test.slow();
        const found = [];
        for (const id of lessons) {
          await openAt(page, id, 't=0');
          if (name === 'slide' && id === lessons[0]) await page.keyboard.press('p');
          const dots = page.locator('.lesson-stops > i');
          const count = await dots.count();
          // The shortest lessons have three steps, and slides have no takeaway.
          expect(count).toBeGreaterThan(name === 'slide' ? 5 : 6);
          for (let stop = 0; stop < count; stop += 1) {
            if (name === 'slide' && stop > 0) await dots.nth(stop).click();
            // The last step has the exercise's controls, so Next passes the exercise's own stop.
            else if (stop === count - 2) await dots.nth(stop).dispatchEvent('click');
            else if (stop > 0) await skipToNext(page);
            await settled(page);
            await expect(dots.nth(stop)).toHaveClass(/is-current/);
            const kind = await caption(page).getAttribute('data-kind');
            // Above a caption that grows, the diagram may scroll.
            const hasExercise = await caption(page).locator('.exercise').isVisible();
            const mayGrow = wanted.growingCaptions?.includes(hasExercise ? 'exercise' : kind);
            const area = mayGrow ? '.stage-canvas' : undefined;
            const faults = [...(await page.evaluate(diagramFaults, { ...wanted, area })), ...(await page.evaluate(captionFaults, { ...wanted, mayGrow }))];
            found.push(...faults.map((fault) => `${id}, ${kind} at dot ${stop}: ${fault}`));
          }
        }
        expect(found).toEqual([]);
      });
    });
  }
}

test.describe('a laptop at 200% zoom', () => {
  test.use({ viewport: { width: 683, height: 325 } });

  test('the diagram stays readable, and the page scrolls to the caption', async ({ page }) => {
    await openAt(page, 'core-07-consumer-crash', 'b=2');
    await settled(page);
    const sizes = await page.locator('.diagram svg text').evaluateAll((texts) =>
      texts.map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a));
    expect(sizes.length).toBeGreaterThan(0);
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(11);

    await page.mouse.move(300, 20);
    await page.mouse.wheel(0, 500);
    await expect(page.getByTestId('next')).toBeInViewport({ ratio: 1 });
  });
});
