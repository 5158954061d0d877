// The course page: Continue, the core course, the search and the library.
import AxeBuilder from '@axe-core/playwright';

import { caption, next, openAt } from '../focus-view.mjs';
import { expect, state, test, until } from '../page.mjs';
import { displayVariants, lessonIds } from '../sampling.mjs';

test.use({ reducedMotion: 'reduce', viewport: { width: 1440, height: 900 } });

const CORE = lessonIds.filter((id) => id.startsWith('core-'));
const CRASH = 'core-07-consumer-crash';
const POISON = '05-1-poison-message';

const title = (page) => page.locator('.course h1');
const card = (page, id) => page.locator(`.course-core [data-lesson="${id}"]`);
const rows = (page) => page.locator('.course-list [data-lesson]');
const row = (page, id) => page.locator(`.course-list [data-lesson="${id}"]`);
const search = (page) => page.getByRole('searchbox');
const opened = (page, id) => until(page, (now) => now.scenario === id && !now.playing).then(() => expect(caption(page)).toBeVisible());

/** Opens the course page of a learner who is in the middle of lesson 7. */
async function openMidway(page) {
  const storage = {
    'lockstep.progress': [...CORE.slice(0, 6), POISON].map((id) => `${id}=done`).join(' '),
    'lockstep.solved': CORE[0],
    'lockstep.resume': `${CRASH} 2 step `,
  };
  await page.addInitScript((storage) => localStorage.getItem('lockstep.progress') || Object.assign(localStorage, storage), storage);
  await page.goto('./');
  await expect(title(page)).toBeVisible();
}

test('the header leads to the course page, which has an address, and Back returns', async ({ page }) => {
  await openAt(page, CRASH, 'b=2');
  const before = await state(page);
  await page.getByRole('link', { name: 'Course', exact: true }).click();
  await expect(page).toHaveURL(/#course$/);
  await page.reload();
  await expect(title(page)).toHaveText('When a consumer dies');
  await card(page, CORE[2]).click();
  await opened(page, CORE[2]);
  await expect(next(page)).toHaveText('Send A1');
  await page.goBack();
  await expect(title(page)).toHaveText('Sending in order');
  await page.goBack();
  await opened(page, CRASH);
  expect(await state(page)).toMatchObject({ time: before.time, hash: before.hash });
});

test('each card shows what goes wrong in its lesson, and the diagram shows the next one', async ({ page }) => {
  await page.goto('./#course');
  for (const id of CORE) await expect(card(page, id).locator('.token-mark.is-harm').first()).toBeVisible();
  await expect(page.locator('.course-preview .token.is-early')).toContainText('A3');
});

test('it shows the progress, and Continue opens the step at which the learner stopped', async ({ page }) => {
  await openMidway(page);
  await expect(page.locator('.course-next')).toContainText(/^Lesson 7 of 12 · about \d min left.*step 2 of \d$/);
  await expect(page.locator('.course-core').getByRole('img', { name: 'done' })).toHaveCount(6);
  await expect(card(page, CORE[0]).getByRole('img', { name: 'exercise solved' })).toBeVisible();
  await expect(page.locator('.course-core [aria-current]')).toContainText(/When a consumer dies.*2\/\d/);
  await expect(page.getByRole('button', { name: /Failure and retry 1 of 8 done/ })).toBeVisible();
  await expect(page.locator('.course-preview .scene').first()).toContainText('A1');
  await page.getByRole('button', { name: '6 of 12 done' }).click();
  await expect(page.getByRole('dialog', { name: 'My progress' })).toContainText('Lesson 1: Why order matters');
  await page.keyboard.press('Escape');
  await page.getByTestId('continue').click();
  await expect(caption(page)).toContainText('step 2 of');
  expect(await state(page)).toMatchObject({ scenario: CRASH, time: 25_000 });
});

test('progress of an earlier release is shown, and the course starts at its first lesson', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('lockstep.progress', '05-1-poison-message=begun 05-2-max-reconsume=done'));
  await page.goto('./');
  await expect(title(page)).toHaveText('Why order matters');
  await page.getByRole('button', { name: /Failure and retry/ }).click();
  await expect(row(page, POISON).getByRole('img', { name: 'started' })).toBeVisible();
  await expect(row(page, '05-2-max-reconsume').getByRole('img', { name: 'done' })).toBeVisible();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await opened(page, CORE[0]);
});

test('a library lesson is resumed too, with its answer', { tag: '@slow' }, async ({ page, context }) => {
  await openAt(page, POISON, 't=5000');
  await page.locator('.option').nth(1).click();
  await expect(page.getByTestId('feedback')).toContainText('” is incorrect.');
  const later = await context.newPage();
  await later.goto('./');
  await expect(later.locator('.course-next')).toContainText('Lesson 5.1');
  await later.getByTestId('continue').click();
  await expect(later.getByTestId('feedback')).toHaveText(await page.getByTestId('feedback').textContent());
});

test('a reload stays in the exercise, and the takeaway completes no lesson without an answer', { tag: '@slow' }, async ({ page }) => {
  await openAt(page, '03-1-demo-concurrent', 'b=4');
  await page.getByTestId('unsolve').click();
  await page.keyboard.press('/');
  await expect(page.locator('.course-step')).toHaveText('Exercise');
  await page.goBack();
  await expect(caption(page)).toHaveAttribute('data-kind', 'exercise');
  await page.reload();
  await expect(caption(page)).toHaveAttribute('data-kind', 'exercise');
  await next(page).click();
  await page.keyboard.press('/');
  await expect(page.locator('.course-next')).toContainText('Lesson 3.2');
  expect(await page.evaluate(() => localStorage.getItem('lockstep.progress'))).toContain('03-1-demo-concurrent=begun');
});

test('the search finds symptoms and numbers, and Back restores it', { tag: '@journey' }, async ({ page }) => {
  await openAt(page, POISON, 'b=1');
  await page.keyboard.press('/');
  await expect(search(page)).toBeFocused();
  await page.keyboard.type('zebra');
  await expect(page.locator('.course-found')).toContainText('No lesson matches');
  await search(page).fill('stuck after a restart');
  await expect(row(page, '04-9-broker-restart')).toBeInViewport();
  await search(page).fill('c7');
  await page.keyboard.press('Enter');
  await opened(page, CRASH);
  await page.goBack();
  await expect(search(page)).toHaveValue('c7');
  await expect(rows(page).first()).toHaveAttribute('data-lesson', CRASH);
});

test('a symptom or a chapter lists its lessons, one at a time', { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#course');
  const chip = page.getByRole('button', { name: 'Queue is stuck' });
  await chip.click();
  await expect(chip).toHaveAttribute('aria-pressed', 'true');
  await expect(row(page, POISON)).toBeInViewport();
  await expect(row(page, '07-1-unpaid-order-30m')).toHaveCount(0);
  await chip.click();
  await expect(rows(page)).toHaveCount(0);
  await page.getByRole('button', { name: /^1 The basics/ }).click();
  await page.getByRole('button', { name: /^7 Delay levels/ }).click();
  await expect(rows(page).locator('.course-number')).toHaveText(['7.1', '7.2', '7.3', '7.4', '7.5']);
  await expect(rows(page).last()).toBeInViewport();
  await rows(page).first().click();
  await opened(page, '07-1-unpaid-order-30m');
});

test('Teach opens the tracks and Your system the Setup form', { tag: '@slow' }, async ({ page }) => {
  await page.goto('./#course');
  await page.getByRole('button', { name: 'Teach', exact: true }).click();
  await expect(page.getByRole('dialog', { name: 'Tracks' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Your system' }).click();
  await expect(page.getByTestId('setup')).toBeVisible();
  await page.locator('.scenario-button').click();
  await expect(page.locator('.picker-chapter').first()).toContainText('Core course');
  await page.getByRole('link', { name: 'Course page' }).click();
  await expect(title(page)).toHaveText('Why order matters');
});

test('a lesson that cannot be downloaded is reported when Continue asks for it', async ({ page }) => {
  await page.route('**/lessons/*', (route) => route.fulfill({ body: '<!doctype html>' }));
  await openMidway(page);
  await expect(page.locator('.notice')).toHaveCount(0);
  await page.getByTestId('continue').click();
  await expect(page.locator('.notice')).toContainText('When a consumer dies');
  await page.unrouteAll();
  await page.getByTestId('continue').click();
  await expect(caption(page)).toContainText('step 2 of');
});

test('a core lesson can be embedded and compared', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./#s=${CORE[0]}&t=0&c=${CORE[1]}`);
  await expect(page.locator('.pair-run')).toHaveCount(2);
  await page.goto(`./?embed#s=${CRASH}&b=1`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('When a consumer dies');
});

for (const { size, viewport, colorScheme, locale } of displayVariants({ wide: { width: 1440, height: 900 }, narrow: { width: 390, height: 844 } })) {
  test.describe(`${size} ${colorScheme} ${locale}`, () => {
    test.use({ viewport, colorScheme, locale });

    test('axe finds nothing and nothing overflows, with a chapter or search results open', { tag: '@slow' }, async ({ page }) => {
      await openMidway(page);
      for (const opener of ['.course-chapter', '.course-symptoms > button']) {
        await page.locator(opener).first().click();
        await expect(rows(page).first()).toBeVisible();
        const { violations } = await new AxeBuilder({ page }).analyze();
        expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.target)}`)).toEqual([]);
        const overflowing = await page.locator('.course-header, .course-main, .course-card, .course-text').evaluateAll((all) =>
          all.filter((element) => element.scrollWidth > element.clientWidth || element.getBoundingClientRect().right > innerWidth).map((element) => element.textContent));
        expect(overflowing).toEqual([]);
      }
    });
  });
}
