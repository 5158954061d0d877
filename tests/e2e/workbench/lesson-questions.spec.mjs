// A lesson's questions in the workbench, whose timeline and panel must not skip or answer them.
import { textsOf, token } from '../diagram.mjs';
import { caption, openAt, settled } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, openLesson, test, until } from '../page.mjs';
import { chooseInTools, openNotes } from '../workbench.mjs';

test.use({ chosenScreen: 'workbench', viewport: { width: 1440, height: 900 } });
test.beforeEach(({ page }) => fixFrameTime(page, 400));

const POISON = '05-1-poison-message';
const options = (page) => page.locator('.caption-body .option');
const feedback = (page) => page.getByTestId('feedback');

const CONTROLS = {
  'Play': (page) => page.getByTestId('play').click(),
  'Alt →': (page) => page.keyboard.press('Alt+ArrowRight'),
  ']': (page) => page.keyboard.press(']'),
  'the step size "Lesson step"': async (page) => {
    await chooseInTools(page, 'Step by', { label: 'Lesson step' });
    await page.locator('.transport-forward').click();
  },
  'a step on the timeline': (page) => page.locator('.tl-beat:not(.is-seen)').last().click(),
};

for (const [name, advance] of Object.entries(CONTROLS)) {
  test(`${name} stops at an open question, and skips it the second time`, async ({ page }) => {
    await openLesson(page, POISON, 4_900);
    await advance(page);
    await until(page, (now) => !now.playing && now.time === 5_000);
    await expect(options(page).last()).toBeInViewport({ ratio: 1 });
    await expect(options(page).last()).toBeEnabled();

    await advance(page);
    await until(page, (now) => now.time >= 5_800);
  });
}

test('a link, a step back and "Stop at: end of run" skip a question', async ({ page }) => {
  await openAt(page, POISON, 'b=6');
  for (const time of [5_800, 4_800]) {
    await page.keyboard.press('[');
    await until(page, (now) => now.time === time);
  }

  await chooseInTools(page, 'Stop at', { label: 'end of run' });
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 5_800);
});

test('a phone shows the answers and the tabs of the closed sheet', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, POISON, 5_000);
  await expect(options(page).last()).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('tab', { name: 'Why' })).toBeInViewport();
});

test('the diagram, the timeline and Why do not give away the answer', async ({ page }) => {
  const shown = page.locator('.stage-canvas, .tl-timers, .tl-marks');
  // The dead letters state the group's setting, which is no forecast.
  const text = async () => (await shown.allTextContents()).join(' ').replace('no retry limit', '');
  const laterSteps = page.locator('.tl-beat:not(.is-seen)');

  await openLesson(page, POISON, 4_900);
  await expect.poll(text).toContain('resumes');
  expect(await text()).not.toContain('retry');

  await openLesson(page, POISON, 5_000);
  await expect(page.locator('.why-body .nothing')).toBeVisible();
  expect(await text()).not.toContain('retry');
  await expect(textsOf(page, 'c0')).toContainText([/0\.\d\ss/]);
  const labels = await laterSteps.evaluateAll((all) => all.flatMap((step) => `${step.title}\n${step.ariaLabel}`.split('\n')));
  expect(labels.length).toBeGreaterThan(0);
  for (const label of labels) expect(label).toContain('Hidden until you answer');

  await options(page).first().click();
  await expect(page.locator('.tl-beat[title*="Hidden until you answer"]')).toHaveCount(0);
});

test('a delay level does not name the next message during a question', async ({ page }) => {
  await openLesson(page, '07-1-unpaid-order-30m', 1_789_000);
  await expect(textsOf(page, 'l16')).toHaveText([/^14\ss left$/, 'Level 16 · 30m', '+1', 'due 30:03']);
  await expect(token(page, 'T1', 'l16')).toBeVisible();

  await openLesson(page, '07-1-unpaid-order-30m', 1_790_000);
  await expect(textsOf(page, 'l16')).toHaveText([/^13\ss left$/, 'Level 16 · 30m', '+1', 'due 30:03']);
});

test('a digit answers an open question, and chooses a tab afterwards', async ({ page }) => {
  await openLesson(page, POISON, 5_000);
  await expect(options(page).locator('.disc')).toHaveText(['1', '2', '3', '4']);
  await page.keyboard.press('4');
  await expect(feedback(page)).toContainText('“none” is incorrect');
  await expect(page.locator('.panel')).toHaveAttribute('data-tab', 'why');

  await page.keyboard.press('4');
  await expect(page.locator('.panel')).toHaveAttribute('data-tab', 'log');
});

test('the keyboard leads from a wrong answer to its reason and to another try', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, POISON, 5_000);
  await page.keyboard.press('2');
  await expect(feedback(page)).toContainText('“B2” is incorrect');
  await expect(page.getByTestId('next')).toBeFocused();

  await page.getByTestId('notes').press('Enter');
  await page.getByTestId('see-why').press('Enter');
  await until(page, (now) => now.time === 5_000 && !now.playing);
  await expect(page.locator('#panel-body')).toBeFocused();
  await expect(page.locator('.why h2')).toContainText('A2');
  await expect(page.getByTestId('why')).toContainText('retried before any later one');
  await expect(page.locator('.why .lately li').first()).toBeVisible();
  await expect(page.locator('.why .rule code').first()).toBeVisible();

  await page.getByTestId('notes').press('Enter');
  await page.getByTestId('answer-again').press('Enter');
  await expect(options(page).first()).toBeFocused();
  await expect(caption(page).locator('.is-right, .is-chosen')).toHaveCount(0);
  await expect(page.locator('.tl-beat:not(.is-seen)').first()).toHaveAttribute('title', /Hidden until you answer/);
  await page.keyboard.press('1');
  await expect(feedback(page)).toContainText('Correct');
});

test('See why goes to the outcome if nothing is waiting at the question', async ({ page }) => {
  await openLesson(page, '01-2-life-of-a-message', 8_500);
  await page.keyboard.press('1');
  await expect(feedback(page)).toBeVisible();
  await page.keyboard.press('End');
  await settled(page);

  await (await openNotes(page)).getByTestId('see-why').click();
  await until(page, (now) => now.time === 9_000 && !now.playing);
  await expect(page.locator('.why h2')).toHaveText('A2 is in the dead-letter queue');
  await expect(page.locator('.why .rule code').first()).toBeVisible();
});
