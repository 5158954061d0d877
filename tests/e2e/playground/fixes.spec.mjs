// "Fix it", and edits of the actions on the playground's timeline.
import { readFileSync } from 'node:fs';

import AxeBuilder from '@axe-core/playwright';

import { fixFrameTime } from '../frame-clock.mjs';
import { fromMenu } from '../header.mjs';
import { expect, pause, state, test, until } from '../page.mjs';

test.use({ viewport: { width: 1440, height: 900 } });

const SHOP = readFileSync(new URL('../../../src/page/playground/starter.scn', import.meta.url), 'utf8');
const CRASH = ['at 2100ms p1 sends A1', 'at 3s c1 crashes', 'at 20s p1 sends A2', 'at 25s p1 sends B1'];

const linkedSource = (page) => decodeURIComponent(page.url());
const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });

async function crashDuringCall(page) {
  await page.goto('./#playground');
  await button(page, /^Send A1/).click();
  await pause(page);
  await page.locator('.playground-timeline input[type=range]').fill('3000');
  await button(page, 'Crash c1').click();
  await expect(button(page, 'Fix it')).toBeVisible();
  await pause(page);
}

/** Opens the shop with some actions, paused at a time. */
async function openShop(page, actions, ms) {
  const source = `${SHOP}${actions.join('\n')}\n`;
  await page.goto(`./#x=${encodeURIComponent(source)}&t=${ms}&view=playground`);
  await until(page, (now) => now.time === ms && Boolean(now.hash));
}

async function tryFirstFix(page) {
  await button(page, 'Fix it').click();
  await button(page, 'Try it').first().click();
  await expect(page.getByTestId('sentence')).toContainText('Same actions');
}

async function chooseOther(page, name) {
  await button(page, /other remed/).click();
  await button(page, name).click();
  await expect(page.locator('.fix b')).toHaveText(name);
}

async function moveCrash(page, seconds) {
  await button(page, 'Edit the action: c1 crashes').click();
  const form = page.getByRole('form', { name: 'c1 crashes' });
  await form.getByRole('spinbutton').fill(String(seconds));
  await button(form, 'Move').click();
}

test('fixes replace each other, and Undo restores the run with its hash', { tag: '@journey' }, async ({ page }) => {
  await crashDuringCall(page);
  const before = await state(page);

  await button(page, 'Fix it').click();
  await expect(page.locator('.fix')).toHaveText(/^Shut down gracefully in a deployment.*Cost: it does not help in a real crash/);
  expect((await new AxeBuilder({ page }).include('.playground-footer').analyze()).violations).toEqual([]);

  await chooseOther(page, 'Let the lock expire sooner');
  await button(page, 'Try it').click();
  await expect(page.getByTestId('fix-code')).toContainText('lockMaxLiveTime=15000');
  await button(page, 'Other fixes').click();
  await chooseOther(page, 'Shut down gracefully');
  await button(page, 'Try it').click();
  await expect(page.getByTestId('sentence')).toContainText(/longest stall .* → 0/);
  await expect(page.getByTestId('fix-code')).toContainText('real crash');
  await expect(page.getByTestId('processed')).toHaveText('1 was 0');

  await pause(page);
  await button(page, 'Undo the fix').click();
  await until(page, (now) => now.hash === before.hash && now.time === before.time);
});

test('a ready question pauses at its answer, and plays again while the remedies are open', { tag: '@slow' }, async ({ page }) => {
  await fixFrameTime(page, 100);
  await page.goto('./#what-if=round-robin');
  await expect(page.getByTestId('sentence')).toHaveText(/^The messages of one order go to different queues, so A2 overtakes A1/);
  await expect(page.locator('body')).toHaveAttribute('data-playing', 'false');

  await button(page, 'Fix it').click();
  await page.getByTestId('play').click();
  await expect(page.getByTestId('processed')).toHaveText('0');
  await expect(page.locator('.fix')).toContainText('Route by the key');
  await expect(page.getByTestId('processed')).toHaveText('2');
});

test('a challenge has no Fix it', async ({ page }) => {
  await fixFrameTime(page, 500);
  await page.goto('./#challenge=11');
  await button(page, 'Watch the run').click();
  await expect(page.locator('.playground-counters > .is-alert').first()).toBeVisible();
  await expect(button(page, 'Fix it')).toBeHidden();
});

test('an action is replaced, moved and removed on the timeline', async ({ page }) => {
  await crashDuringCall(page);
  const mark = button(page, /^Edit the action: c1/);
  const form = page.getByRole('form', { name: /^c1/ });
  const sentence = page.getByTestId('sentence');

  await mark.click();
  await form.getByLabel('Replace with…').selectOption({ index: 1 });
  await button(form, 'Replace').click();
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

for (const [width, height] of [[1366, 650], [1440, 900], [390, 844]]) {
  test(`at ${width}x${height}, Fix it, Close and Try it leave the diagram its size`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openShop(page, CRASH, 30_000);
    await expect(button(page, 'Fix it')).toBeVisible();
    const stage = () => page.locator('#stage').boundingBox();
    const before = await stage();

    await button(page, 'Fix it').click();
    await expect(button(page, 'Try it').first()).toBeVisible();
    expect(await stage()).toEqual(before);
    await expect(page.getByTestId('sentence')).toBeHidden();
    await expect(page.getByTestId('play')).toBeInViewport({ ratio: 1 });

    await button(page, 'Close').click();
    await expect(page.getByTestId('sentence')).toBeVisible();
    expect(await stage()).toEqual(before);

    await tryFirstFix(page);
    await button(page, 'Details').click();
    await expect(page.getByTestId('fix-code')).toBeInViewport({ ratio: 1 });
    expect(await stage()).toEqual(before);
  });
}

for (const [width, height] of [[683, 325], [960, 475]]) {
  test(`in a zoomed window of ${width}x${height}, the remedies open in view`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openShop(page, CRASH, 30_000);
    await button(page, 'Fix it').evaluate((element) => element.scrollIntoView(false));
    await button(page, 'Fix it').click();
    await expect(button(page, 'Try it')).toBeVisible();
    await expect(page.locator('.fixes')).toBeInViewport({ ratio: 0.99 });
  });
}

test('Escape closes the code, and then the remedies', async ({ page }) => {
  await openShop(page, CRASH, 30_000);
  await button(page, 'Fix it').press('Enter');
  await expect(page.locator('.fixes')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.fixes')).toBeHidden();
  await expect(button(page, 'Fix it')).toBeFocused();

  await page.keyboard.press('Enter');
  await button(page, 'Details').press('Enter');
  await expect(page.getByTestId('fix-code')).toBeVisible();
  await expect(page.locator('.fix-figures')).toContainText(/Longest stall.* → /);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('fix-code')).toBeHidden();
  await expect(page.locator('.fixes')).toBeVisible();
});

test('acting during Try it keeps the actions that are being replayed', async ({ page }) => {
  await fixFrameTime(page, 20);
  await openShop(page, CRASH, 30_000);
  await tryFirstFix(page);
  await button(page, /^Send C1/).click();
  await expect.poll(() => linkedSource(page)).toContain('sends C1');
  expect(linkedSource(page)).toContain('sends B1');

  await button(page, /^Send A3/).click();
  await expect.poll(() => linkedSource(page)).toContain('sends A3');
  await pause(page);
  // It follows A2, which the replay sends at 20 s, and leaves B1 to come.
  const { time } = await state(page);
  expect(time).toBeGreaterThan(20_000);
  expect(time).toBeLessThan(25_000);
  const timeline = page.locator('.playground-timeline input[type=range]');
  await timeline.fill('29000');
  await expect(page.getByTestId('processed')).toHaveText('5');

  // Now it is the user who goes back.
  await timeline.fill('22000');
  await button(page, /^Send C2/).click();
  await expect(page.getByTestId('playground-notice')).toContainText('replaced your later ones');
  expect(linkedSource(page)).not.toContain('sends B1');
});

test('a reload keeps the fix that is being tried', async ({ page }) => {
  await openShop(page, CRASH, 30_000);
  await tryFirstFix(page);
  await pause(page);
  await page.locator('.playground-timeline input[type=range]').fill('29000');
  await expect(page.getByTestId('processed')).toHaveText('3 was 1');
  await expect(page).toHaveURL(/&t=29000/);

  await page.reload();
  await expect(page.getByTestId('sentence')).toContainText('replayed with “Shut down gracefully”');
  await expect(page.getByTestId('processed')).toHaveText('3 was 1');
  await expect(page.getByTestId('fix-code')).toContainText('addShutdownHook');
  await button(page, 'Undo the fix').click();
  await expect(page.getByTestId('sentence')).toContainText('You crashed c1');
});

test('an action that an edit leaves rejected is marked, with the reason', async ({ page }) => {
  await openShop(page, CRASH.slice(0, 2), 10_000);
  await button(page, 'Restart c1').click();
  await moveCrash(page, 15);

  await expect(page.getByTestId('sentence')).toContainText(/at 00:10\S* was rejected/);
  await page.locator('.playground-timeline .is-rejected > button').click();
  await expect(page.getByRole('form')).toContainText(/rejected.*c1/);
});

async function removeRestart(page) {
  await button(page, /^Edit the action: c1 (?!crashes)/).click();
  await button(page, 'Remove').click();
}

for (const [name, edit] of [['a moved crash', (page) => moveCrash(page, 15)], ['a removed restart', removeRestart]]) {
  test(`after ${name}, the sentence fits a laptop and names the lock once`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await openShop(page, CRASH.slice(0, 3).toSpliced(2, 0, 'at 10s c1 starts'), 24_000);
    const opened = await state(page);
    await edit(page);
    const sentence = page.getByTestId('sentence');
    await until(page, (now) => now.run !== opened.run);
    await expect(sentence).toContainText('You crashed c1');
    await pause(page);

    expect(await sentence.evaluate((element) => element.scrollHeight - element.clientHeight)).toBeLessThanOrEqual(1);
    expect((await sentence.textContent()).match(/dead process/g)).toHaveLength(1);
    await expect(sentence.getByText(/^\d+ s$/)).toHaveCSS('white-space', 'nowrap');
  });
}

test('the arrow keys choose a replacement, and Enter applies it', async ({ page }) => {
  await openShop(page, ['at 3s c1 crashes'], 5_000);
  await button(page, /^Edit the action/).click();
  await page.getByLabel('Replace with…').press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  expect(linkedSource(page)).toContain('c1 crashes');

  await page.keyboard.press('Enter');
  await expect.poll(() => linkedSource(page)).toContain('c1 hangs');
});

test('the replacements of an action have different names', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openShop(page, ['at 3s A1 fails always', 'at 4s p1 sends A1', 'at 5s c1 crashes'], 6_000);
  await fromMenu(page, 'Edit actions');
  await expect(page.getByRole('form')).toHaveCount(3);

  const names = await page.locator('.action-editor :is(b, option:not(:first-child))').allTextContents();
  expect(names).toEqual([...new Set(names)]);
  expect(names).toContain('Shop sends A1 with a delay of 5 s');
});
