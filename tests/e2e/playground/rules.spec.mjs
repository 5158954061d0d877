// Systems with rules, built from a new playground without the source.
import AxeBuilder from '@axe-core/playwright';

import { scene } from '../diagram.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, test } from '../page.mjs';

const MAX_ACTIONS = 20;

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
test.beforeEach(async ({ page }) => {
  await fixFrameTime(page, 200);
  await page.goto('./#playground');
  await expect(page.getByTestId('sentence')).toBeVisible();
});

const card = (page) => page.getByRole('region', { name: 'Rule', exact: true });
const sentence = (page) => page.getByTestId('sentence');

/** Returns the actions of a user, who counts them. Typing a name is not one. */
function user(page) {
  const self = {
    actions: 0,
    async click(name, scope = page) {
      self.actions += 1;
      await scope.getByRole('button', { name, exact: typeof name === 'string' }).first().click();
    },
    async choose(name, label, scope = page) {
      self.actions += 1;
      await scope.getByRole('combobox', { name }).selectOption({ label });
    },
    async add(name) {
      await self.click('Add');
      await self.click(name, page.locator('#add-menu'));
    },
    async rename(old, name) {
      await self.click(`Rename ${old}`);
      await page.getByRole('textbox', { name: /^New name for/ }).fill(name);
      await page.keyboard.press('Enter');
      await expect(page.getByRole('button', { name: `Rename ${name}`, exact: true })).toBeVisible();
    },
  };
  return self;
}

/** Expects texts in the diagram: now, after a reload, and for someone who opens the address. */
async function expectToSurvive(page, browser, texts) {
  const expectTexts = async (shown) => {
    for (const text of texts) await expect(shown.locator('.diagram')).toContainText(text);
  };
  await expectTexts(page);

  await page.reload();
  await expectTexts(page);

  const other = await browser.newPage({ viewport: page.viewportSize() });
  await other.goto(page.url());
  await expectTexts(other);
  await other.close();
}

test('a warehouse ships once the payment is processed', { tag: '@journey' }, async ({ page, browser }) => {
  const you = user(page);
  await you.rename('Shop', 'Checkout');

  await you.add('Rule');
  await expect(sentence(page)).toContainText('Warehouse now waits for billing.');
  await expect(card(page).locator('.select-text:visible')).toHaveText(['paid', 'Warehouse', 'shipped']);
  expect((await new AxeBuilder({ page }).include('.rule-card').analyze()).violations).toEqual([]);
  await you.click('Close', card(page));

  await you.add('Consumer group');
  await you.rename('billing', 'ledger');
  await you.rename('audit', 'notify');
  await you.choose(/./, '5.x FIFO', page.locator('.playground-controls').getByRole('group', { name: 'notify', exact: true }));

  for (const label of ['A1', 'B1', 'A2']) await you.click(new RegExp(`^Send ${label}`));
  await expect(page.getByTestId('processed')).toHaveText('8', { timeout: 60_000 });
  await expect(scene(page)).toContainText('B3 waits for B2');

  expect(you.actions).toBeLessThanOrEqual(MAX_ACTIONS);
  await expectToSurvive(page, browser, ['Checkout', 'Warehouse', 'ledger', 'notify', 'after paid, send shipped']);
});

test('a timeout is two rules, and cancels only the unpaid order', { tag: '@slow' }, async ({ page, browser }) => {
  const you = user(page);
  await you.add('Rule');
  await you.choose('Cause', 'created', card(page).locator('p > span').first());
  await you.choose('Caused event', 'timeout (new)');
  await expect(page.getByRole('combobox', { name: 'Caused event' }).locator('option:checked')).toHaveText('timeout');
  await you.click('Delay', card(page));
  await you.click('Close', card(page));

  await you.click(/Rule$|^Add a rule/, page.locator('.diagram'));
  await you.click('Unless', card(page));
  await expect(card(page).locator('.select-text:visible')).toHaveText(['timeout', 'Warehouse', 'cancelled', 'paid']);
  await you.click('Close', card(page));
  await you.rename('Warehouse', 'Watchdog');

  for (const label of ['A1', 'B1', 'A2']) await you.click(new RegExp(`^Send ${label}`));
  await expect(page.getByTestId('processed')).toHaveText('3', { timeout: 60_000 });
  await you.click('Skip the wait');
  await expect(page.getByTestId('processed')).toHaveText('6', { timeout: 60_000 });
  await expect(page.getByTestId('out-of-order')).toHaveText('0');

  expect(you.actions).toBeLessThanOrEqual(MAX_ACTIONS);
  await expectToSurvive(page, browser, ['Watchdog', 'paid, so no A6', 'send cancelled unless paid']);
});

test('the label of a rule opens its card by keyboard, and Undo brings a removed rule back', async ({ page }) => {
  const you = user(page);
  const label = page.locator('[data-rule]');
  await you.add('Rule');
  await page.keyboard.press('Escape');
  await expect(card(page)).toBeHidden();

  await label.press('Enter');
  await expect(card(page).getByRole('button', { name: 'Close' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(label).toBeFocused();

  await label.click();
  await you.click('Remove rule');
  await expect(label).toHaveCount(0);
  await expect(card(page)).toBeHidden();

  await you.click('Undo');
  await expect(label).toHaveCount(1);
});
