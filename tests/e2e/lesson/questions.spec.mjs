// Questions and exercises that offer a range, in the focus view.
import { caption, next, openAt, settled, skipToNext } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, openText, test } from '../page.mjs';
import { WINDOWS } from '../sizes.mjs';

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });
test.beforeEach(({ page }) => fixFrameTime(page, 400));

for (const [name, { viewport }] of Object.entries(WINDOWS)) {
  test(`${name}: the primary button keeps its place at a question`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openAt(page, 'core-07-consumer-crash', 'b=2');
    const before = await next(page).boundingBox();
    await skipToNext(page);
    await expect(caption(page)).toHaveAttribute('data-kind', 'question');
    expect(await next(page).boundingBox()).toEqual(before);
  });
}

test('a wrong answer is followed by the right one, and is stored by its place in the source', async ({ page }) => {
  await openAt(page, 'core-12-delay-levels', 'b=1');
  await skipToNext(page);
  await expect(page.locator('.option').first()).toHaveAttribute('data-option', '2');
  await page.keyboard.press('2');
  await expect(page.getByTestId('feedback')).toHaveText('“A2, the payment” is incorrect. Level 3 is ten seconds, so the timeout is due long before.');
  await page.locator('.caption-back').click();
  await expect(page.locator('.option.is-chosen')).toHaveAttribute('data-option', '1');
});

test('a retry limit can be too low and too high', { tag: '@slow' }, async ({ page }) => {
  await openAt(page, 'core-09-dead-letters', 'b=3');
  const positions = page.locator('.exercise-switch button');
  await expect(positions).toHaveText(['2', '3', '10', '99']);
  for (const [label, outcome] of [['3', 'Goal not reached. Three'], ['99', 'It blocks the refund'], ['10', 'Goal reached.']]) {
    await positions.getByText(label, { exact: true }).click();
    await settled(page);
    await expect(caption(page)).toContainText(outcome);
    await expect(page.locator('.exercise-switch [aria-pressed=true]')).toHaveText(label);
  }
});

const NUMBERS = `topic orders FIFO 1 queue
group billing reads orders orderly
producer p1
consumer c1 in billing
at 1s p1 sends A1 A2
ask 2s What is the offset?  2 * | 1 | 0
beat 3s It is 2.
`;

test('numeric answers are marked with letters, and a digit chooses its own number first', { tag: '@slow' }, async ({ page }) => {
  const verdicts = { 2: 'Correct', 1: '“1” is', 0: '“0” is', 3: '“0” is', a: 'Correct', B: '“1” is', c: '“0” is' };
  for (const [key, verdict] of Object.entries(verdicts)) {
    await openText(page, `title Key ${key}\n${NUMBERS}`, 2_000);
    await expect(page.locator('.option')).toHaveText(['a2', 'b1', 'c0']);
    await page.keyboard.press(key);
    await expect(page.getByTestId('feedback')).toContainText(verdict);
    await settled(page);
  }
});
