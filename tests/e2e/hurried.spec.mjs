// People who are quicker than the page: every key meets what the one before has left, and nothing that is
// being typed is taken away by a rendering.
import { expect, frames, openLesson, test, until } from './page.mjs';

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

/** Presses keys while the page is busy with the first one, so that all come before its queued events. */
async function pressWhileBusy(page, keys) {
  await page.evaluate(() => {
    const block = () => {
      for (const end = performance.now() + 300; performance.now() < end; );
    };
    addEventListener('keydown', block, { capture: true, once: true });
  });
  await Promise.all(keys.map((key) => page.keyboard.press(key)));
  await frames(page, 5);
}

async function addRule(page) {
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page.locator('#add-menu').getByRole('button', { name: 'Rule', exact: true }).click();
  await expect(page.locator('.rule-card')).toBeVisible();
}

for (const [address, opener, name] of [['./#playground', 'What if…?', 'What if…?'], ['./#course', 'Teach', 'Tracks']]) {
  test(`Enter right after Escape opens the dialog "${name}" again`, async ({ page }) => {
    await page.goto(address);
    const dialog = page.getByRole('dialog', { name });
    await page.getByRole('button', { name: opener, exact: true }).press('Enter');
    await expect(dialog).toBeVisible();

    await pressWhileBusy(page, ['Escape', 'Enter']);
    await expect(dialog).toBeVisible();
  });
}

test('Enter right after Escape opens the card of a rule again', async ({ page }) => {
  await page.goto('./#playground');
  await addRule(page);
  await page.keyboard.press('Escape');
  await page.locator('[data-rule]').press('Enter');
  const close = page.locator('.rule-card').getByRole('button', { name: 'Close' });
  await expect(close).toBeFocused();

  await pressWhileBusy(page, ['Escape', 'Enter']);
  await expect(close).toBeFocused();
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
