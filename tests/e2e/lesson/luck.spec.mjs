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

test('the playground plays the counterexample as an action that Undo removes', { tag: '@slow' }, async ({ page }) => {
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
  await expect(page.locator('#results h1')).toHaveText('Order works only this time in billing.');
  await expect(page.getByTestId('picture').getByRole('img', { name: 'A2 out of order' })).toBeVisible();
  await expect(page.locator('#results')).not.toContainText('No problems found');

  await button(page, 'Play the counterexample').click();
  await settled(page);
  await showView(page, 'Results');
  await expect(page.locator('#results h1')).toHaveText('A2 overtook A1.');
});

test('a counterexample plays on its own consumer group, until the overtaking is seen', async ({ page }) => {
  const source = `topic orders 2 queues
group billing reads orders orderly, handles in 100ms
group shipping reads orders concurrent, handles in 100ms
producer p1 selects by hash
consumer c1 in billing
consumer c2 in shipping
at 2s p1 sends A1 A2 every 1s`;
  await openText(page, source, 0);
  await showView(page, 'Results');
  await button(page, 'Play the counterexample').click();

  await expect(page.locator('.diagram')).toContainText('A2 before A1', { timeout: 40_000 });
});

test('Results plays a limit of a guarantee', async ({ page }) => {
  await openText(page, `topic orders FIFO 4 queues
group billing reads orders fifo, handles in 100ms, retry-max-times 3
producer p1
consumer c1 in billing grpc push
at 3s p1 sends A1 A2 A3`, 0);
  await showView(page, 'Results');
  await expect(page.locator('#results h1')).toHaveText('Order is guaranteed unless a message fails 4 times.');

  await button(page, 'Play 4 failures').click();
  await showView(page, 'Results');
  await expect(page.locator('#results h1')).toContainText('became a dead letter');
});
