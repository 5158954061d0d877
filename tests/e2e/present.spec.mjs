// The view for a room: only the stage, what is told, and the playback, larger; by one key, never remembered.
import { PRODUCER, textsOf } from './diagram.mjs';
import { fromMenu } from './header.mjs';
import { expect, openLesson, test, until } from './page.mjs';
import { sample } from './sampling.mjs';

const shell = (page) => page.locator('.shell.is-presenting');

/** How high a text is drawn, in the window's own pixels. */
const height = (locator) => locator.evaluate((element) => element.getBoundingClientRect().height);

for (const [width, height_] of sample([[1280, 720], [1440, 900], [1920, 1080]], ([width]) => width === 1280)) {
  test(`P shows it to a room and Esc leaves, at ${width} x ${height_}`, async ({ page }) => {
    await page.setViewportSize({ width, height: height_ });
    await openLesson(page, '05-1-poison-message', 4_900);
    const name = textsOf(page, 'q').filter({ hasText: /^q0$/ }).first();
    const before = await height(name);
    await page.keyboard.press('p');
    await expect(shell(page)).toHaveCount(1);
    await expect(page.locator('header.header')).toBeHidden();
    await expect(page.locator('.timeline')).toBeHidden();
    await expect(page.locator('.panel')).toBeHidden();
    await expect(page.locator('.narration')).toBeInViewport({ ratio: 1 });
    await expect(page.getByTestId('play')).toBeInViewport({ ratio: 1 });
    await expect.poll(() => height(name)).toBeGreaterThan(before * 1.25);
    // A caption is read from the last row, and nothing stands beside the window.
    await expect.poll(() => page.locator('.narration-text').evaluate((text) => parseFloat(getComputedStyle(text).fontSize) * (window.innerWidth / document.body.clientWidth))).toBeGreaterThanOrEqual(20);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)).toBeLessThanOrEqual(0);
    await page.keyboard.press('Escape');
    await expect(shell(page)).toHaveCount(0);
    await expect.poll(() => height(name)).toBeCloseTo(before, 0);
    await expect(page.locator('header.header')).toBeVisible();
  });
}

test('a lesson is gone through for a room by keyboard: beats, question, reason, and out again', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openLesson(page, '05-1-poison-message', 4_900);
  await page.keyboard.press('p');
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 5_000);
  // The answers are to be seen; they stand beside the stage until they are given and closed.
  await expect(page.locator('.option').first()).toBeInViewport();
  await page.keyboard.press('1');
  await expect(page.locator('.option[aria-pressed=true]')).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(page.locator('.panel')).toBeHidden();
  await expect(shell(page)).toHaveCount(1);
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 5_800);
  await page.keyboard.press('w');
  await expect(page.locator('.panel')).toBeInViewport();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(shell(page)).toHaveCount(0);
});

test('a digit that would answer a question out of sight opens it first', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openLesson(page, '05-1-poison-message', 5_000);
  await page.keyboard.press('p');
  await page.keyboard.press('Escape');
  await page.keyboard.press('p');
  await expect(shell(page)).toHaveCount(1);
  if (await page.locator('.panel').isVisible()) await page.keyboard.press('Escape');
  await expect(page.locator('.panel')).toBeHidden();
  await expect(shell(page)).toHaveCount(1);
  await page.keyboard.press('2');
  await expect(page.locator('.option').first()).toBeInViewport();
  await expect(page.locator('.option[aria-pressed=true]')).toHaveCount(0);
  await page.keyboard.press('2');
  await expect(page.locator('.option[aria-pressed=true]')).toHaveCount(1);
});

test('two runs fill the room, one below the other or side by side', async ({ page }) => {
  for (const [width, height_] of [[1440, 900], [1920, 1080]]) {
    await page.setViewportSize({ width, height: height_ });
    await page.goto('./#s=01-1-orders-on-four-queues&t=0');
    await until(page, (now) => now.scenario === '01-1-orders-on-four-queues');
    await page.goto('./#s=05-1-poison-message&t=5800&c=blocking-message-group');
    await until(page, (now) => now.scenario === '05-1-poison-message' && now.time === 5_800);
    await expect(page.locator('.pair-run')).toHaveCount(2);
    await page.keyboard.press('p');
    await expect(shell(page)).toHaveCount(1);
    const share = () => page.locator('#stage').evaluate((stage) => stage.getBoundingClientRect().height / window.innerHeight);
    await expect.poll(share).toBeGreaterThan(0.8);
    await expect(page.getByTestId('play')).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(shell(page)).toHaveCount(0);
  }
});

test('the presentation has a button in the header and one to leave it, in both languages, and survives a reload', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 4_900);
  await page.getByRole('button', { name: '中文' }).click();
  await fromMenu(page, '演示');
  await expect(page.locator('#stage')).toBeFocused();
  await expect(page.getByTestId('leave-present')).toHaveAttribute('title', /退出演示/);
  await page.reload();
  await until(page, (now) => now.scenario === '05-1-poison-message' && now.time === 4_900);
  await page.getByTestId('leave-present').click();
  await expect(shell(page)).toHaveCount(0);
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: '快捷键' })).toContainText('进入演示模式');
  await page.keyboard.press('Escape');
  await page.locator('.more-button').press('Enter');
  await page.getByRole('button', { name: '演示', exact: true }).focus();
  await page.keyboard.press('Enter');
  await page.getByTestId('leave-present').click();
  await expect(page.locator('#stage')).toBeFocused();
  await expect(shell(page)).toHaveCount(0);
});

for (const [width, height_, keys] of sample([[1280, 720, ['p', ']']], [1920, 1080, ['p', ']']], [800, 700, [']']], [1024, 768, [']']]], ([width]) => [1280, 800].includes(width))) {
  test(`a question covers nothing of the stage, and Esc closes it, at ${width} x ${height_}`, async ({ page }) => {
    await page.setViewportSize({ width, height: height_ });
    await openLesson(page, '05-1-poison-message', 4_900);
    for (const key of keys) await page.keyboard.press(key);
    await expect(page.locator('.option').first()).toBeInViewport({ ratio: 0.99 });
    const edge = (selector, side) => page.locator(selector).evaluate((element, side) => element.getBoundingClientRect()[side], side);
    await expect.poll(async () => (await edge('.stage-canvas', 'right')) - (await edge('.panel-region', 'left'))).toBeLessThan(2);
    await page.keyboard.press('Escape');
    await expect(page.locator('.panel')).toBeHidden();
    await expect.poll(() => edge('.stage-canvas', 'right')).toBeGreaterThan(width - 20);
  });
}

test('a room sees the producers beside a question, and has the whole stage back when the run goes on', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 4_900);
  for (const key of ['p', ']']) await page.keyboard.press(key);
  await page.locator('.option').first().click();
  await expect(page.locator(PRODUCER)).toHaveCount(2);
  await page.locator('.question-foot button').click();
  await expect(page.locator('.panel')).toBeHidden();
  await expect(page.locator('#stage')).toBeFocused();
});

test('Esc in an empty search closes the drawer, and the stage has the focus', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 800 });
  await openLesson(page, '05-1-poison-message', 8_000);
  await page.keyboard.press('4');
  await page.locator('.panel input[type=search]').click();
  await page.keyboard.press('Escape');
  await expect(page.locator('.panel')).toBeHidden();
  await expect(page.locator('#stage')).toBeFocused();
});
