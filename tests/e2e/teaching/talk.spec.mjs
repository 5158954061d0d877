// The 20-minute talk on a projector, and the slides that a track adds to its lessons.
import { settled } from '../focus-view.mjs';
import { expect, state, test } from '../page.mjs';
import { ADDRESS, finishPassage, openNotes, openTrack, present, slidesOf, upload } from '../teaching.mjs';

const TALK = '20-minute-talk';

test.use({ viewport: { width: 1280, height: 720 } });

const atSlide = (page, name) => expect(page.locator('.focus-shell')).toHaveAttribute('data-slide', name);

/** Returns a sentence for each text of the slide that is too small or cut off. Runs in the page. */
function faults() {
  const card = document.querySelector('.present-card');
  const texts = [...document.querySelectorAll(card ? '.present-card :is(h1, p, li, pre)' : '.scene text')];
  const shown = texts.filter((text) => text.textContent && text.checkVisibility());
  const area = (card ?? document.querySelector('.diagram-scroll')).getBoundingClientRect();
  const found = shown.length < (card ? 2 : 5) ? ['the slide is empty'] : [];
  for (const text of shown) {
    const px = parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM?.().a ?? 1);
    // The design gives a token's event and the count on its mark smaller sizes.
    const leastPx = text.matches('.token-mark *') ? 11 : text.matches('.token-event') ? 16 : 18;
    if (px < leastPx - 0.01) found.push(`"${text.textContent}" has ${px} px`);
    const { left, right, top, bottom } = text.getBoundingClientRect();
    if (left < area.left || right > area.right || top < area.top - 3 || bottom > area.bottom + 3) found.push(`"${text.textContent}" is cut off`);
  }
  const body = card ?? document.querySelector('.caption-body');
  if (body.scrollHeight > body.clientHeight + 1) found.push('the text does not fit');
  return found;
}

for (const locale of ['en-US', 'zh-CN']) {
  test.describe(locale, () => {
    test.use({ locale });

    test('no slide of the talk has text that is too small or out of view', { tag: '@slow' }, async ({ page }) => {
      test.slow();
      await openTrack(page, TALK);
      await present(page);
      const slides = await slidesOf(TALK);
      for (const slide of slides.slice(1)) {
        await page.keyboard.press('ArrowRight');
        await atSlide(page, slide.name);
        if (slide.solved) await page.keyboard.press('ArrowRight');
        await finishPassage(page.getByTestId('next'));
      }
      const found = [];
      // Going backwards shows each slide's final state without the animation.
      for (const slide of slides.toReversed()) {
        await atSlide(page, slide.name);
        await settled(page);
        found.push(...(await page.evaluate(faults)).map((fault) => `${slide.lesson ?? slide.heading} ${slide.name}: ${fault}`));
        if (slide.solved) await expect(page.getByTestId('reached')).toBeVisible();
        await page.keyboard.press('ArrowLeft');
      }
      expect(found).toEqual([]);
    });
  });
}

test('the notes window has the note of each slide and a picture of the next', { tag: '@journey' }, async ({ page }) => {
  test.slow();
  await openTrack(page, TALK);
  await present(page);
  const notes = await openNotes(page);
  const slides = await slidesOf(TALK);
  const preview = notes.locator('.slide-preview');
  for (const [index, slide] of slides.entries()) {
    await atSlide(page, slide.name);
    await expect(notes.locator('[data-part=notes] p').first()).toHaveText(slide.note);
    if (slide.solved) {
      await expect(preview).toContainText(slide.solved);
      await page.keyboard.press('ArrowRight');
    }
    await finishPassage(page.getByTestId('next'));
    const next = slides[index + 1];
    if (!next) break;
    const isCard = ['text', 'intro', 'takeaway'].includes(next.name);
    await expect(preview.locator(isCard ? '.present-card' : '.scene text').first()).toBeVisible();
    if (next.heading) await expect(preview).toContainText(next.heading);
    await (index % 2 ? page : notes).keyboard.press('ArrowRight');
  }
  await expect(preview).toHaveCount(0);
  await expect(page.locator('.present-address')).toHaveText(ADDRESS);
  await expect(page.locator('.qr-code')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await atSlide(page, 'text');
});

const OWN_LESSON = `scenario
| title Two queues
| about Use two.
| topic t FIFO 1 queue
| producer p1
| at 1s p1 sends A1
| run until 3s
| beat 2s A1 is stored.
| goal Store A2.  when A1 stored and max-offset of q0 is 2
| hint In the line \`at 1s\`, replace \`A1\` with \`A1 A2\`.
| solved Both are stored.
`;

for (const [name, lesson, solved] of [['a built-in lesson', 'lesson core-01-why-order-matters\n', /orderly listener/], ["a teacher's lesson", OWN_LESSON, 'Both are stored.']]) {
  test(`the fix of ${name} plays, matches its preview, survives a reload and is undone on the way back`, { tag: '@slow' }, async ({ page }) => {
    await openTrack(page, TALK);
    await upload(page, 'Open track file', 'a.track', `track 2\ntitle Mine\n${lesson}ending exercise fix takeaway\n`);
    await expect(page.locator('.track-details h3')).toHaveText('Mine');
    await present(page);
    const notes = await openNotes(page);
    await notes.getByRole('button', { name: 'Exercise' }).click();
    await atSlide(page, 'goals');
    await settled(page);
    const unsolved = await state(page);
    const labels = (within) => within.locator('.scene text').allTextContents();
    await expect(notes.locator('.slide-preview .scene')).toBeVisible();
    const previewed = await labels(notes);
    await page.keyboard.press('ArrowRight');
    await atSlide(page, 'fix');
    await expect(page.getByTestId('solve')).toHaveAttribute('aria-pressed', 'true');
    await expect(page.locator('.exercise-solved')).toContainText(solved, { timeout: 60_000 });
    await settled(page);
    expect((await labels(page)).sort()).toEqual(previewed.sort());

    await page.reload();
    await atSlide(page, 'fix');
    await settled(page);
    await page.keyboard.press('ArrowRight');
    await expect(page.locator('.present-card h1')).toHaveText('Takeaway');
    await page.keyboard.press('ArrowLeft');
    await expect(page.locator('.exercise-solved')).toContainText(solved);
    await page.keyboard.press('ArrowLeft');
    await atSlide(page, 'goals');
    await settled(page);
    expect(await state(page)).toMatchObject({ hash: unsolved.hash, scenario: unsolved.scenario });
  });
}
