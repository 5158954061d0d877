// "Fix it", and edits of the actions on the playground's timeline.
import AxeBuilder from '@axe-core/playwright';

import { fixFrameTime } from './frame-clock.mjs';
import { fromMenu } from './header.mjs';
import { expect, pause, state, test, until } from './page.mjs';

test.use({ pacing: null, chosenScreen: null, viewport: { width: 1440, height: 900 } });

const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });

async function crashDuringCall(page) {
  await page.goto('./#playground');
  await button(page, /^Send A1/).click();
  await pause(page);
  await page.locator('.live-timeline input[type=range]').fill('3000');
  await button(page, 'Crash c1').click();
  await expect(button(page, 'Fix it')).toBeVisible();
  await pause(page);
}

test('fixes replace each other, and Undo restores the run with its hash', { tag: '@journey' }, async ({ page }) => {
  await crashDuringCall(page);
  const before = await state(page);

  await button(page, 'Fix it').click();
  await expect(page.locator('.fix h3')).toHaveText(['Shut down gracefully', 'Let the lock expire sooner']);
  expect((await new AxeBuilder({ page }).include('.live-footer').analyze()).violations).toEqual([]);

  await button(page, 'Try it').last().click();
  await expect(page.getByTestId('fix-code')).toContainText('lockMaxLiveTime=15000');
  await button(page, 'Other fixes').click();
  await button(page, 'Try it').first().click();
  await expect(page.getByTestId('sentence')).toContainText(/longest stall .* → 0/);
  await expect(page.getByTestId('fix-code')).toContainText('real crash');
  await expect(page.getByTestId('processed')).toHaveText('1 was 0');

  await pause(page);
  await button(page, 'Undo the fix').click();
  await until(page, (now) => now.hash === before.hash && now.time === before.time);
});

test('the diagram plays while the remedies are open', async ({ page }) => {
  await fixFrameTime(page, 100);
  await page.goto('./#what-if=round-robin');
  await button(page, 'Fix it').click();
  await expect(page.locator('.fix').first()).toContainText('SelectMessageQueueByHash');
  await expect(page.getByTestId('processed')).toHaveText('2');
  await expect(page.locator('body')).toHaveAttribute('data-playing', 'true');
});

test('a challenge has no Fix it', async ({ page }) => {
  await fixFrameTime(page, 500);
  await page.goto('./#challenge=11');
  await button(page, 'Watch the run').click();
  await expect(page.locator('.live-counters > .is-alert').first()).toBeVisible();
  await expect(button(page, 'Fix it')).toBeHidden();
});

test('an action is replaced, moved and removed on the timeline', async ({ page }) => {
  await crashDuringCall(page);
  const mark = button(page, /^Edit the action: c1/);
  const form = page.getByRole('form', { name: /^c1/ });
  const sentence = page.getByTestId('sentence');

  await mark.click();
  await form.getByLabel('Replace with…').selectOption({ index: 1 });
  await expect(sentence).toContainText('instead');

  await mark.click();
  await form.getByRole('spinbutton').fill('20');
  await button(form, 'Move').click();
  await expect(sentence).toContainText('at 00:20');

  await mark.click();
  await button(form, 'Remove').click();
  await expect(mark).toHaveCount(0);
});

test("on a phone, the header's menu edits the actions", async ({ page }) => {
  await crashDuringCall(page);
  await page.setViewportSize({ width: 390, height: 844 });

  await fromMenu(page, 'Edit actions');
  await expect(page.getByRole('form')).toHaveCount(2);
  await button(page.getByRole('form', { name: /^c1/ }), 'Remove').click();
  await expect(page).not.toHaveURL(/crashes/);
});
