// What people do to the run by hand: menus on things, the form for a message, faults, and the way back. By
// mouse and by keyboard, in both languages, on a wide screen and on a phone.
import AxeBuilder from '@axe-core/playwright';
import { AT_EDGE, LOCK, PRODUCER, TOKEN, token } from './diagram.mjs';
import { share, showView } from './header.mjs';
import { expect, openLesson, openText, pause, state, test, until } from './page.mjs';
import { displayVariants } from './sampling.mjs';

test.use({ chosenScreen: 'workbench', reducedMotion: 'reduce' });

const POISON = '05-1-poison-message';

/** The poison message, where the clock stands between two events and no question is open. */
async function poison(page, ms = 6_050) {
  await page.goto(`./#s=${POISON}&t=${ms}`);
  await until(page, (now) => now.scenario === POISON && now.time === ms && !now.playing && Boolean(now.hash));
}

const dialog = (page) => page.getByTestId('hands');
const item = (page, name) => dialog(page).getByRole('menuitem', { name, exact: true });
const done = (page) => page.getByTestId('done');
const card = (page) => page.locator('.diagram .details');
/** An action's mark on the play bar. */
const mark = (page, action) => page.getByRole('button', { name: `Edit the action: ${action}` });

/** The text in the editor. */
async function text(page) {
  const tab = page.locator('#tab-scenario');
  // Beside two runs the panel is a drawer, which the key opens too.
  if (await tab.isVisible()) await tab.click();
  else await page.keyboard.press('6');
  return page.getByTestId('editor').inputValue();
}

const CONSUMER_NAME = '.scene [data-of="c0"] > text';

/** Right click on a thing that the stage draws. */
const menuOf = async (page, selector) => {
  await page.locator(selector).first().click({ ...AT_EDGE, button: 'right', force: true });
  await expect(dialog(page)).toBeVisible();
};

async function seek(page, ms) {
  await showView(page, 'Diagram');
  await page.locator('.playground-timeline input[type=range]').fill(String(ms));
  await showView(page, 'Workbench');
  await until(page, (now) => now.time === ms && !now.playing);
  return state(page);
}

async function openForm(page) {
  await menuOf(page, PRODUCER);
  await item(page, 'Send a message…').click();
}

/** Without a selection, the menu key offers the faults of every node. */
async function openFaults(page) {
  await page.locator('#stage').press('Shift+F10');
  await expect(dialog(page).getByRole('combobox')).toBeVisible();
}

test('a right click on a consumer kills it; the text has it, and it is taken back', { tag: '@journey' }, async ({ page }) => {
  await poison(page);
  const before = await state(page);
  await menuOf(page, CONSUMER_NAME);
  await expect(dialog(page)).toHaveAccessibleName('Actions for c1');
  // What makes no sense now is not there.
  await expect(item(page, 'Restart c1')).toHaveCount(0);
  await item(page, 'Crash c1 (kill -9)').click();
  await expect(dialog(page)).toBeHidden();
  await until(page, (now) => now.event > before.event && now.hash !== before.hash);
  await expect(mark(page, 'c1 crashes')).toBeVisible();
  await pause(page);
  expect(await text(page)).toContain('at 6.05s c1 crashes\n');
  // It is another run than the lesson's now, and says so.
  await expect(page.locator('.scenario-title')).toContainText('Playground');
  // Among the faults it can be started, and nothing else can be done to it.
  await page.locator('#stage').press('Escape');
  await openFaults(page);
  await dialog(page).getByRole('combobox').selectOption('c1');
  await expect(item(page, 'Restart c1')).toBeVisible();
  await expect(item(page, 'Crash c1 (kill -9)')).toHaveCount(0);
  await item(page, 'Undo: c1 crashes').click();
  await until(page, (now) => now.event === before.event && now.hash === before.hash && now.time === before.time);
  await expect(mark(page, 'c1 crashes')).toHaveCount(0);
  expect(await text(page)).not.toContain('at 6.05s');
});

test('the run by hand is the run of its text', async ({ page }) => {
  await poison(page);
  await openFaults(page);
  await dialog(page).getByRole('combobox').selectOption('c2');
  await item(page, 'Crash c2\'s host (connections stay open)').click();
  const byHand = await seek(page, 16_000);
  const written = await text(page);
  expect(written).toContain('c2 vanishes');
  await page.getByTestId('run').click();
  await until(page, (now) => now.run > byHand.run);
  expect((await seek(page, 16_000)).event).toBe(byHand.event);
});

test('an action between two events happens at the time of the clock, and stays there', { tag: '@slow' }, async ({ page }) => {
  await poison(page);
  const before = await state(page);
  await menuOf(page, CONSUMER_NAME);
  await item(page, 'Crash c1 (kill -9)').click();
  await until(page, (now) => now.time > before.time);
  const earlier = await seek(page, 6_000);
  expect(earlier.event).toBe(before.event);
  await page.locator('#stage').press('ArrowRight');
  await until(page, (now) => now.event === before.event + 1 && now.time === before.time);
  await page.keyboard.press('ArrowLeft');
  await until(page, (now) => now.time < before.time && now.hash === earlier.hash);
  // Replayed, it is the same run.
  const later = await seek(page, 12_000);
  await seek(page, 0);
  expect(await seek(page, 12_000)).toEqual(later);
});

test('a message is sent by keyboard alone, from the card that S opens, and taken back by Ctrl Z', async ({ page }) => {
  await poison(page);
  const before = await state(page);
  await page.keyboard.press('s');
  await expect(card(page).getByRole('button', { name: 'Close' })).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(card(page)).toBeHidden();
  await expect(mark(page, 'p1 sends')).toBeVisible();
  // The button is gone, so the stage has the focus.
  await expect(page.locator('#stage:focus-within')).toHaveCount(1);
  await pause(page);
  expect(await text(page)).toMatch(/at 6\.05s p\d sends [A-Z]\d+\n/);
  await page.locator('#stage').focus();
  await page.keyboard.press('Control+z');
  await until(page, (now) => now.event === before.event && now.hash === before.hash);
  expect(await text(page)).not.toContain('at 6.05s');
  // There is nothing more to take back.
  await page.locator('#stage').focus();
  await page.keyboard.press('Control+z');
  await until(page, (now) => now.event === before.event && now.hash === before.hash);
});

test('what is wrong in the form is told at its field, with what to write', { tag: '@slow' }, async ({ page }) => {
  await poison(page);
  await openForm(page);
  const group = dialog(page).getByLabel('Message group');
  await group.fill('A1');
  await expect(group).toHaveAttribute('aria-invalid', 'true');
  await expect(group).toHaveAccessibleDescription(/Enter a letter such as A or a message group name/);
  const before = await state(page);
  await page.keyboard.press('Enter');
  await expect(dialog(page)).toBeVisible();
  await expect(group).toBeFocused();
  expect((await state(page)).event).toBe(before.event);
  await group.fill('A');
  const many = dialog(page).getByLabel('Count');
  await many.fill('1000');
  await expect(many).toHaveAccessibleDescription('Enter a number from 1 to 100.');
  await many.fill('3');
  await dialog(page).getByLabel('Tag').fill('paid');
  await expect(dialog(page)).toContainText(/sends A\d+\.\.A\d+, tag paid/);
  await page.getByTestId('send-now').click();
  expect(await text(page)).toMatch(/sends A\d+\.\.A\d+, tag paid\n/);
});

test("a producer's card leads to the form, and what was sent moves at once", { tag: '@slow' }, async ({ page }) => {
  await openText(page, 'topic t FIFO 1 queue\ngroup g reads t orderly\nproducer p1\nconsumer c1 in g\nat 1s p1 sends A1\nrun until 30s\n', 2_000);
  await page.keyboard.press('s');
  await card(page).getByText('More actions and settings').click();
  await card(page).getByRole('button', { name: 'Send with a tag or key…' }).click();
  await expect(dialog(page)).toHaveAccessibleName('Send a message');
  await expect(dialog(page).getByLabel('Message group')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(dialog(page)).toBeHidden();
  await expect(page.getByTestId('processed')).toHaveText('2');
});

test('a delay can be given where the topic lets messages wait, and nowhere else', { tag: '@slow' }, async ({ page }) => {
  const scenario = (kind) => `topic t ${kind} 1 queue\ngroup g reads t concurrent\nproducer p1\nconsumer c1 in g\nat 1s p1 sends A1\nrun until 30s\n`;
  await openText(page, scenario('FIFO'), 2_000);
  await openForm(page);
  await expect(dialog(page).getByLabel('Delay')).toHaveCount(0);
  await openText(page, scenario('DELAY'), 2_500);
  await openForm(page);
  const delay = dialog(page).getByLabel('Delay');
  await delay.fill('soon');
  await expect(delay).toHaveAccessibleDescription('Enter a delay level such as 3 or a duration such as 5s.');
  await delay.fill('5s');
  await page.keyboard.press('Enter');
  expect(await text(page)).toMatch(/p1 sends A2, delay 5s\n/);
  await openText(page, scenario('TRANSACTION'), 2_700);
  await openForm(page);
  await dialog(page).getByRole('combobox', { name: 'Transaction' }).selectOption('roll back');
  await page.getByTestId('send-now').click();
  expect(await text(page)).toContain('in a transaction that rolls back');
});

test('the menu key opens the menu of the selected thing, arrows walk in it, Escape gives the focus back', { tag: '@slow' }, async ({ page }) => {
  await poison(page);
  await page.locator('.diagram-scroll').focus();
  await page.keyboard.press('ArrowDown');
  for (const key of ['Shift+F10', 'ContextMenu']) {
    await page.keyboard.press(key);
    await expect(dialog(page)).toHaveAccessibleName('Actions for q0');
    const items = dialog(page).getByRole('menuitem');
    await expect(items.first()).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(items.nth(1)).toBeFocused();
    await page.keyboard.press('End');
    await expect(items.last()).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(items.first()).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(dialog(page)).toBeHidden();
    await expect(page.locator('.diagram-scroll')).toBeFocused();
  }
  expect((await state(page)).time).toBe(6_050);
});

test('the list of the stage has the same menus', { tag: '@slow' }, async ({ page }) => {
  await poison(page);
  const line = page.locator('.twin button').filter({ hasText: /^q1:/ });
  await line.focus();
  await page.keyboard.press('Shift+F10');
  await expect(dialog(page)).toHaveAccessibleName('Actions for q1');
  await item(page, 'Resize orders to 8 queues').press('Enter');
  await expect(mark(page, '')).toHaveAccessibleName(/orders/);
  expect(await text(page)).toContain('at 6.05s orders 8 queues\n');
});

test('tokens, producers, locks and the broker have menus of their own', { tag: '@slow' }, async ({ page }) => {
  await poison(page);
  // This lesson draws no locks.
  await page.getByTestId('what-if').click();
  for (const [selector, name] of [
    [TOKEN, /Actions for [A-D]\d/],
    [PRODUCER, 'Actions for p1'],
    [LOCK, /Actions for q\d/],
    ['.diagram .scene [data-machine="b0"]', 'Actions for broker'],
  ]) {
    await menuOf(page, selector);
    await expect(dialog(page)).toHaveAccessibleName(name);
    await expect(dialog(page).getByRole('menuitem').first()).toBeVisible();
    await page.mouse.click(2, 2);
    await expect(dialog(page)).toBeHidden();
  }
  await menuOf(page, '.diagram .scene [data-machine="b0"]');
  await item(page, 'Crash broker (kill -9)').click();
  await expect(mark(page, '')).toHaveAccessibleName(/broker crashes$/);
  // A smaller system draws the routes of its message groups.
  await openLesson(page, '09-3-four-to-eight', 4_000);
  await menuOf(page, '.diagram .scene [data-subject^="g"]');
  await expect(dialog(page)).toHaveAccessibleName(/Actions for [A-D]$/);
});

test('calls and names on the timeline have the menus of their things, and a double click shows their time', async ({ page }) => {
  await poison(page);
  const bar = page.locator('.tl-row [data-msg]').first();
  const msg = await bar.getAttribute('data-msg');
  const span = page.locator('.tl-zoom span');
  await bar.click({ button: 'right' });
  await expect(dialog(page)).toHaveAccessibleName(/Actions for [A-D]\d/);
  await page.keyboard.press('Escape');
  // Asking has selected it, and moved the clock by nothing.
  await expect(page.locator(`.diagram .scene [data-subject="m${msg}"].is-selected`).first()).toBeVisible();
  expect((await state(page)).time).toBe(6_050);
  await page.locator('.tl-name').nth(1).click({ button: 'right' });
  await expect(dialog(page)).toHaveAccessibleName('Actions for q1');
  await page.keyboard.press('Escape');
  const wide = await span.textContent();
  await bar.dblclick();
  await expect(span).not.toHaveText(wide);
  expect((await state(page)).time).toBe(6_050);
});

test('of two runs the second is taken back by key and has its timeline menus', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(`./#s=${POISON}&t=6050&c=concurrent`);
  const second = page.locator('.pair-run[data-run="2"]');
  await expect(second).toBeVisible();
  await until(page, (now) => now.time === 6_050 && Boolean(now.hash));
  await page.locator('.tl-row[data-run="2"] [data-msg]').first().click({ button: 'right' });
  await expect(dialog(page)).toHaveAccessibleName(/Actions for [A-D]\d/);
  await dialog(page).getByRole('menuitem').first().click();
  await expect(page.getByTestId('take-back')).toBeVisible();
  const { violations } = await new AxeBuilder({ page }).include('.done-region').analyze();
  expect(violations.filter((v) => ['serious', 'critical'].includes(v.impact))).toEqual([]);
  const changed = await text(page);
  expect(changed).toContain('at 6.05s ');
  await page.locator('#stage').focus();
  await page.keyboard.press('Control+z');
  await expect(done(page)).toContainText('Action undone');
  expect(await text(page)).not.toContain('at 6.05s ');
});

test('of two runs each has its own menus, and the text of each has what was done in it', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(`./#s=${POISON}&t=6050&c=concurrent`);
  const second = page.locator('.pair-run[data-run="2"]');
  await expect(second).toBeVisible();
  await until(page, (now) => now.time === 6_050 && Boolean(now.hash));
  await expect(page.getByTestId('to-divergence')).toBeVisible();
  await second.locator(TOKEN).first().click({ button: 'right', force: true });
  await expect(dialog(page)).toHaveAccessibleName(/Actions for [A-D]\d/);
  await page.keyboard.press('Escape');
  // A key asks about the run that the panel tells of.
  await page.keyboard.press('f');
  await expect(second.locator('.details')).toBeVisible();
  await page.keyboard.press('Escape');
  await menuOf(page, '.pair-run[data-run="2"] .scene [data-of="c1"] > text');
  await item(page, 'Crash c2 (kill -9)').click();
  await expect(done(page)).toContainText('c2 crashes.');
  expect(await text(page)).toContain('c2 crashes\n');
  await page.getByTestId('take-back').click();
  await expect(page.getByTestId('editor')).not.toHaveValue(/c2 crashes/);
});

test('brokers and proxies that the stage draws have menus', { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#s=06-2-invisible-time&t=8000');
  await until(page, (now) => now.time === 8_000 && !now.playing && Boolean(now.hash));
  // This lesson draws no proxy.
  await page.getByTestId('what-if').click();
  await menuOf(page, '.diagram .scene [data-machine="p0"]');
  await expect(dialog(page)).toHaveAccessibleName('Actions for proxy');
  await item(page, 'Shut down proxy gracefully').click();
  expect(await text(page)).toContain('at 8s proxy stops\n');
  await page.goto('./#s=09-7-half-the-cluster&t=12000');
  await until(page, (now) => now.time === 12_000 && !now.playing && Boolean(now.hash));
  await menuOf(page, '.diagram .scene [data-machine="b1"]');
  await expect(dialog(page)).toHaveAccessibleName('Actions for a');
});

test('a run that is over goes on for what is done at its end', { tag: '@slow' }, async ({ page }) => {
  await poison(page, 16_000);
  await openForm(page);
  await page.keyboard.press('Enter');
  await expect(mark(page, 'p1 sends')).toBeVisible();
  const end = await state(page);
  expect(end.time).toBeGreaterThanOrEqual(16_000);
  // It may be over again by the time that somebody looks.
  await until(page, (now) => now.time > end.time + 200);
});

test('the run stands while people choose, and goes on then', { tag: '@slow' }, async ({ page }) => {
  // A text without beats, at which a lesson would stop by itself.
  await openText(page, 'topic t FIFO 1 queue\ngroup g reads t orderly\nproducer p1\nconsumer c1 in g\nat 1s p1 sends A1\nrun until 60s\n', 2_000);
  await page.keyboard.press(' ');
  await until(page, (now) => now.playing);
  for (const key of ['Shift+F10', 's', 'f']) {
    await page.keyboard.press(key);
    await expect(page.locator('body'), key).toHaveAttribute('data-playing', 'false');
    const stood = await state(page);
    await page.waitForTimeout(300);
    expect((await state(page)).time).toBe(stood.time);
    await page.keyboard.press('Escape');
    await expect(page.locator('body'), key).toHaveAttribute('data-playing', 'true');
    await until(page, (now) => now.time > stood.time);
  }
});

test('keys: legend, zoom; none of them while typing', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await poison(page);
  await expect(page.locator('.legend')).toBeVisible();
  await page.keyboard.press('l');
  await expect(page.locator('.legend')).toBeHidden();
  await page.reload();
  await until(page, (now) => now.time === 6_050);
  await expect(page.locator('.legend')).toBeHidden();
  await page.keyboard.press('l');
  await expect(page.locator('.legend')).toBeVisible();

  await token(page, 'B2').click();
  const span = page.locator('.tl-zoom > span');
  const whole = await span.textContent();
  await page.keyboard.press('z');
  await expect(span).not.toHaveText(whole);

  await page.locator('#tab-scenario').click();
  await page.getByTestId('editor').focus();
  await page.keyboard.type('sflbz');
  await expect(page.getByTestId('editor')).toBeFocused();
  await expect(page.getByTestId('editor')).toHaveValue(/sflbz/);
});

test('a double click shows the time of a thing', async ({ page }) => {
  await poison(page);
  const span = page.locator('.tl-zoom > span');
  const whole = await span.textContent();
  await token(page, 'B2').dblclick();
  await expect(span).not.toHaveText(whole);
});

test('a link has what was done by hand', { tag: '@slow' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await poison(page);
  await menuOf(page, CONSUMER_NAME);
  await item(page, 'Crash c1 (kill -9)').click();
  await share(page);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(decodeURIComponent(link)).toContain('at 6.05s c1 crashes');
});

for (const { size, viewport, colorScheme, locale } of displayVariants({ wide: { width: 1440, height: 900 }, phone: { width: 360, height: 740 } })) {
  test.describe(`${size} ${colorScheme} ${locale}`, () => {
    test.use({ viewport, colorScheme, locale });

    test('axe finds nothing serious in the menus and the form, and nothing leaves the window', { tag: '@slow' }, async ({ page }) => {
      await poison(page);
      const check = async (what) => {
        await expect(dialog(page)).toBeVisible();
        const { violations } = await new AxeBuilder({ page }).include('dialog.hands').analyze();
        const serious = violations.filter((v) => ['serious', 'critical'].includes(v.impact));
        expect(serious.map((v) => `${what}: ${v.id}: ${v.nodes.map((n) => n.html).join(' ')}`)).toEqual([]);
        const box = await dialog(page).boundingBox();
        expect(box.x, what).toBeGreaterThanOrEqual(0);
        expect(box.y, what).toBeGreaterThanOrEqual(0);
        expect(box.x + box.width, what).toBeLessThanOrEqual(viewport.width);
        expect(box.y + box.height, what).toBeLessThanOrEqual(viewport.height);
        await page.keyboard.press('Escape');
        await expect(dialog(page)).toBeHidden();
      };
      await openFaults(page);
      await check('faults');
      await menuOf(page, TOKEN);
      await check('menu');
      await menuOf(page, TOKEN);
      await dialog(page).getByRole('menuitem', { name: /…$/ }).click();
      await expect(page.getByTestId('send-now')).toBeVisible();
      await check('form');
    });
  });
}
