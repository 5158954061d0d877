// Order by luck: the button that plays the counterexample, wherever the page offers it.
import { readFileSync } from 'node:fs';

import { caption, next, openAt, settled } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { showView } from '../header.mjs';
import { expect, openText, test } from '../page.mjs';

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
test.beforeEach(({ page }) => fixFrameTime(page, 100));

const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' });

test('a sleep works only this time, and the solution survives the slower send', async ({ page }) => {
  await openAt(page, 'core-03-sending-in-order', 'b=4');
  await button(page, '2 s later').click();
  await expect(page.getByTestId('lucky')).toHaveText('Works only this time.');
  await expect(page.locator('.diagram')).toContainText('in order this time');
  await expect(page.locator('.page-header')).not.toContainText('edited');
  await expect(next(page)).toHaveText('Try a slower send');

  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('missed')).toBeVisible();
  await expect(button(page, '2 s later')).toBeFocused();
  await expect(page.locator('.diagram')).toContainText('Slower send');

  await caption(page).getByTestId('solve').click();
  await expect(page.getByTestId('reached')).toHaveText('Guaranteed.');
  await expect(page.locator('.diagram')).toContainText('Slower send');
  await expect(next(page)).toHaveText('Takeaway');
});

test('the playground plays the counterexample as an action that Undo removes', async ({ page }) => {
  const sentence = page.getByTestId('sentence');
  await page.goto('./#playground');
  await button(page, 'Concurrent').click();
  await expect(button(page, /^No guarantee/)).toBeVisible();

  for (const count of ['1', '2']) {
    await button(page, new RegExp(`^Send A${count}`)).click();
    await expect(page.getByTestId('processed')).toHaveText(count);
  }
  await expect(sentence).toContainText('In order only this time.');

  await page.getByTestId('counterexample').click();
  await expect(page.getByTestId('out-of-order')).toHaveText('1', { timeout: 40_000 });
  await expect(button(page, 'Fix it')).toBeVisible();

  await button(page, 'Undo').click();
  await expect(sentence).toContainText('In order only this time.');
});

test('Results gives the verdict, and plays the counterexample', async ({ page }) => {
  await openText(page, readFileSync(new URL('../../data/order/async.scn', import.meta.url), 'utf8'), 0);
  await showView(page, 'Results');
  await expect(page.getByTestId('order')).toHaveAttribute('data-verdict', 'only-this-time');
  await expect(page.locator('#results')).not.toContainText('No problems found');

  await button(page, 'Play the counterexample').click();
  await settled(page);
  await showView(page, 'Results');
  await expect(page.locator('#results')).toContainText('out of order');
});
