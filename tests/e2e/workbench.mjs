// Uses the workbench's own controls.

/** Presses an item of the Tools menu. */
export async function fromTools(page, name) {
  await page.locator('.tools-button').click();
  await page.locator('#tools-menu').getByRole('button', { name }).click();
}

/** Chooses an option of a list in the Tools menu, and closes the menu. */
export async function chooseInTools(page, label, option) {
  await page.locator('.tools-button').click();
  await page.locator('#tools-menu').getByLabel(label, { exact: true }).selectOption(option);
  await page.locator('.tools-button').click();
  await page.locator('.tools-button').blur();
}

/** Opens a lesson's hints and notes, and returns them. */
export async function openNotes(page) {
  await page.getByTestId('notes').click();
  return page.locator('#lesson-notes');
}

/** Unfolds the fields of the Why tab's subject, and returns them. */
export async function openFields(page) {
  await page.locator('#tab-why').click();
  await page.getByTestId('show-fields').click();
  return page.getByTestId('fields');
}
