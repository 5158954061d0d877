// Presenting with Page Down and Page Up, and the notes window.
import { fromMenu } from '../header.mjs';
import { expect, openLesson, test, until } from '../page.mjs';
import { sample } from '../sampling.mjs';
import { button, finishPassage, openDialog, openNotes, openTrack, present, slidePicker, slidesOf } from '../teaching.mjs';

const atSlide = (page, name) => expect(page.locator('.focus-shell')).toHaveAttribute('data-slide', name);

for (const track of sample(['20-minutes', '90-minute-workshop'], (id) => id === '20-minutes')) {
  test(`the ${track} track runs from start to end on Page Down, with the notes window in step`, async ({ page }) => {
    test.slow();
    await openTrack(page, track);
    await present(page);
    const notes = await openNotes(page);
    const slides = await slidesOf(track);
    expect(slides.filter((slide) => slide.lesson && slide.name !== 'intro' && !slide.note)).toEqual([]);
    for (const [index, slide] of slides.entries()) {
      // The clicker's keys go to whichever window has the focus.
      if (index > 0) await (index % 3 ? page : notes).keyboard.press('PageDown');
      await atSlide(page, slide.name);
      await expect(notes.locator('.notes')).toHaveAttribute('data-slide', slide.name);
      if (slide.note) await expect(notes.locator('[data-part=notes]')).toContainText(slide.note);
      if (slide.name === 'intro') await until(page, (now) => now.scenario === slide.lesson);
      if (slide.solved) await page.keyboard.press('PageDown');
      await finishPassage(page.getByTestId('next'));
      if (slide.answer) {
        await expect(notes.locator('[data-part=answer] p')).toHaveText(slide.answer);
        await expect(page.locator('.option.is-right')).toHaveText(slide.name.startsWith('answer') ? [slide.answer] : []);
      }
    }
    await page.keyboard.press('PageDown');
    await expect(page.locator('.present-card h1')).toHaveText(slides.at(-1).heading ?? 'End of the track');
    await notes.keyboard.press('PageUp');
    await atSlide(page, slides.at(-2).name);
  });
}

test('an answer slide plays the result before it ticks the answer', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, 'core-01-why-order-matters', 3_000);
  await page.keyboard.press('p');
  await page.keyboard.press('PageDown');
  await finishPassage(page.getByTestId('next'));
  await atSlide(page, 'question-1');
  await until(page, (now) => !now.playing);

  await page.keyboard.press('PageDown');
  await page.waitForFunction(() => document.querySelector('.traveller') && !document.querySelector('.option.is-right'));
  await expect(page.locator('.option.is-right')).toHaveText('No');
  await atSlide(page, 'answer-1');
  await until(page, (now) => now.time === 6_000 && !now.playing);
});

test('a vote replaces the reveal, Page Up reopens the question, and the last slide leads to the next lesson', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 4_900);
  await page.keyboard.press('p');
  await page.locator('.page-header select').focus();
  await page.keyboard.press('PageDown');
  await atSlide(page, 'question-1');
  await page.locator('.option').nth(1).click();
  await atSlide(page, 'answer-1');
  await page.keyboard.press('PageUp');
  await expect(page.locator('.option:enabled')).toHaveCount(4);
  await page.locator('.caption-back').click();
  await atSlide(page, 'step-4');
  await page.keyboard.press('End');
  await page.getByTestId('next').click();
  await expect(page.locator('.exercise')).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press('PageDown');
  await until(page, (now) => now.scenario === '05-2-max-reconsume' && now.time === 0);
  await page.keyboard.press('/');
  await expect(page.getByRole('dialog', { name: 'Scenarios' })).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press('Escape');
  // The audience's vote is not the presenter's result.
  await expect(await openDialog(page, 'My progress')).not.toContainText('Incorrect');
});

test("the notes window has the lesson's own notes, the next slide, a timer and working buttons", { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 4_800);
  await page.keyboard.press('p');
  const notes = await openNotes(page);
  await expect(notes.locator('[data-part=notes]')).toContainText('Ask the audience to vote');
  await expect(notes.locator('[data-part=next]')).toContainText('Which message does c1 process next');
  await expect(notes.getByRole('timer')).not.toHaveText('0:00');
  await button(notes, 'Pause timer').click();
  await expect(button(notes, 'Resume timer')).toBeVisible();
  await button(notes, 'Reset timer').click();
  await expect(button(notes, 'Pause timer')).toBeVisible();
  await notes.getByRole('button', { name: /A2 is retried/ }).click();
  await until(page, (now) => now.time === 5_800);
  await button(notes, 'Previous slide').click();
  await atSlide(page, 'answer-1');
  await notes.close({ runBeforeUnload: true });
  await expect.poll(() => notes.isClosed()).toBe(true);
  const again = await openNotes(page);
  await button(again, 'Next slide').click();
  await atSlide(page, 'step-5');
});

test('the arrow keys move by slide in the workbench, also with a selection, and from the notes window', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 4_200);
  await page.keyboard.press('p');
  await page.getByTestId('screen').click();
  await page.locator('.diagram .scene .token').first().click();
  await page.keyboard.press('ArrowRight');
  await atSlide(page, 'step-4');
  await finishPassage(page.getByTestId('next'));
  const notes = await openNotes(page);
  await notes.keyboard.press('ArrowRight');
  await atSlide(page, 'question-1');
  await finishPassage(page.getByTestId('next'));
  await notes.keyboard.press('ArrowLeft');
  await atSlide(page, 'step-4');
  await page.keyboard.press('ArrowLeft');
  await atSlide(page, 'step-3');
});

test('a blocked notes window is reported', async ({ page }) => {
  await page.addInitScript(() => (window.open = () => null));
  await openLesson(page, '05-1-poison-message', 4_800);
  await page.keyboard.press('p');
  await button(page, 'Speaker notes').click();
  await expect(page.locator('.notice')).toContainText('Allow pop-ups');
});

test('a track continues after a reload and after a detour', { tag: '@slow' }, async ({ page }) => {
  await openTrack(page, '20-minutes');
  await present(page);
  const [first, second] = (await slidesOf('20-minutes')).filter((slide) => slide.name === 'intro');
  await page.reload();
  await until(page, (now) => now.scenario === first.lesson);
  await expect(slidePicker(page).locator('option')).toHaveCount((await slidesOf('20-minutes')).length);
  await openLesson(page, '07-2-ticket-45m', 0);
  for (const key of ['End', 'PageDown', 'PageDown']) await page.keyboard.press(key);
  await until(page, (now) => now.scenario === second.lesson);
});

test('the menu starts a presentation, which survives a reload and has a button to leave it', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 4_800);
  await page.getByRole('button', { name: '中文' }).click();
  await fromMenu(page, '演示');
  await expect(page.locator('#stage')).toBeFocused();

  await page.reload();
  await atSlide(page, 'step-4');
  await page.getByRole('button', { name: /退出演示/ }).click();
  await expect(page.locator('.is-slide')).toHaveCount(0);
  await expect(page.locator('#stage')).toBeFocused();
});
