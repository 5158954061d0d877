// The bar of a selection: a message's lifecycle, and a queue's offsets with their flag.
import AxeBuilder from '@axe-core/playwright';

import { pauseAtRest } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, state, test, until } from '../page.mjs';

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
test.beforeEach(({ page }) => fixFrameTime(page, 200));

const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' });
const flag = (page) => page.getByRole('slider', { name: 'Consumer offset' });
const strip = (page) => page.locator('.selection-bar .life-strip');
const sentence = (page) => page.getByTestId('sentence');

async function send(page, ...labels) {
  for (const label of labels) await button(page, new RegExp(`^Send ${label}`)).click();
}

/** Opens a new playground, and plays until some messages of order A are processed and committed. */
async function processed(page, ...labels) {
  await page.goto('./#playground');
  await send(page, ...labels);
  await expect(page.getByTestId('processed')).toHaveText(String(labels.length), { timeout: 40_000 });
  const { time } = await state(page);
  await until(page, (now) => now.time > time + 6_000);
  await pauseAtRest(page);
}

async function selectQueue(page, press = 'click') {
  const { x, y } = await page.locator('.scene text', { hasText: /^q0$/ }).boundingBox();
  await (press === 'tap' ? page.touchscreen.tap(x + 4, y + 4) : page.mouse.click(x + 4, y + 4));
  await expect(flag(page)).toBeVisible();
}

test('a message shows all five states, each of which leads to its moment', async ({ page }) => {
  await processed(page, 'A1', 'A2');
  const diagram = await page.locator('.stage-canvas').boundingBox();

  await selectQueue(page);
  await button(page, 'Let retention pass').click();
  await expect(sentence(page)).toContainText('The broker deleted the files with A1');
  await expect(sentence(page)).toContainText('set to 1 h with small files');
  await expect(button(page, 'Undo')).toBeEnabled();
  await expect(page.locator('.playground-break')).toHaveText([/^1 h/]);

  await page.locator('.scene .tok', { hasText: 'A1' }).click();
  await expect(strip(page).getByRole('button', { disabled: false }).locator('b')).toHaveText(['initialized', 'ready', 'in flight', 'acknowledged', 'deleted']);
  await expect(strip(page).locator('[aria-current]')).toContainText('deleted');
  expect(await page.locator('.stage-canvas').boundingBox()).toEqual(diagram);
  await expect(page.locator('.diagram .details')).toHaveCount(0);
  expect((await new AxeBuilder({ page }).include('.selection-bar').analyze()).violations).toEqual([]);

  await strip(page).locator('[aria-current]').focus();
  for (const key of ['ArrowLeft', 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
  await expect(strip(page).locator('[aria-current]')).toContainText('in flight');
  expect((await state(page)).time).toBeLessThan(10_000);

  await page.keyboard.press('Escape');
  await expect(sentence(page)).toBeVisible();
  await expect(page.locator('.diagram-scroll')).toBeFocused();
});

test('the flag says what a reset would repeat, by pointer and by keyboard', async ({ page }) => {
  await processed(page, 'A1', 'A2', 'A3');
  await selectQueue(page);
  await expect(flag(page)).toHaveText('Consumer offset 3');
  await expect(page.getByTestId('max-offset')).toHaveText('3');
  expect((await new AxeBuilder({ page }).include('.selection-bar').analyze()).violations).toEqual([]);

  await flag(page).press('Home');
  await expect(flag(page)).toHaveAttribute('aria-valuetext', 'A reset to offset 0 repeats A1, A2 and A3.');
  await flag(page).press('Escape');
  await expect(flag(page)).toHaveText('Consumer offset 3');

  const { x, y, width, height } = await flag(page).boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 - 2 * 56, y + height / 2, { steps: 4 });
  await expect(page.getByTestId('reset-preview')).toHaveText('A reset to offset 1 repeats A2 and A3.');
  await expect(page.getByTestId('duplicates')).toHaveText('0');

  await page.mouse.up();
  await expect(sentence(page)).toContainText('You reset the offset of billing');
  await button(page, 'Skip the wait').click();
  await expect(page.getByTestId('duplicates')).toHaveText('2', { timeout: 40_000 });
});

test.describe('a phone', () => {
  test.use({ viewport: { width: 390, height: 720 }, hasTouch: true });

  test('retention leaves the consumer offset below the minimum, and a finger moves the flag', { tag: '@slow' }, async ({ page }) => {
    await processed(page, 'A1');
    for (let count = 0; count < 2; count += 1) await button(page, 'One consumer fewer').tap();
    await send(page, 'A2', 'A3', 'A4');
    await pauseAtRest(page);

    await selectQueue(page, 'tap');
    await button(page, 'Let retention pass').tap();
    await expect(sentence(page)).toContainText('deleted');
    await selectQueue(page, 'tap');
    await expect(page.getByTestId('min-offset')).toHaveText('3');
    await expect(flag(page)).toHaveText('Consumer offset 1');
    await expect(page.locator('.selection-text')).toContainText('below the minimum');

    const { x, y, height } = await flag(page).boundingBox();
    const devtools = await page.context().newCDPSession(page);
    const touch = (type, dx) => devtools.send('Input.dispatchTouchEvent', { type, touchPoints: dx === undefined ? [] : [{ x: x + 10 + dx, y: y + height / 2 }] });
    await touch('touchStart', 0);
    for (const dx of [60, 120, 170]) await touch('touchMove', dx);
    await expect(page.getByTestId('reset-preview')).toHaveText('A reset to offset 4 skips A4.');
    // A finger that leaves at speed is a fling, and the next tap would only stop that.
    await page.waitForTimeout(200);
    await touch('touchEnd');
    await expect(sentence(page)).toContainText('You reset the offset of billing');
    await pauseAtRest(page);

    await selectQueue(page, 'tap');
    await expect(flag(page)).toHaveText('Consumer offset 4');
    await page.locator('.offsets').getByRole('button', { name: 'A3' }).tap();
    await strip(page).getByRole('button', { name: /ready/ }).tap();
    await expect(strip(page).locator('[aria-current]')).toContainText('ready');
  });
});
