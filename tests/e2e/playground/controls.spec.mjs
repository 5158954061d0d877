// The playground's client switch, Add, cards and ready questions.
import AxeBuilder from '@axe-core/playwright';

import { openAt } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, test } from '../page.mjs';

test.use({ viewport: { width: 1440, height: 900 } });
test.beforeEach(({ page }) => fixFrameTime(page, 100));

const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });
const card = (page) => page.locator('.diagram .details');
const notice = (page) => page.getByTestId('playground-notice');
const select = (page, node) => button(page.getByRole('list', { name: 'Nodes of the diagram' }), node).first().press('Enter');

async function add(page, name) {
  await expect(page.getByTestId('sentence')).toBeVisible();
  await button(page, /^(Add|Menu)$/).first().click();
  await button(page.getByRole('group', { name: 'Add' }).last(), name).click();
}

async function ask(page, name) {
  await button(page, 'What if…?').click();
  await page.getByRole('link', { name }).click();
}

test('a ready question plays, and Undo returns to the earlier run', { tag: '@journey' }, async ({ page }) => {
  await page.goto('./#playground');
  await button(page, /^Send B1/).click();
  await ask(page, /listener is concurrent/);
  await expect(page.getByTestId('out-of-order')).toHaveText('1');

  await button(page, 'Undo').click();
  await expect(button(page, /^Send B2/)).toBeVisible();
  await expect(page.getByTestId('question')).toBeHidden();
});

test('a link opens a question, and its refused send offers the topic type', async ({ page }) => {
  await page.goto('./#what-if=wrong-topic-type');
  await expect(page.getByTestId('question')).toContainText('NORMAL topic');
  await button(page, 'Fix it').click();
  await button(page, 'Try it').click();
  await expect(page.getByTestId('processed')).toHaveText('1 was 0');

  await page.goto('./#what-if=nothing');
  await expect(notice(page)).toContainText('There is no question “nothing”');
});

test('a question that replaces a lesson can be undone', async ({ page }) => {
  await openAt(page, 'core-02-message-groups', 'b=2');
  await page.getByTestId('what-if').click();
  await ask(page, /listener is concurrent/);
  await expect(page.getByTestId('question')).toBeVisible();

  await button(page, 'Undo').click();
  await expect(page).toHaveURL(/title(%20)+Message%20groups/);
  await expect(page.getByTestId('sentence')).toHaveAttribute('data-kind', 'invitation');
});

test('the client switch replays the actions and says what it could not carry over', async ({ page }) => {
  await page.goto('./#playground');
  await button(page, /^Send A1/).click();
  await page.getByRole('combobox', { name: 'Delay' }).selectOption({ label: 'Delay 10s' });
  await button(page, /^Send A2/).click();
  await button(page, '5.x client').click();

  await expect(notice(page)).toContainText('a FIFO message cannot have a delay');
  await expect(button(page, 'Orderly')).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByTestId('processed')).toHaveText('1');
});

test('a card has the recovery of its fault, and Escape closes it from a setting', async ({ page }) => {
  await page.goto('./#playground');
  await select(page, /^Consumer c1/);
  await button(card(page), /^Hang c1/).click();
  await select(page, /^Consumer c1/);
  await expect(card(page).locator('.playground-actions > button').first()).toHaveText('Resume c1');

  for (const node of [/^Producer Shop/, /^broker/]) {
    // The focus and the key are two steps, and the page moves the focus on timers of its own.
    await expect(async () => {
      await select(page, node);
      await expect(card(page)).toBeVisible({ timeout: 5_000 });
    }).toPass({ timeout: 30_000 });

    await card(page).getByRole('combobox').first().press('Escape');
    await expect(card(page)).toBeHidden();
  }
});

for (const [device, viewport] of Object.entries({ laptop: { width: 1366, height: 650 }, phone: { width: 390, height: 844 } })) {
  test.describe(device, () => {
    test.use({ viewport });

    test('Add builds a larger system, in which two producers send one order', async ({ page }) => {
      await page.goto('./#playground');
      for (const name of ['Producer', 'Broker', 'Slave', 'Consumer group']) await add(page, name);
      await expect(page.locator('.node-list')).toContainText(/App.*broker-2.*s2.*c3/);

      await button(page, /^Send A1.*Shop$/).click();
      await button(page, /^Send A2.*App$/).click();
      await expect(page).toHaveURL(/p2%20sends%20A2/);
    });

    test('a card and the questions have no accessibility violations', { tag: '@slow' }, async ({ page }) => {
      await page.goto('./#playground');
      await select(page, /^Consumer c1/);
      await card(page).getByText('More actions and settings').click();
      expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

      await button(page, 'What if…?').click();
      // Axe takes a fragment link that is scrolled out of view for a skip link.
      expect((await new AxeBuilder({ page }).disableRules('skip-link').analyze()).violations).toEqual([]);
    });
  });
}

test('the header fits windows of any width', async ({ page }) => {
  await openAt(page, 'core-02-message-groups', 'b=2');
  await page.getByTestId('what-if').click();

  const header = page.locator('.playground > header');
  for (const width of [360, 720, 860, 1200, 1260, 1280, 1366, 1560, 1600]) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(() => header.evaluate((own) => own.scrollWidth), `${width} px`).toBeLessThanOrEqual(width);
  }
});

test('skipping a wait leaves no sentence about the time before it', async ({ page }) => {
  // The question soon skips the wait by itself, so the page clicks in the first frame that offers that.
  await page.addInitScript(() => {
    const sentence = () => document.querySelector('[data-testid=sentence]').textContent;
    const findSkip = () => document.querySelector('.playground-skip:not(.is-absent)');

    window.aroundSkip = (async () => {
      while (!findSkip()) await new Promise(requestAnimationFrame);
      const before = sentence();
      findSkip().click();
      await new Promise(requestAnimationFrame);
      return { before, after: sentence() };
    })();
  });
  await page.goto('./#what-if=consumer-crash');

  const { before, after } = await page.evaluate(() => window.aroundSkip);
  expect(before).toMatch(/A2.* must wait at least 5\d s/);
  expect(after).toContain('The wait is skipped.');
  expect(after).not.toMatch(/at least \d\d s/);
  await expect(page.getByTestId('sentence')).toContainText('c2 took over the lock');
});
