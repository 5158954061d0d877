// The handout of a track, on the screen and on paper.
import { expect, test } from '../page.mjs';
import { ADDRESS, button, openTrack, showHandout, upload } from '../teaching.mjs';

/** The height that an A4 or Letter page has between the handout's margins, and its width, in px. */
const PAGE = { width: 672, height: 940 };

async function openHandout(page, track) {
  await openTrack(page, track);
  await showHandout(page);
  await expect(button(page, 'Print')).toBeEnabled();
}

/** Prints the page and returns the number of sheets. */
const sheets = async (page) => String(await page.pdf({ format: 'A4' })).match(/\/Type \/Page\b/g).length;

test('the handout has diagrams and questions, and gives answers only on request', { tag: '@journey' }, async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await openHandout(page, '20-minutes');
  const lesson = page.locator('.handout-lesson', { hasText: '5.1 Poison message' });
  await expect(lesson.getByRole('img')).toHaveCount(1);
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'light');
  // Countdowns show the diagram's time, not that of the run behind the handout.
  await expect(lesson.locator('figure')).toContainText('0.8 s');
  await expect(lesson.locator('.handout-question li')).toHaveCount(4);
  await expect(lesson).not.toContainText(/A2 is retried|correct answer|third attempt|Ask the audience/);
  await page.getByLabel('Include answers').check();
  await expect(lesson.locator('.is-correct')).toHaveText('A2 (correct answer)');
  await expect(lesson).toContainText(/A2 is retried.*third attempt/s);
  await expect(lesson.getByRole('img')).toHaveCount(2);
  await expect(lesson.locator('figure').first()).toContainText('0.8 s');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog', { name: 'Tracks' })).toBeVisible();
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
});

test.describe('on paper', () => {
  test.use({ viewport: PAGE });

  test('only the handout is printed, and each core lesson fits one page', async ({ page }) => {
    await openHandout(page, '90-minute-workshop');
    await expect(page.locator('.handout > .handout-address')).toContainText(ADDRESS);
    await expect(page.locator('.handout-lesson').first()).toContainText(`${ADDRESS}#s=core-01-why-order-matters`);
    await expect(page.locator('.handout-slide').last()).toContainText('Keep going');
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('#app > :visible:not(.patterns)')).toHaveClass(['handout-page']);
    const heights = await page.locator('.handout-lesson').evaluateAll((all) => all.map((lesson) => lesson.offsetHeight));
    expect(heights).toHaveLength(12);
    expect(heights.filter((height) => height > PAGE.height)).toEqual([]);
  });

  test('a lesson moves to the next page instead of being split', { tag: '@slow' }, async ({ page }) => {
    const dialog = await openTrack(page, 'half-day');
    await upload(page, 'Open track file', 'a.track', `track 1\n${'lesson core-01-why-order-matters\n'.repeat(8)}`);
    await expect(dialog.locator('.picker-item')).toHaveCount(8);
    await showHandout(page);
    await expect(button(page, 'Print')).toBeEnabled();
    // Each lesson takes just over half a page, so split lessons would fill fewer sheets.
    expect(await sheets(page)).toBe(8);
  });
});
