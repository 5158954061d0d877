// The course page restores what commit c08e6805 stored: the point to resume at, the solved exercises
// and the library's filter.
import { expectRun, recorded, restoreTab } from './recordings.mjs';
import { caption } from '../focus-view.mjs';
import { expect, test } from '../page.mjs';

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

for (const [stop, tab] of Object.entries(recorded('c08e6805/storage').coursePages)) {
  test(`the course continues after a learner's ${stop}`, async ({ page }) => {
    const { words, chosenFilter, solved, continued } = tab.shows;
    // The picture behind the course page shows what goes wrong in the lesson, wherever the learner is.
    await restoreTab(page, tab.local, { ...tab, run: { scenario: tab.run.scenario } });
    await expect(page.getByRole('searchbox')).toHaveValue(words);
    await expect(page.locator('.course-library').locator('[aria-pressed=true], [aria-expanded=true]')).toContainText(chosenFilter);
    const solvedCards = page.locator('.course-core [data-lesson]', { has: page.getByRole('img', { name: 'exercise solved' }) });
    await expect.poll(() => solvedCards.evaluateAll((cards) => cards.map((card) => card.dataset.lesson))).toEqual(solved);

    await page.getByTestId('continue').click();
    await expect(caption(page)).toHaveAttribute('data-kind', continued.caption);
    if (continued.isSolved) await expect(page.getByTestId('solve')).toHaveAttribute('aria-pressed', 'true');
    else await expectRun(page, continued.run);
    if (continued.answer) await expect(page.getByTestId('feedback')).toContainText(continued.answer);
  });
}
