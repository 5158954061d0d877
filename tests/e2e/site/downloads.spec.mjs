// A download that cannot start is reported, and its text can be copied.
import AxeBuilder from '@axe-core/playwright';
import { expect, openLesson, state, test } from '../page.mjs';
import { button, download, MARKUP, openTrack } from '../teaching.mjs';

test.use({ chosenScreen: 'workbench', viewport: { width: 1440, height: 900 } });

const failure = (page) => page.getByRole('dialog', { name: 'Download failed' });

const breakDownloads = (page) =>
  page.evaluate(() => {
    URL.createObjectURL = () => {
      throw new DOMException('blocked', 'SecurityError');
    };
  });

test('a draft that cannot be downloaded is offered as text', async ({ page }) => {
  const draft = `title ${MARKUP}</textarea>\n`;
  await openLesson(page, '05-1-poison-message', 0);
  await page.locator('#tab-scenario').click();
  await page.getByTestId('editor').fill(draft);
  await breakDownloads(page);
  await button(page, 'Save').click();
  await expect(failure(page).getByRole('textbox', { name: /save it as .*\.scn/ })).toHaveValue(draft);
  expect((await new AxeBuilder({ page }).include('.failed-download').analyze()).violations).toEqual([]);
  await button(failure(page), 'Close').press('Space');
  await expect(page.locator('.failed-download')).toHaveCount(0);
  expect(await state(page)).toMatchObject({ time: 0, playing: false });
  await expect(button(page, 'Save')).toBeFocused();
});

test('a failure is reported above a modal dialog, which stays open', async ({ page }) => {
  const tracks = await openTrack(page, 'half-day');
  const { bytes } = await download(page, 'Save as file');
  await expect(failure(page)).toHaveCount(0);
  await breakDownloads(page);
  await button(page, 'Save as file').click();
  await expect(failure(page).getByRole('textbox')).toHaveValue(String(bytes));
  await page.keyboard.press('Escape');
  await expect(failure(page)).toHaveCount(0);
  await expect(tracks).toBeVisible();
});
