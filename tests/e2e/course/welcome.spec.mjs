// The first screen: five scenes, and three ways to go on. The tour plays all of them.
import AxeBuilder from '@axe-core/playwright';

import { fixFrameTime } from '../frame-clock.mjs';
import { fromMenu } from '../header.mjs';
import { expect, state, test, until } from '../page.mjs';
import { outcome, sceneControl, SCENES, sceneTab } from '../scenes.mjs';

test.use({ welcomed: false });

const banner = (page) => page.getByRole('region', { name: 'Welcome' });

const header = (page) => page.getByRole('banner');
const [ORDER, ROUTING, LOCKS] = SCENES;

test('a first visit says what Lockstep is over a playing scene, which can be paused', async ({ page }) => {
  await page.goto('./');
  await expect(header(page)).toContainText('Apache RocketMQ');
  await expect(page.getByRole('heading')).toHaveText('How can an order ship before it is paid?');
  await expect(page.locator('.traveller').first()).toBeAttached();
  await expect(page.getByRole('dialog')).toHaveCount(0);

  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await until(page, (now) => !now.playing);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

  await page.reload();
  await expect(banner(page)).toBeVisible();
});

test('a key ends the tour, and the keyboard alone reaches a scene and its control', async ({ page }) => {
  await fixFrameTime(page, 40);
  await page.goto('./');
  await expect(outcome(page)).toHaveAttribute('aria-live', 'off');
  await page.keyboard.press('Shift');
  await expect(outcome(page)).toHaveAttribute('aria-live', 'polite');

  await sceneTab(page, ROUTING.tab).press('Enter');
  await page.keyboard.press('ArrowRight');
  await expect(sceneTab(page, LOCKS.tab)).toHaveAttribute('aria-current', 'true');

  await sceneControl(page, 'Crash').press('Enter');
  await expect(outcome(page, LOCKS.outcome)).toBeVisible();
  await expect(sceneControl(page, 'Undo crash')).toBeFocused();

  await page.keyboard.press('Enter');
  await expect(outcome(page, 'c1 keeps running')).toBeVisible();
  await expect(sceneControl(page, /^Crash$/)).toBeFocused();
});

test('pointing at a control holds the tour, which ends with the first lesson', async ({ page }) => {
  await fixFrameTime(page, 100);
  await page.goto('./');
  await sceneControl(page, ORDER.control).hover();
  await expect(page.getByText(/^Paused here/)).toBeVisible();

  await banner(page).getByRole('heading').hover();
  await page.getByRole('button', { name: 'Start lesson 1' }).click();
  await until(page, (now) => now.scenario === 'core-01-why-order-matters');
});

test('with reduced motion, a scene shows its outcome and none follows', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./');
  await expect(outcome(page, ORDER.outcome)).toHaveAttribute('aria-live', 'polite');
  await expect(page.locator('.welcome-tabs .is-timed, .welcome-play:visible')).toHaveCount(0);

  await sceneControl(page, ORDER.control).click();
  await expect(outcome(page, ORDER.other)).toBeVisible();
  expect((await state(page)).playing).toBe(false);
});

test('a scene links to its lesson', async ({ page }) => {
  await page.goto('./');
  await sceneTab(page, LOCKS.tab).click();
  await page.getByRole('link', { name: 'Lesson 7: When a consumer dies' }).click();
  await until(page, (now) => now.scenario === 'core-07-consumer-crash' && now.time === 0);
});

test('Learn opens the first lesson, Back returns, and a later visit opens the course page', async ({ page }) => {
  await page.goto('./');
  await header(page).getByRole('button', { name: /^Learn/ }).click();
  await until(page, (now) => now.scenario === 'core-01-why-order-matters');
  await expect(banner(page)).toHaveCount(0);
  await page.goBack();
  await expect(banner(page)).toBeVisible();
  const later = await page.context().newPage();
  await later.goto('./');
  await expect(later.locator('.course h1')).toHaveText('Why order matters');
});

test('Playground opens the live playground, from which one click leads to Setup', async ({ page }) => {
  await page.goto('./');
  await header(page).getByRole('button', { name: /^Playground/ }).click();
  await expect(page.getByTestId('sentence')).toHaveAttribute('data-kind', 'invitation');
  await fromMenu(page, 'Setup');
  await expect(page.getByTestId('setup')).toBeVisible();
  await expect(banner(page)).toHaveCount(0);
});

test('Teach opens the tracks', async ({ page }) => {
  await page.goto('./');
  await header(page).getByRole('button', { name: /^Teach/ }).click();
  await expect(page.getByRole('dialog', { name: 'Tracks' })).toBeVisible();
});

test('the course page leads to the scenes, which have an address', async ({ page }) => {
  await page.goto('./#course');
  await page.getByRole('link', { name: 'One-minute tour' }).click();
  await expect(banner(page)).toBeVisible();
  await page.reload();
  await expect(banner(page)).toBeVisible();

  await page.goBack();
  await expect(page.getByRole('heading', { name: 'Core course' })).toBeVisible();
});

test('a link opens directly on a first visit', async ({ page }) => {
  await page.goto('./#s=07-3-what-level-3-means&b=2');
  await until(page, (now) => now.scenario === '07-3-what-level-3-means' && !now.playing);
  expect((await state(page)).time).toBe(4000);
  await expect(banner(page)).toHaveCount(0);
});

/** Returns the text of each line of an element. Runs in the page. */
function linesOf(element) {
  const text = element.firstChild;
  const range = new Range();
  const lines = new Map();

  for (let index = 0; index < text.length; index += 1) {
    range.setStart(text, index);
    range.setEnd(text, index + 1);
    const { top } = range.getBoundingClientRect();
    lines.set(top, (lines.get(top) ?? '') + text.data[index]);
  }

  return [...lines.values()];
}

test.describe('on a narrow phone in Chinese', () => {
  test.use({ viewport: { width: 360, height: 800 }, locale: 'zh-CN' });

  test('a long question breaks at its comma', async ({ page }) => {
    const lines = () => page.getByRole('heading', { level: 1 }).evaluate(linesOf);
    await page.goto('./');

    await sceneTab(page, LOCKS.tab).click();
    await expect.poll(lines).toEqual(['一个消费者崩溃了，', '另一个多久才能接管？']);

    await sceneTab(page, ROUTING.tab).click();
    await expect.poll(lines).toEqual(['同一个订单，', '为什么必须进同一个队列？']);
  });
});
