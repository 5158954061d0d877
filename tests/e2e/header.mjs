// Uses the header's menus, in a window of any width.

const item = (page, menu, name) => page.locator(`#${menu}-menu`).getByRole('button', { name, exact: true });

/** A scenario without steps gets another header with the playground's code, which closes any menu. */
async function headerReady(page) {
  await page.locator('.more-button').waitFor();
  await page.getByTestId('chunk-loading').waitFor({ state: 'detached' });
}

export async function fromMenu(page, name) {
  await headerReady(page);
  await page.locator('.more-button').click();
  await item(page, 'more', name).click();
}

export async function share(page, name = 'Copy link') {
  await headerReady(page);
  if (await page.locator('.share-button').isHidden()) await page.locator('.more-button').click();
  await page.locator('[popovertarget=share-menu]:visible').click();
  await item(page, 'share', name).click();
}

export async function showView(page, name) {
  await page.locator('.more-button').waitFor();
  if (await page.locator('.view-button').isVisible()) await page.locator('.view-button').click();
  await item(page, 'view', name).click();
}
