// Participants' addresses, files and stored lists of the released versions open whole.
import { recorded, recordedText } from './recordings.mjs';
import { expect, test } from '../page.mjs';

for (const { fragment, file, title, items, local } of recorded('87e0fa84/participants')) {
  test.describe(file ? 'a list in a file' : 'a list in the address', () => {
    test.beforeEach(async ({ page }) => {
      if (file) await page.route(`**/${file}`, (route) => route.fulfill({ body: recordedText(`87e0fa84/${file}`) }));
    });

    async function expectList(page) {
      const list = page.getByRole('dialog', { name: 'Your workshop' });
      await expect(list.locator('h3')).toHaveText(title);
      await expect(list.locator('.picker-text')).toHaveText(items);
    }

    test('its address opens it', async ({ page }) => {
      await page.goto(`./${fragment}`);
      await expectList(page);
    });

    test('the course page leads back to it', async ({ page }) => {
      await page.addInitScript((local) => Object.assign(localStorage, local), local);
      await page.goto('./#course');
      await page.getByRole('link', { name: `Your workshop ${title}` }).click();
      await expectList(page);
    });
  });
}
