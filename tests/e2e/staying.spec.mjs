// What a lesson keeps: the instant, the answers, the hints, the open tab and what was selected are there
// after a reload and by the browser's way back; a lesson that is begun again has none of them.
import { token } from './diagram.mjs';
import { expect, openLesson, state, test, until } from './page.mjs';

const options = (page) => page.locator('.option');
const chosen = (page) => page.locator('.option[aria-pressed=true]');

/** Selects a message on the stage. */
const select = (page, name) => token(page, name).click();

/** Waits until the page has written the position to the address; a link may have had it already. */
const told = async (page, ms) => {
  await expect.poll(() => page.url()).toMatch(new RegExp(`[&]t=${ms}$`));
  await page.waitForFunction(() => history.state !== null);
};

test('a reload in the middle of a lesson keeps the instant, the answer and the hints', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 5_000);
  await page.keyboard.press('2');
  await expect(chosen(page)).toHaveCount(1);
  await page.getByRole('button', { name: 'Hint 1 of 3' }).click();
  await page.getByRole('button', { name: 'Hint 2 of 3' }).click();
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 5_800);
  await told(page, 5_800);
  await page.reload();
  await until(page, (now) => now.scenario === '05-1-poison-message' && now.time === 5_800 && !now.playing);
  await expect(chosen(page)).toHaveAttribute('data-option', '2');
  await expect(page.locator('.hints li')).toHaveCount(2);
  // The answer counts: nothing that comes stops at the question, or is told as behind it.
  await expect(page.locator('.beat.is-to-come').first()).not.toHaveText(/Hidden until you answer/);
  // It is read on from beat to beat, as before.
  await page.getByTestId('play').click();
  await until(page, (now) => !now.playing && now.time > 5_800);
  expect((await state(page)).time).toBeLessThan(16_000);
});

for (const [tab, key] of [['Why', '2'], ['Inspect', '3'], ['Log', '4'], ['Scenario', '6']]) {
  test(`a reload keeps the tab ${tab}, and what was selected`, { tag: '@slow' }, async ({ page }) => {
    await openLesson(page, '05-1-poison-message', 5_800);
    await select(page, 'B2');
    await page.keyboard.press(key);
    await expect(page.getByRole('tab', { name: tab })).toHaveAttribute('aria-selected', 'true');
    const heading = key === '2' || key === '3' ? page.locator('#panel-body h2').first() : null;
    if (heading) await expect(heading).toContainText('B2');
    await told(page, 5_800);
    await page.reload();
    await until(page, (now) => now.scenario === '05-1-poison-message' && now.time === 5_800);
    await expect(page.getByRole('tab', { name: tab })).toHaveAttribute('aria-selected', 'true');
    if (heading) await expect(heading).toContainText('B2');
  });
}

test('a reload while the run plays comes back to where it was, and stands there', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '05-2-max-reconsume', 0);
  await page.getByTestId('play').click();
  await until(page, (now) => now.time > 1_500);
  const before = (await state(page)).time;
  await page.reload();
  await until(page, (now) => now.scenario === '05-2-max-reconsume' && !now.playing && now.time > 0);
  const after = (await state(page)).time;
  expect(after).toBeGreaterThanOrEqual(before);
  expect(after).toBeLessThan(before + 5_000);
  // Loaded once more it stands there still.
  await told(page, after);
  await page.reload();
  await until(page, (now) => now.time === after && !now.playing);
});

test('the way back finds a lesson as it was left, and begun again it has nothing', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 5_000);
  await page.keyboard.press('3');
  await page.getByRole('button', { name: 'Hint 1 of 3' }).click();
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 5_800);
  await page.locator('.scenario-button').click();
  await page.locator('[data-lesson="05-2-max-reconsume"]').click();
  await until(page, (now) => now.scenario === '05-2-max-reconsume');
  await expect(chosen(page)).toHaveCount(0);
  await page.goBack();
  await until(page, (now) => now.scenario === '05-1-poison-message' && now.time === 5_800 && !now.playing);
  await expect(chosen(page)).toHaveAttribute('data-option', '3');
  await expect(page.locator('.hints li')).toHaveCount(1);
  await page.getByTestId('again').focus();
  await page.keyboard.press('Enter');
  await until(page, (now) => now.scenario === '05-1-poison-message' && now.time < 5_000);
  await expect(page.locator('.hints li')).toHaveCount(0);
  await expect(page.getByTestId('again')).toHaveCount(0);
  // And stays so.
  await page.keyboard.press(' ');
  await until(page, (now) => !now.playing);
  await told(page, (await state(page)).time);
  await page.reload();
  await until(page, (now) => now.scenario === '05-1-poison-message' && !now.playing);
  await expect(page.locator('.hints li')).toHaveCount(0);
});

test('another tab of the browser, and a link from elsewhere, begin without answers', { tag: '@slow' }, async ({ page, context }) => {
  await openLesson(page, '05-1-poison-message', 5_000);
  await page.keyboard.press('2');
  await expect(chosen(page)).toHaveCount(1);
  await told(page, 5_000);
  const other = await context.newPage();
  await other.goto(page.url());
  await until(other, (now) => now.time === 5_000 && !now.playing);
  await expect(options(other).first()).toBeEnabled();
  await other.close();
  await openLesson(page, '05-1-poison-message', 4_900);
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 5_000);
  await expect(options(page).first()).toBeEnabled();
});

test('a message that was selected before a question is not its answer after a reload', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '01-3-offsets-and-lag', 11_000);
  await select(page, 'A6');
  await page.keyboard.press('1');
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 12_000);
  await expect(options(page).first()).toBeEnabled();
  await told(page, 12_000);
  for (const lateMs of [0, 300]) {
    // Where frames come late, the lesson is there before the panel is.
    await page.addInitScript((lateMs) => {
      const request = window.requestAnimationFrame;
      if (lateMs > 0) window.requestAnimationFrame = (call) => setTimeout(() => request(call), lateMs);
    }, lateMs);
    await page.reload();
    await until(page, (now) => now.time === 12_000 && !now.playing);
    await expect(options(page).first()).toBeEnabled();
    await expect(chosen(page)).toHaveCount(0);
  }
});

test('the address of a damaged link stays, however long the run stands', async ({ page }) => {
  await page.goto('./#x=%E0%A4');
  await expect(page.locator('.notice')).toContainText('This link is invalid');
  await page.keyboard.press('End');
  await until(page, (now) => !now.playing && now.time === 16_000);
  await page.waitForTimeout(700);
  expect(page.url()).toContain('#x=%E0%A4');
});

test('what was done by hand goes on with the answer and the hints, says that it waits, and a reload keeps both', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '01-1-orders-on-four-queues', 3_900);
  await page.keyboard.press('1');
  await page.getByRole('button', { name: 'Hint 1 of 3' }).click();
  await page.keyboard.press('s');
  const form = page.getByTestId('hands');
  await form.getByLabel('Message group').fill('order-1005');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('done')).toBeVisible();
  await expect(chosen(page)).toHaveCount(1);
  await expect(page.locator('.hints li')).toHaveCount(1);
  await expect(page.getByTestId('goal-waits')).toContainText('Resume playback');
  const { time } = await state(page);
  await page.reload();
  await until(page, (now) => now.scenario === '' && now.time === time);
  await expect(page.locator('.hints li')).toHaveCount(1);
  await page.getByTestId('play').click();
  await expect(page.locator('.goal.is-reached')).toHaveCount(1);
  await expect(page.getByTestId('goal-waits')).toHaveCount(0);
});
