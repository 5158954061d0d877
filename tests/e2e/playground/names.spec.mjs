// Renaming in place, and ready questions on a renamed system.
import AxeBuilder from '@axe-core/playwright';

import { AT_EDGE, PRODUCER, scene } from '../diagram.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { fromMenu, showView } from '../header.mjs';
import { expect, openText, test } from '../page.mjs';

test.use({ viewport: { width: 1440, height: 900 } });
test.beforeEach(async ({ page }) => {
  await fixFrameTime(page, 100);
  await page.goto('./#playground');
  await expect(page.getByTestId('sentence')).toBeVisible();
});

const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });
const field = (scope) => scope.getByRole('textbox', { name: /^New name for/ });

async function rename(scope, old, name) {
  await button(scope, `Rename ${old}`).click();
  await field(scope).fill(name);
  await field(scope).press('Enter');
  await expect(button(scope, `Rename ${name}`)).toBeFocused();
}

async function openNames(page) {
  await button(page, /^(Add|Menu)$/).first().click();
  await button(page, 'Rename…').click();
  return page.getByRole('dialog', { name: 'Names' });
}

test('names survive a reload and a link, and Undo takes one back', { tag: '@journey' }, async ({ page, browser }) => {
  await button(page, /^Send A1/).click();
  await expect(page.getByTestId('processed')).toHaveText('1');
  await rename(page, 'Shop', 'Checkout');
  await rename(page, 'c1', '<b>西</b> "1"');
  await expect(page.getByTestId('sentence')).toContainText('<b>西</b> "1"');

  await page.reload();
  await expect(scene(page)).toContainText('Checkout');
  await expect(page.getByTestId('processed')).toHaveText('1');

  const other = await browser.newPage();
  await other.goto(page.url());
  await expect(scene(other)).toContainText('Checkout');
  await other.close();

  await button(page, 'Undo').click();
  await expect(button(page, 'Rename c1')).toBeVisible();
  await expect(button(page, 'Rename Checkout')).toBeVisible();
});

test('a refused name stays in its field, and Escape cancels', async ({ page }) => {
  await button(page, 'Rename Shop').press('Enter');
  await page.keyboard.type('c2');
  await page.keyboard.press('Enter');
  await expect(page.locator('.name-editor [role=alert]')).toHaveText('Something else has this name. Choose another.');
  await expect(field(page)).toHaveValue('c2');
  expect((await new AxeBuilder({ page }).include('.diagram-names').analyze()).violations).toEqual([]);

  await field(page).fill('Checkout');
  await page.keyboard.press('Escape');
  await expect(button(page, 'Rename Shop')).toBeFocused();
  await expect(field(page)).toHaveCount(0);
});

test('the dialog renames events, orders and topics, and a question uses the names', { tag: '@slow' }, async ({ page }) => {
  const dialog = await openNames(page);
  for (const [old, name] of [['created', 'opened'], ['Order 1064', 'Claim 7'], ['orders', 'claims'], ['c2', 'west']]) {
    await rename(dialog, old, name);
  }
  await button(dialog, 'Close').click();
  await expect(button(page, 'Send A1 opened Claim 7')).toBeVisible();

  await button(page, 'What if…?').click();
  await page.getByRole('link', { name: /more consumers than queues/ }).click();
  await expect(page.getByTestId('sentence')).toContainText('so west-2 gets none');
});

test('a question plays on an own scenario, or says that it opens the shop', { tag: '@slow' }, async ({ page }) => {
  await openText(page, 'title Claims\ntopic claims 1 queue\ngroup review reads claims orderly\nproducer portal selects by hash\nconsumer reviewer in review\nat 3s portal sends A1\n', 0);
  await showView(page, 'Diagram');
  await button(page, 'What if…?').click();
  await expect(page.getByRole('link', { name: /holds a lock crashes/ })).toContainText('opens the shop');

  await page.getByRole('link', { name: /always fails/ }).click();
  await expect(page.getByTestId('sentence')).toContainText('With no retry limit, an orderly listener');
  await expect(scene(page)).toContainText('reviewer');
});

test('the menu and the send form use the name of the diagram', async ({ page }) => {
  await page.locator(PRODUCER).click({ ...AT_EDGE, button: 'right' });
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('heading')).toContainText('Shop');
  await expect(dialog.getByRole('menu')).not.toContainText('p1');

  await dialog.getByRole('menuitem', { name: /^Send.*…$/ }).click();
  await expect(dialog.getByRole('combobox', { name: 'Producer' })).toHaveText('Shop');
});

test('Setup renames at once, or with the edits that are waiting', { tag: '@slow' }, async ({ page }) => {
  await fromMenu(page, 'Setup');
  const setup = page.getByTestId('setup');
  await rename(setup, 'billing', 'ledger');
  await expect(button(page, 'Apply and restart')).toBeDisabled();

  await button(setup, /producer$/).click();
  await rename(setup, 'p2', 'Warehouse');
  await page.reload();
  await page.getByTestId('show-setup').click();
  await button(page, 'Apply and restart').click();
  await expect(scene(page)).toContainText('Warehouse');
});

test('a phone has targets of 44 px', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const dialog = await openNames(page);
  await expect(button(dialog, 'Rename paid')).toBeVisible();

  for (const target of await page.locator('.name-field > button').all()) {
    const { width, height } = await target.boundingBox();
    expect(Math.round(Math.min(width, height))).toBeGreaterThanOrEqual(44);
  }
});
