// The Setup form, traffic, the selected item's actions, undo and open-ended runs.
import { AT_EDGE, PRODUCER } from '../diagram.mjs';
import { fromMenu } from '../header.mjs';
import { expect, open, openLesson, openText, state, test, until } from '../page.mjs';
import { sample } from '../sampling.mjs';
import { fromTools } from '../workbench.mjs';

const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });
const setup = (page) => page.getByTestId('setup');
const card = (page) => page.locator('.diagram .details');
const field = (page, label) => setup(page).getByLabel(label, { exact: true });
const openSetup = (page) => fromMenu(page, 'Setup');
const queues = (page, text) => page.locator('.twin > ul > li').filter({ hasText: text });
/** The history entry has the comments, which the address bar leaves out. */
const source = (page) => page.evaluate(() => decodeURIComponent(/x=([^&]*)/.exec(history.state?.includes('x=') ? history.state : location.hash)?.[1] ?? ''));

const SMALL = `topic orders FIFO 2 queues # stays
group billing reads orders orderly
producer p1
consumer c1 in billing
at 1s p1 sends A1
`;

/** Moves the focus to a control with Tab or Shift+Tab alone. */
async function tabTo(page, control) {
  await expect(control).toBeVisible();
  for (let presses = 0; presses < 200; presses += 1) {
    const key = await control.evaluate((target) => {
      if (target === document.activeElement) return null;
      const isBefore = document.activeElement.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING;
      return isBefore ? 'Shift+Tab' : 'Tab';
    });
    if (!key) return;
    await page.keyboard.press(key);
  }
  throw new Error(`Tab does not reach ${control}`);
}

const pointer = (press, producer) => (page) => ({
  press,
  openProducer: () => press(page.locator(producer), AT_EDGE),
  type: (control, text) => control.fill(text),
  choose: (control, label) => control.selectOption({ label }),
});

const keyboard = (page) => ({
  openProducer: () => keyboard(page).press(page.locator('.node-list').getByRole('button', { name: /p1/ })),
  async press(control) {
    await tabTo(page, control);
    await page.keyboard.press('Enter');
  },
  async type(control, text) {
    await tabTo(page, control);
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type(text);
  },
  async choose(control, label) {
    await tabTo(page, control);
    const distance = await control.evaluate((select, label) => [...select.options].findIndex((option) => option.text === label) - select.selectedIndex, label);
    for (let step = 0; step < Math.abs(distance); step += 1) await page.keyboard.press(distance > 0 ? 'ArrowDown' : 'ArrowUp');
  },
});

const DESKTOP = { viewport: { width: 1440, height: 900 } };
const WAYS = [
  ['with the mouse', DESKTOP, pointer((control, options) => control.click(options), PRODUCER)],
  ['with the keyboard', DESKTOP, keyboard],
  ['on a phone', { viewport: { width: 390, height: 844 }, hasTouch: true }, pointer((control) => control.tap(), '.playground-producer')],
];

for (const [name, options, input] of sample(WAYS, ([name]) => name === 'with the keyboard')) {
  test.describe(name, () => {
    test.use({ ...options, chosenScreen: 'workbench' });

    test('seven basic tasks take at most 20 actions, and the link replays them', { tag: '@slow' }, async ({ page, context }) => {
      test.slow();
      await context.grantPermissions(['clipboard-read', 'clipboard-write']);
      let actions = 0;
      const act = (kind, ...parameters) => {
        actions += 1;
        return input(page)[kind](...parameters);
      };
      await open(page);
      await act('press', page.locator('.scenario-button'));
      await act('press', button(page, /^New scenario/));

      await act('type', field(page, 'Queues'), '8');
      await act('choose', field(page, 'Type'), 'MIXED');
      await act('type', field(page, 'Consumers'), '3');
      await act('type', field(page, 'Retry limit'), '2');
      await act('press', button(page, 'Apply and restart'));
      await expect(queues(page, /lock held by c[123]/)).toHaveCount(8);

      await act('press', page.getByRole('switch', { name: 'Continuous traffic' }));
      await expect(page.getByRole('switch')).toBeChecked();

      await act('press', button(page, 'One consumer more'));
      await expect(field(page, 'Consumers')).toHaveValue('4');
      await act('press', button(setup(page), 'c1'));
      await act('press', button(card(page), 'Crash c1'));
      await expect(queues(page, 'lock still held by c1').first()).toBeAttached();

      await act('openProducer');
      await act('press', card(page).getByText('More actions and settings'));
      await act('press', button(card(page), /^Send with a tag/));
      await act('type', page.getByTestId('hands').getByLabel('Delay'), '2');
      await act('press', button(page, 'Send without a message group'));

      await act('choose', page.getByRole('combobox', { name: 'Speed' }), '10×');
      await expect(queues(page, /lock held by c[234]/)).toHaveCount(8, { timeout: 60_000 });
      const takenOver = await state(page);
      await until(page, (now) => now.time > takenOver.time + 7_000);

      await act('press', page.getByTestId('play'));
      await until(page, (now) => !now.playing);
      const played = await state(page);
      await act('press', page.locator(options.hasTouch ? '.more-button' : '.share-button'));
      await act('press', button(page, 'Copy link'));
      await expect(page.locator('#share-card')).toContainText('copied');
      expect(actions).toBeLessThanOrEqual(20);

      const shared = await state(page);
      expect([shared.time, shared.event]).toEqual([played.time, played.event]);
      const text = await source(page);
      for (const line of [/topic +orders MIXED 8 queues/, /max-reconsume-times 2/, /over 8 groups, 2 a second/, /c1 crashes/]) expect(text).toMatch(line);
      const link = await page.evaluate(() => navigator.clipboard.readText());
      await page.goto('about:blank');
      await page.goto(link);
      await until(page, (now) => now.time === shared.time && !now.playing);
      expect((await state(page)).hash).toBe(shared.hash);
      await page.getByRole('tab', { name: 'Log' }).click();
      await page.getByRole('searchbox').fill('d-1');
      await expect(page.locator('.log-list')).toContainText('delay level 2');
      await expect(page.locator('.log-list')).toContainText(/c[234] .*d-1/);
    });
  });
}

test.describe('on a wide screen', () => {
  test.use(DESKTOP);

  test('"Change now" keeps the clock, and is offered only for live settings', async ({ page }) => {
    await openText(page, SMALL, 5_000);
    await openSetup(page);
    await field(page, 'Listener').selectOption('concurrent');
    await expect(button(page, 'Change now')).toBeDisabled();
    await button(page, 'Discard').click();
    await field(page, 'Queues').fill('4');
    await button(page, 'Change now').click();
    await expect.poll(() => source(page)).toBe(`${SMALL}at 5s orders 4 queues\n`);
    expect((await state(page)).time).toBe(5_000);
    await expect(field(page, 'Queues')).toHaveAccessibleDescription('At the start: 2');
  });

  test('an invalid value is explained at its field, and input survives a change of tab', async ({ page }) => {
    await openText(page, SMALL, 5_000);
    await openSetup(page);
    await field(page, 'Consumers').fill('2');
    await field(page, 'Queues').fill('0');
    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByRole('tab', { name: 'Scenario' }).click();
    await button(page, 'Apply and restart').click();
    await expect(field(page, 'Queues')).toBeFocused();
    await expect(field(page, 'Queues')).toHaveAccessibleDescription(/from 1 to 1024/);
    await field(page, 'Queues').fill('3');
    await page.keyboard.press('Enter');
    await expect.poll(() => source(page)).toBe(SMALL.replace('2 queues', '3 queues').replace('at 1s', 'consumer c2 in billing\nat 1s'));
  });

  test('undo and redo cover source runs, form edits, traffic and manual actions', { tag: '@slow' }, async ({ page }) => {
    await openText(page, SMALL, 5_000);
    const versions = [SMALL];
    const changed = async () => {
      await expect.poll(() => source(page)).not.toBe(versions.at(-1));
      versions.push(await source(page));
    };
    await page.getByRole('tab', { name: 'Scenario' }).click();
    await page.getByTestId('editor').fill(SMALL.replace('2 queues', '5 queues'));
    await page.getByTestId('run').click();
    await changed();
    await page.getByTestId('show-setup').click();
    await expect(field(page, 'Queues')).toHaveValue('5');
    await field(page, 'Retry limit').fill('1');
    await button(page, 'Apply and restart').click();
    await changed();
    await page.getByRole('switch').click();
    await changed();
    await button(setup(page), 'c1').click();
    await button(card(page), 'Crash c1').click();
    await changed();
    for (const version of versions.toReversed().slice(1)) {
      await page.getByTestId('undo').click();
      await expect.poll(() => source(page)).toBe(version);
    }
    await expect(page.getByTestId('undo')).toBeDisabled();
    for (const version of versions.slice(1)) {
      await page.keyboard.press('Control+Shift+z');
      await expect.poll(() => source(page)).toBe(version);
    }
    await expect(page.getByTestId('redo')).toBeDisabled();
  });

  test('a draft in the editor survives the form and a preset', async ({ page }) => {
    await openText(page, SMALL, 5_000);
    await page.getByRole('tab', { name: 'Scenario' }).click();
    await page.getByTestId('editor').fill(`${SMALL}# unfinished`);
    await page.getByTestId('show-setup').click();
    await field(page, 'Queues').fill('3');
    await button(page, 'Apply and restart').click();
    await button(page, 'Hot message group').click();
    await expect(page.locator('.scenario-title')).toHaveText('Hot message group');
    await expect(page.getByTestId('draft-kept')).toBeVisible();
    await page.getByTestId('show-source').click();
    await expect(page.getByTestId('editor')).toHaveValue(`${SMALL.replace('2 queues', '3 queues')}# unfinished\n`);
  });

  test('a lesson keeps running until the lock of a killed consumer is taken over', { tag: '@slow' }, async ({ page }) => {
    await openLesson(page, '05-1-poison-message', 6_050);
    await openSetup(page);
    await button(setup(page), 'c2').click();
    await button(page, 'Crash c2 (kill -9)').click();
    await page.locator('#stage').focus();
    await page.keyboard.press('End');
    await expect(queues(page, 'lock still held by c2').first()).toBeAttached();
    await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '20×' });
    await button(page, 'Keep running').click();
    await expect(queues(page, 'held by c2')).toHaveCount(0, { timeout: 40_000 });
    await expect(queues(page, 'not locked')).toHaveCount(0);
    await expect(page.getByTestId('leave-playground')).toContainText('5.1');
  });

  test('a manual fault extends a custom run to the takeover', async ({ page }) => {
    await openText(page, `${SMALL}consumer c2 in billing\n`, 5_000);
    await openSetup(page);
    await button(setup(page), 'c1').click();
    await button(card(page), 'Crash c1').click();
    await page.locator('#stage').focus();
    await page.keyboard.press('End');
    await expect(queues(page, 'lock held by c2')).toHaveCount(2);
  });

  test('the next timer never moves the clock back', async ({ page }) => {
    await openText(page, SMALL, 9_000);
    const times = [9_000];
    for (let presses = 0; presses < 4; presses += 1) {
      await fromTools(page, 'Next timer');
      times.push((await state(page)).time);
    }
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times.at(-1)).toBe(11_000);
    await expect(button(page, 'Keep running')).toBeVisible();
  });

  test('a lesson goal is reached from the form', async ({ page }) => {
    await openLesson(page, '03-1-demo-concurrent', 0);
    await openSetup(page);
    await expect(page.getByTestId('setup-goal')).toBeEmpty();
    await field(page, 'Listener').selectOption('orderly');
    await button(page, 'Apply and restart').click();
    await page.locator('#stage').focus();
    await page.keyboard.press('End');
    await expect(page.getByTestId('setup-goal')).toContainText('Goal achieved');
  });

  test('the send form explains a missing delay and shows no queue for an invalid count', async ({ page }) => {
    await openText(page, SMALL, 5_000);
    await page.keyboard.press('s');
    await card(page).getByText('More actions and settings').click();
    await button(card(page), /^Send with a tag/).click();
    await expect(page.getByTestId('goes-to')).toHaveText(/^q\d$/);
    await page.getByTestId('hands').getByLabel('Count').fill('10000');
    await expect(page.getByTestId('goes-to')).toBeHidden();
    await expect(page.getByTestId('delay-note')).toContainText('DELAY or MIXED');
    await button(page.getByTestId('hands'), 'Open Setup').click();
    await expect(field(page, 'Type')).toBeVisible();
  });

  test('a producer that sends straight to the broker can delay on any topic', async ({ page }) => {
    await openLesson(page, '07-3-what-level-3-means', 0);
    await page.keyboard.press('s');
    await button(card(page), 'More…').click();
    await page.getByRole('menuitem', { name: 'Send a message…' }).click();
    await expect(page.getByTestId('hands').getByLabel('Delay')).toBeVisible();
  });
});

test('traffic that was switched on later starts with the restarted run', async ({ page }) => {
  await openText(page, 'topic t FIFO 2 queues\ngroup g reads t orderly\nproducer p1\nconsumer c1 in g\nrun until 10m\n', 14_000);
  await page.getByRole('tab', { name: 'Scenario' }).click();
  await page.getByTestId('show-setup').click();
  await page.getByRole('switch', { name: 'Continuous traffic' }).click();
  await expect(page.locator('.setup-traffic')).toContainText('00:14.001');
  await field(page, 'Retry limit').fill('2');
  await button(page, 'Apply and restart').click();
  await expect(page.locator('.setup-traffic')).toContainText('00:03.000');
});
