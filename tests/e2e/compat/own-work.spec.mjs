// What commit ea6b0ea6 stored opens whole: rules, own names, documents and the place in each lesson.
import { expectRun, recorded, recordedText, restoreTab } from './recordings.mjs';
import { caption } from '../focus-view.mjs';
import { share } from '../header.mjs';
import { expect, test } from '../page.mjs';
import { button, download, openDialog, openTrack } from '../teaching.mjs';

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

const { rulesAndNames, draftOfDocument, learner } = recorded('ea6b0ea6/storage').tabs;

const saved = async (page, label) => String((await download(page, label)).bytes);

test('a system is restored with its rules, its names and its Undo', async ({ page }) => {
  await restoreTab(page, rulesAndNames.local, rulesAndNames);
  const texts = ['Checkout', 'Watchdog', 'ledger', 'Claim 7', '西区 2', 'after opened, send timeout', 'send cancelled unless paid'];
  for (const text of texts) await expect(page.locator('.diagram')).toContainText(text);

  await button(page, 'Undo').click();
  await expect(button(page, 'Send A2 paid Claim 7')).toBeVisible();
});

test("a document's draft of a lesson is found in a new tab", async ({ page }) => {
  await restoreTab(page, draftOfDocument.local, { ...draftOfDocument, session: {} });
  await share(page, 'Make a lesson');

  for (const [label, text] of Object.entries(draftOfDocument.fields)) {
    await expect(page.getByRole('dialog').getByLabel(label).first()).toHaveValue(text);
  }
});

test.describe("a learner's browser", () => {
  test.beforeEach(({ page }) => restoreTab(page, learner.local, { ...learner, session: {}, run: {} }));

  test('each lesson continues at its place', async ({ page }) => {
    await page.locator('.course-core [data-lesson=core-08-poison-message]').click();
    await expectRun(page, { scenario: 'core-08-poison-message', time: 6_300 });
    await expect(caption(page)).toContainText('c1 retries A2');

    await page.goto('./#course');
    await page.locator('.course-core [data-lesson=core-07-consumer-crash]').click();
    await expect(page.getByTestId('solve')).toHaveAttribute('aria-pressed', 'true');
  });

  test('the track, the progress and every version of a document are there', async ({ page }) => {
    const tracks = await openTrack(page, 'half-day');
    await tracks.getByRole('button', { name: /^My lessons/ }).click();
    expect(await saved(page, 'Save as file')).toBe(recordedText('ea6b0ea6/my-lessons.track'));
    await page.keyboard.press('Escape');

    await page.goto('./#s=05-1-poison-message&t=0&view=workbench');
    await openDialog(page, 'My progress');
    expect(await saved(page, 'Export progress')).toBe(recordedText('ea6b0ea6/progress.txt'));
    await page.keyboard.press('Escape');

    await page.locator('#tab-scenario').click();
    await button(page, 'Recent').click();
    const entries = page.getByRole('dialog', { name: 'Recent scenarios' }).getByRole('listitem');
    await expect(entries).toHaveText([/^Bill one order twice/, /^Our payments, revised/, /^Our payments(?!,)/]);
  });
});
