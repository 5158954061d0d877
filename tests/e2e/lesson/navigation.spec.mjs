// The focus view as a learner uses it: steps, questions, the exercise and the way to the workbench.
import { readFileSync } from 'node:fs';

import AxeBuilder from '@axe-core/playwright';

import { caption, next, openAt, settled, skipToNext } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { showView } from '../header.mjs';
import { expect, openText, state, test, until } from '../page.mjs';

test.use({ viewport: { width: 1440, height: 900 } });
test.beforeEach(({ page }) => fixFrameTime(page, 40));

const POISON = '05-1-poison-message';
const NO_STEPS = 'topic t FIFO 2 queues\ngroup g reads t orderly\nproducer p1\nconsumer c1 in g\nat 2s p1 sends A1 A2\n';
const diagram = (page) => page.locator('.diagram .stage-canvas');

test('the workbench opens at the same instant, and the choice is remembered', async ({ page }) => {
  await openAt(page, POISON, 'b=4');
  const before = await state(page);
  await showView(page, 'Workbench');
  await expect(page.locator('.timeline-region')).toBeVisible();
  await expect(page.locator('#stage')).toBeFocused();
  expect(await state(page)).toEqual(before);
  const later = await page.context().newPage();
  await openAt(later, '04-1-kill-minus-nine', 'b=1');
  await expect(later.locator('.timeline-region')).toBeVisible();
  await showView(page, 'Diagram');
  await expect(caption(page)).toContainText('A2 fails');
  expect(await state(page)).toEqual(before);
});

test("the workbench has a lesson's names and parts, and the course page returns to the focus view", async ({ page }) => {
  await openAt(page, 'core-01-why-order-matters', 'b=4');
  await showView(page, 'Workbench');
  const stage = page.locator('.stage-body .stage-canvas');
  await expect(stage).toContainText('Shop');
  await expect(stage).not.toContainText(/Level \d|Dead letters|% 1/);
  await expect(stage.locator('.level')).toHaveCount(0);
  await page.goto('./#course');
  await page.getByRole('link', { name: /One queue or many/ }).click();
  await expect(caption(page)).toContainText('Why not always use one?');
});

test('an answer plays the result and then explains it', async ({ page }) => {
  await openAt(page, POISON, 'b=4');
  await next(page).click();
  await expect(next(page)).toHaveText('Skip');
  await settled(page);
  await page.keyboard.press(await page.locator('[data-option="2"]').getAttribute('data-keys'));
  await expect(page.getByTestId('feedback')).toHaveText('“B2” is incorrect. A failure holds up all of q1, not just message group A.');
  await expect(caption(page)).toContainText('A2 is retried');
  expect((await state(page)).time).toBe(5_800);
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.option.is-right')).toHaveText('A2');
});

test('the exercise is solved with its switch, and Next leads on to the next lesson', async ({ page }) => {
  await openAt(page, '03-1-demo-concurrent', 'b=4');
  await expect(next(page)).toHaveText('Takeaway');
  const [before, after] = [0, 1].map((index) => page.locator('.exercise-orders dd').nth(index));
  await page.getByRole('button', { name: 'Orderly' }).click();
  await expect(before).toContainText('A5');
  await expect(page.getByTestId('reached')).toBeVisible({ timeout: 50_000 });
  await expect(after).toHaveText('A0A1A2…');
  await expect(diagram(page)).toContainText('100 in order');
  await page.getByRole('button', { name: 'Concurrent', exact: true }).click();
  await expect(page.getByTestId('reached')).toHaveCount(0);
  await expect(caption(page)).toHaveAttribute('data-kind', 'exercise');
  await next(page).click();
  await expect(after).toHaveText('A0A1A2…');
  await expect(page.locator('.advice')).toHaveCount(0);
  await page.getByRole('button', { name: 'In practice' }).click();
  await expect(page.locator('.advice')).toContainText('MessageListenerOrderly');
  await page.keyboard.press('Escape');
  await expect(page.locator('.advice')).toHaveCount(0);
  await expect(next(page)).toHaveText('Next lesson');
  await next(page).click();
  await until(page, (now) => now.scenario.startsWith('03-2') && now.time === 0 && !now.playing);
  await expect(next(page)).toHaveText('Send 100 messages');
});

test("the exercise of a user's own lesson can be solved and reset", { tag: '@slow' }, async ({ page }) => {
  const source = readFileSync(new URL('../own-lesson.scn', import.meta.url), 'utf8');
  await page.goto(`./#x=${encodeURIComponent(source)}&b=2`);
  await expect(diagram(page)).toContainText('shipped before paid');
  await page.getByTestId('solve').click();
  await expect(page.getByTestId('reached')).toBeVisible({ timeout: 50_000 });
  await page.getByTestId('unsolve').click();
  await expect(diagram(page)).toContainText('shipped before paid');
});

test('a skipped question keeps a lesson incomplete until it is answered', async ({ page }) => {
  const progress = () => page.evaluate(() => localStorage.getItem('lockstep.progress'));
  const skipToTakeaway = async () => {
    while ((await caption(page).getAttribute('data-kind')) !== 'takeaway') await skipToNext(page);
  };

  await openAt(page, '06-2-invisible-time', 'b=1');
  await skipToTakeaway();
  expect(await progress()).toBe('06-2-invisible-time=begun');

  await page.getByRole('button', { name: 'Answer the question' }).click();
  await page.locator('.option').first().click();
  await skipToTakeaway();
  expect(await progress()).toBe('06-2-invisible-time=done');
  await expect(caption(page)).not.toContainText('You skipped');
});

test('finishing a lesson records it as done', async ({ page }) => {
  await openAt(page, '06-2-invisible-time', 'b=1');
  await skipToNext(page);
  await page.locator('.option', { hasText: 'A1' }).click();
  await expect(page.getByTestId('feedback')).toHaveText(/Correct/);
  await skipToNext(page);
  await skipToNext(page);
  expect(await page.evaluate(() => localStorage.getItem('lockstep.progress'))).toBe('06-2-invisible-time=done');
});

test('a selected message shows its state, its reason and its actions', async ({ page }) => {
  await openAt(page, POISON, 'b=6');
  await diagram(page).locator('.tok[data-of^="q"]', { hasText: 'B2' }).click();
  const details = page.locator('.selection-bar');
  await expect(details.locator('[aria-current] b')).toHaveText('blocked');
  await expect(details.getByTestId('why')).toContainText('A2');
  await page.keyboard.press('Escape');
  await expect(details).toHaveCount(0);
  await page.locator('.diagram-scroll').focus();
  await page.keyboard.press('ArrowDown');
  await expect(details).toHaveAccessibleName(/q0/);
});

test('a manual action in a lesson opens the playground, which shows its consequence', { tag: '@slow' }, async ({ page }) => {
  await openAt(page, '01-1-orders-on-four-queues', 't=3600');
  const before = await state(page);
  await diagram(page).locator('.tok', { hasText: 'D1' }).first().click();
  for (const name of ['Details', 'Send D4']) await page.getByRole('button', { name }).click();
  await expect(page.getByTestId('sentence')).toContainText('D4 was processed before D2');
  await page.getByTestId('leave-playground').click();
  await expect(caption(page)).toBeVisible();
  expect((await state(page)).hash).toBe(before.hash);
});

test('an exercise without a named control states the change once it is made', async ({ page }) => {
  const lesson = `${NO_STEPS}at 4s p1 sends A3
beat 3s A1 and A2 are processed.
goal Send A3 later.  when A3 stored at 9s
hint In the line \`at 4s\`, replace \`4s\` with \`9s\`.
run until 10s
`;
  await openText(page, lesson, 3_000);
  await expect(page.getByTestId('solve')).toBeVisible();
  await expect(caption(page)).not.toContainText('replace 4s with 9s');
  await page.getByTestId('solve').click();
  await expect(caption(page)).toContainText('replace 4s with 9s');
});

test('a phone shows the queue that the goal names', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, '01-1-orders-on-four-queues', 'b=5');
  await page.getByTestId('solve').click();
  await expect(page.getByTestId('reached')).toBeVisible({ timeout: 50_000 });
  await expect(diagram(page).getByText('q3', { exact: true })).toBeVisible();
  await expect(diagram(page).getByText('E1', { exact: true })).toHaveCount(2);
});

test('the help lists the keys of this screen', async ({ page }) => {
  await openAt(page, POISON, 'b=1');
  await page.keyboard.press('?');
  const help = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await expect(help.locator('dl > div').nth(1)).toHaveText('←→Previous / next lesson step');
  await expect(help).not.toContainText('Timeline:');
});

test('a scenario without steps opens in the workbench, and plays in the focus view too', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./#x=${encodeURIComponent(NO_STEPS)}&t=0`);
  await showView(page, 'Diagram');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(diagram(page)).toContainText('2 in order');
});

test('a comparison, an invalid source and a panel key open the workbench', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./#s=${POISON}&t=5000&c=concurrent`);
  await expect(page.locator('.pair')).toBeVisible();
  await openAt(page, '04-1-kill-minus-nine', 'b=1');
  await expect(caption(page)).toBeVisible();
  await page.keyboard.press('w');
  await expect(page.locator('#tab-why')).toHaveAttribute('aria-selected', 'true');
  await openAt(page, POISON, 'b=1');
  await expect(caption(page)).toBeVisible();
  await page.goto('./#x=topic');
  await expect(page.locator('textarea')).toHaveValue('topic');
});

test('a slide keeps the size of its diagram at a question and reveals the answer', { tag: '@slow' }, async ({ page }) => {
  await openAt(page, POISON, 'b=4');
  await page.keyboard.press('p');
  await expect(page.locator('.is-slide')).toBeVisible();
  const size = await page.locator('.diagram').boundingBox();
  await page.keyboard.press('PageDown');
  await expect(page.locator('.option')).toHaveCount(4);
  expect(await page.locator('.diagram').boundingBox()).toEqual(size);
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.option.is-right')).toHaveText('A2');
  await page.keyboard.press('Escape');
  await expect(page.locator('.is-slide')).toHaveCount(0);
});

test('an embed keeps a stalled queue in view', async ({ page }) => {
  const source = 'topic t FIFO 16 queues\nseries A message-group 15\ngroup g reads t orderly\nproducer p1 selects by modulo\nconsumer c1 in g\n'
    + 'at 2s p1 sends 40 messages over 20 groups, 100 a second\nat 4s A1 fails always\nat 4s p1 sends A1 A2\n';
  await page.setViewportSize({ width: 600, height: 340 });
  await page.goto(`./?embed#x=${encodeURIComponent(source)}&t=4500`);
  await expect(diagram(page).getByText('q15', { exact: true })).toBeInViewport();
  await expect(page.getByRole('button', { name: 'More above' })).toBeVisible();
});

test('with reduced motion a token is only ever drawn at a station', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openAt(page, '06-2-invisible-time', 't=0');
  await page.evaluate(() => {
    window.positions = new Set();
    const sample = () => {
      for (const token of document.querySelectorAll('.traveller')) window.positions.add(token.getAttribute('transform'));
      requestAnimationFrame(sample);
    };
    sample();
  });
  await next(page).click();
  await expect(caption(page)).toContainText('c1 receives A1');
  expect(await page.evaluate(() => window.positions.size)).toBe(2);
});

for (const [colorScheme, viewport] of [['light', { width: 1440, height: 900 }], ['dark', { width: 390, height: 844 }]]) {
  test.describe(colorScheme, () => {
    test.use({ colorScheme, viewport });

    test('axe finds nothing at a step, a question, the exercise and the takeaway', { tag: '@slow' }, async ({ page }) => {
      await openAt(page, '06-2-invisible-time', 'b=1');
      await expect(page.getByRole('region', { name: 'Diagram in list form' })).toContainText('A1');
      for (const dot of [1, 2, 6, 7]) {
        // On a phone, and at the current stop, the pointer reaches the slider instead.
        await page.locator('.lesson-stops > i').nth(dot).dispatchEvent('click');
        await settled(page);
        const { violations } = await new AxeBuilder({ page }).analyze();
        expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.target)}`)).toEqual([]);
      }
    });
  });
}
