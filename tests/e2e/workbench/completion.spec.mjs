// The editor's completion list and the language reference.
import { END_OF_TEXT } from '../keys.mjs';
import { expect, openText, test } from '../page.mjs';

const HEAD = 'topic orders\nproducer p1\n';

async function openEditor(page) {
  await openText(page, HEAD, 0);
  await page.getByRole('tab', { name: 'Scenario' }).click();
  const editor = page.getByTestId('editor');
  await editor.focus();
  await page.keyboard.press(END_OF_TEXT);
  return editor;
}

test('typing suggests keywords and names, and Tab inserts one', async ({ page }) => {
  const editor = await openEditor(page);
  const options = page.getByRole('listbox', { name: 'Suggestions' }).getByRole('option');
  await page.keyboard.type('gro');
  await expect(options).toHaveText(['group']);
  await page.keyboard.press('Tab');
  await page.keyboard.type('billing reads o');
  await options.getByText('orders').click();
  await expect(editor).toHaveValue(`${HEAD}group billing reads orders `);

  await page.keyboard.press('Control+Space');
  await page.keyboard.press('ArrowDown');
  const chosen = await options.and(page.locator('[aria-selected="true"]')).textContent();
  await page.keyboard.press('Enter');
  await expect(editor).toHaveValue(`${HEAD}group billing reads orders ${chosen} `);
});

test('the list does not take Enter or trap the keyboard', async ({ page }) => {
  const editor = await openEditor(page);
  const list = page.getByRole('listbox', { name: 'Suggestions' });
  await page.keyboard.type('gro');
  await expect(list).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(editor).toHaveValue(`${HEAD}gro\n`);
  await page.keyboard.type('ex');
  await expect(list).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(list).toHaveCount(0);
  await page.keyboard.press('Tab');
  await expect(editor).not.toBeFocused();
});

test('the reference is one click away and can be searched', { tag: '@slow' }, async ({ page }) => {
  await openEditor(page);
  await page.getByTestId('reference').click();
  const dialog = page.getByRole('dialog', { name: 'Scenario language reference' });
  await dialog.getByRole('searchbox').fill('maxReconsumeTimes');
  await expect(dialog.locator('li > code').first()).toHaveText('max-reconsume-times <limit>');
  await dialog.getByRole('searchbox').clear();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});
