// Challenges and the experiments at the end of lessons.
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';

import { caption, openAt } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, test } from '../page.mjs';
import { MARKUP, button, jump, openTrack, present } from '../teaching.mjs';

test.use({ viewport: { width: 1440, height: 900 } });
test.beforeEach(({ page }) => fixFrameTime(page, 40));

const goal = (page) => page.getByTestId('goal');
const card = (page) => page.getByTestId('task-card');

/** Skips every wait until the goal is reached. */
const skipToGoal = (page) =>
  expect(async () => {
    if (await button(page, 'Skip the wait').isVisible()) await button(page, 'Skip the wait').click({ timeout: 1_000 });
    await expect(goal(page)).toContainText('Goal reached', { timeout: 500 });
  }).toPass({ intervals: [0] });

test('a challenge from the course page has hints and a takeaway, and stays solved', { tag: '@journey' }, async ({ page }) => {
  await page.goto('./#course');
  await page.getByRole('link', { name: /Bill one order twice/ }).click();
  await expect(goal(page)).toContainText('Goal: Get A2 processed a second time.');
  await expect(button(page, 'Concurrent')).toBeHidden();
  await button(page, 'Hint').click();
  await button(page, 'Another hint').click();
  await expect(card(page).getByRole('listitem')).toHaveCount(2);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await button(page, 'Hint').click();
  await button(page, 'Crash c1').click();
  await expect(page.locator('.diagram')).toContainText('Still held');
  await button(page, 'Skip the wait').click();
  await expect(goal(page)).toContainText('Goal reached');
  await button(page, 'Takeaway').click();
  await expect(card(page)).toContainText('offset');
  await button(page, 'Next challenge').click();
  await expect(page.locator('#task-title')).toHaveText('Challenge 4 of 13: Ship before payment');
  await expect(goal(page)).not.toContainText('reached');
  await page.reload();
  await button(page, 'Challenges').click();
  await expect(page.locator('.course-later')).toContainText('1 of 13 solved');
  await expect(page.getByRole('link', { name: /Bill one order twice/ }).getByRole('img', { name: 'solved' })).toBeVisible();
});

test("a solution counts after a reload, but not in someone else's link", async ({ page, context }) => {
  await page.goto('./#challenge=3');
  await button(page, 'Crash c1').click();
  await expect(goal(page)).toContainText('On track');
  await expect(page).toHaveURL(/c1%20crashes/);
  const onTrack = page.url();
  await page.reload();
  await skipToGoal(page);

  for (const link of [onTrack, page.url()]) {
    const other = await context.newPage();
    // The playground's code arrives only after the page has written the address.
    await other.route('**/*_chunk.wasm', async (route) => {
      await other.waitForFunction(() => history.state !== null);
      await route.continue();
    }, { times: 1 });
    await other.goto(link);
    await expect(goal(other)).toContainText('Only your own changes count');
    await other.reload();
    await expect(goal(other)).toContainText('Only your own changes count');
  }
});

test("a phone reaches the producer's settings", { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#challenge=6');
  await button(page, 'Orderly').click();
  await expect(goal(page)).toContainText('That helps');
  await button(page, 'Producer Shop').click();
  await page.locator('.playground-setting').getByRole('combobox').selectOption({ label: 'By hash (4.x)' });
  await expect(goal(page)).toContainText('On track');
  await skipToGoal(page);
});

test("a teacher's own challenge opens from its link", async ({ page }) => {
  const source = `title ${MARKUP}
topic orders 1 queue
series A message-group order-1
group billing reads orders orderly
producer p1 selects by hash
consumer c1 in billing
run until 10m
goal Send one. ${MARKUP}  when A1 handled
allow send
`;
  await page.goto(`./#x=${encodeURIComponent(source)}`);
  await expect(page.locator('#task-title')).toHaveText(`Challenge: ${MARKUP}`);
  await expect(button(page, 'Crash c1')).toBeHidden();
  await page.locator('.playground-send').click();
  await expect(goal(page)).toContainText(`Goal reached: Send one. ${MARKUP}`);
});

test('a slide opens its challenge, and Back returns to it', { tag: '@slow' }, async ({ page }) => {
  await openTrack(page, '90-minute-hands-on');
  await present(page);
  const open = page.getByTestId('open-challenge');
  await jump(page, 'Challenge 1');
  await open.click();
  await expect(page.locator('.playground.is-slide #task-title')).toHaveText('Challenge 1: Survive a slow payment');
  await page.getByRole('button', { name: /^Slide \d+$/ }).click();
  await expect(open).toBeVisible();
});

test("a core lesson's experiment opens in the playground, and Back returns to the takeaway", { tag: '@slow' }, async ({ page }) => {
  await openAt(page, 'core-08-poison-message', 't=0');
  await page.locator('.lesson-stops > i').last().click();
  await page.getByTestId('experiment').click();
  await expect(page.locator('#task')).toContainText('Switch to Concurrent.');
  await expect(page.locator('#task')).not.toContainText('order 1002 ships');
  await button(page, 'Concurrent').click();
  await expect(page.getByTestId('sentence')).toContainText('A3');
  await button(page, 'Answer').click();
  await expect(card(page)).toContainText('order 1002 ships');
  await page.getByTestId('leave-playground').click();
  await expect(caption(page)).toHaveAttribute('data-kind', 'takeaway');
});

test("the keyboard reaches a consumer group's settings, and Escape closes a hint", { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#challenge=8');
  await button(page, 'Hint').press('Enter');
  await expect(card(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(card(page)).toBeHidden();
  await page.keyboard.press('Tab');
  await expect(button(page, 'Settings of billing')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.playground-card').getByLabel('Client and order')).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(page.getByLabel('Retry limit')).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(page.getByLabel('Idempotent listener')).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await skipToGoal(page);
});

test('a phone scrolls to the delayed message', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#challenge=10');
  await page.getByRole('combobox', { name: 'Delay' }).selectOption({ label: 'Delay 1m' });
  await page.locator('.playground-send').click();
  await expect(page.locator('.diagram .scene').getByText(/^Level 5/)).toBeInViewport({ ratio: 1 });
});

test('a challenge plays the run that led to it', { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#challenge=6');
  await expect(page.getByTestId('processed')).toHaveText('3');
  await button(page, 'Watch the run').click();
  await expect(page.getByTestId('processed')).not.toHaveText('3');
  await expect(page.getByTestId('sentence')).toContainText('was processed before');
});

test('a lost attempt is announced at once', async ({ page }) => {
  await page.goto('./#challenge=9');
  await page.locator('.playground-send').click();
  await expect(goal(page)).toContainText('As it stands, this will miss it');
});

test('an edited copy of a challenge keeps its own goal', async ({ page }) => {
  const source = readFileSync(new URL('../../../www/challenges/03-bill-twice.scn', import.meta.url), 'utf8');
  await page.goto('./#challenge=3');
  await expect(goal(page)).toContainText('a second time');
  await page.goto(`./#x=${encodeURIComponent(source.replace('a second time', 'three times').replace('2 times', '3 times'))}`);
  await expect(goal(page)).toContainText('three times');
  await expect(page.locator('#task-title')).toHaveText('Challenge: Bill one order twice');
});

const select = (page, name) => page.getByRole('list', { name: 'Nodes of the diagram' }).getByRole('button', { name }).first().press('Enter');
const choose = (page, option) =>
  page.locator('.diagram .details select', { has: page.locator('option', { hasText: option }) }).first().selectOption({ label: option });

test('the challenge on 5.x needs two settings', async ({ page }) => {
  await page.goto('./#challenge=11');
  await button(page, 'Orderly').click();
  await expect(goal(page)).toContainText('That helps');
  await select(page, /^Consumer c1/);
  await page.locator('.diagram .details').getByRole('button', { name: 'Settings of billing' }).click();
  await choose(page, 'PushConsumer (gRPC)');
  await skipToGoal(page);
});
