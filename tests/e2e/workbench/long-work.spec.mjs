// Long seeks, comparisons and checks run in time slices, with progress and Cancel.
import { readFileSync } from 'node:fs';
import { expect, openText, state, test, until } from '../page.mjs';

const read = (path) => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
const SOURCE = read('long-run.scn');
const END_MS = 60_000;
/** The engine's hash at the end of that run, verified by a native test. */
const END_HASH = read('../data/golden/long-run.txt').trim();

test.use({ reducedMotion: 'reduce' });

// While the page is slowed down, its clock jumps at every reading. Each slice then does one unit of
// work, so long work stays pending however fast the machine is.
test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    const now = performance.now.bind(performance);
    let skipped = 0;
    window.isSlow = location.search === '?slow';
    performance.now = () => now() + (skipped += window.isSlow ? 100 : 0);
  }),
);

const setSlow = (page, isSlow) => page.evaluate((isSlow) => void (window.isSlow = isSlow), isSlow);
const link = (ms, more = '') => `#x=${encodeURIComponent(SOURCE)}&t=${ms}${more}`;
const body = (page) => page.locator('body');
const seeking = (page) => page.getByTestId('progress-seek');
const arrivesWith = (page, hash) => expect(body(page)).toHaveAttribute('data-hash', hash, { timeout: 50_000 });

/** Opens the run at 2 s and starts a seek to its end, which stays pending. */
async function seekToEnd(page) {
  await openText(page, SOURCE, 2_000);
  await setSlow(page, true);
  await page.keyboard.press('End');
  await expect(seeking(page).getByRole('progressbar', { name: 'Simulating' })).toBeVisible();
  await expect(body(page)).toHaveAttribute('data-hash', '');
}

/** Checks that the page has stopped before the end, at a position that its address reproduces. */
async function expectReproducibleStop(page) {
  await expect(seeking(page)).toHaveCount(0);
  const stopped = await state(page);
  expect(stopped.playing).toBe(false);
  expect(stopped.time).toBeLessThan(END_MS);
  await expect(page).toHaveURL(new RegExp(`&t=${stopped.time}(&|$)`));
  await page.goto(page.url().replace('?slow', '').replace('#', '?again#'));
  await until(page, (now) => now.scenario === '' && now.time === stopped.time && now.hash === stopped.hash);
  return stopped;
}

test('a long seek shows progress and reaches the hash of the engine', async ({ page }) => {
  await seekToEnd(page);
  await expect(page).toHaveURL(/&t=2000$/);
  await setSlow(page, false);
  await arrivesWith(page, END_HASH);
  await expect(seeking(page)).toHaveCount(0);
  await expect(page).toHaveURL(/&t=60000$/);
});

test('Escape stops a seek where it is, and the address follows', async ({ page }) => {
  await seekToEnd(page);
  await page.keyboard.press('Escape');
  expect((await expectReproducibleStop(page)).time).toBeGreaterThan(2_000);
});

test('a newer seek replaces a pending one', async ({ page }) => {
  await openText(page, SOURCE, 0);
  const start = await state(page);
  await seekToEnd(page);
  await page.keyboard.press('Home');
  await until(page, (now) => now.event === start.event && now.time === 0);
  await expect(seeking(page)).toHaveCount(0);
});

test('steps back that take several slices add up', async ({ page }) => {
  await openText(page, SOURCE, 3_000);
  const { event } = await state(page);
  await setSlow(page, true);
  for (let step = 0; step < 3; step += 1) await page.keyboard.press('ArrowLeft');
  await setSlow(page, false);
  await until(page, (now) => now.event === event - 3);
});

test('undo in slices restores the run at the same time', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./${link(3_000)}`);
  await until(page, (now) => now.time === 3_000 && !now.playing);
  await page.locator('.playground-send').first().click();
  await expect(page.locator('.playground-transport').getByRole('button', { name: 'Undo' })).toBeEnabled();
  await page.locator('#stage').focus();
  await page.keyboard.press('End');
  await expect(page).toHaveURL(/&t=\d{5,}$/, { timeout: 50_000 });
  const changed = await state(page);
  expect(changed.hash).not.toBe(END_HASH);
  await setSlow(page, true);
  await page.keyboard.press('Control+z');
  await expect(seeking(page)).toBeVisible();
  await setSlow(page, false);
  await arrivesWith(page, END_HASH);
});

test('a link to a far position shows progress and reaches the hash of the engine', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./?slow${link(END_MS)}`);
  await expect(seeking(page)).toBeVisible();
  await expect(body(page)).toHaveAttribute('data-hash', '');
  await setSlow(page, false);
  await arrivesWith(page, END_HASH);
  await expect(body(page)).toHaveAttribute('data-time', String(END_MS));
});

test('Cancel stops the opening of a link', async ({ page }) => {
  await page.goto(`./?slow${link(END_MS)}`);
  await seeking(page).getByRole('button', { name: 'Cancel' }).click();
  await expectReproducibleStop(page);
});

test('a link with a comparison seeks both runs, and its search can be cancelled', async ({ page }) => {
  await page.goto(`./?slow${link(1_200, '&c=concurrent')}`);
  await expect(seeking(page)).toBeVisible();
  await expect(page.locator('.workbench.is-pair')).toBeVisible();
  await expect(page.getByTestId('progress-compare')).toBeVisible({ timeout: 40_000 });
  expect((await state(page)).time).toBe(1_200);
  await page.keyboard.press('Escape');
  await expect(page.locator('.workbench.is-pair')).toHaveCount(0);
  await expect(page).toHaveURL(/&t=1200$/);
});

test('the editor reports a false expectation about 10,000 messages', async ({ page }) => {
  await openText(page, SOURCE, 0);
  await setSlow(page, true);
  await page.getByRole('tab', { name: 'Scenario' }).click();
  const checking = page.getByTestId('progress-check');
  await expect(checking).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(checking).toHaveCount(0);
  await page.getByTestId('check-again').click();
  await expect(checking).toBeVisible();
  // An edit abandons the check that is running.
  await page.getByTestId('editor').fill(`${SOURCE}expect order broken\n`);
  await setSlow(page, false);
  await expect(page.locator('.verdict[data-holds=false]')).toContainText('order broken', { timeout: 50_000 });
  await expect(page.locator('.verdict[data-holds=true]')).toContainText('order kept');
  await expect(checking).toHaveCount(0);
});
