// People who are quicker than the page: every key meets what the one before has left, and nothing that is
// being typed is taken away by a rendering.
import { expect, openLesson, test, until } from './page.mjs';

test.use({ chosenScreen: 'workbench' });

const POISON = '05-1-poison-message';

/** A machine on which every rendering seems to take long, and timers come behind the next keys. */
const overload = (page) =>
  page.evaluate(() => {
    const [now, later] = [Date.now, window.setTimeout];
    let lost = 0;
    Date.now = () => now() + (lost += 20);
    window.setTimeout = (call, ms, ...rest) => later(call, Math.max(ms ?? 0, 500), ...rest);
  });

test('on a slow machine each key meets what the key before has left', async ({ page }) => {
  await openLesson(page, POISON, 4_900);
  await overload(page);
  const shown = [];
  for (const key of ['p', 'Escape', 'p', 'p']) {
    await page.keyboard.press(key);
    shown.push(await page.locator('.is-slide').count());
  }
  expect(shown).toEqual([1, 0, 1, 0]);
});

test('the body has no hash while it tells of an instant that the stage has left', async ({ page }) => {
  await openLesson(page, POISON, 4_900);
  const between = await page.evaluate(async () => {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'End', bubbles: true }));
    await new Promise(requestAnimationFrame);
    return { ...document.body.dataset };
  });
  expect(between).toMatchObject({ time: '4900', hash: '' });
  await until(page, (now) => now.time === 16_000 && Boolean(now.hash));
});

// What is read lags behind the stage, and must not name what the world of an earlier instant does not know.
for (const beside of ['', '&c=concurrent']) {
  test(`from late in a run to its beginning and back, under every tab ${beside}`, { tag: '@slow' }, async ({ page }) => {
    await page.goto(`./#s=04-1-kill-minus-nine&t=70000${beside}`);
    await until(page, (now) => now.time === 70_000);
    for (const tab of '123456') {
      for (const key of [tab, 'ArrowLeft', 'Home']) await page.keyboard.press(key);
      await until(page, (now) => now.event === 0);
      await page.locator('.locale-button:visible').click();
      await page.keyboard.press('End');
      await until(page, (now) => now.time >= 70_000);
    }
  });
}
