// The conditions of "Stop at", which have to hold in the middle of a passage too.
import { token } from '../diagram.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, openLesson, openText, state, test, until } from '../page.mjs';
import { chooseInTools } from '../workbench.mjs';

test.use({ chosenScreen: 'workbench', viewport: { width: 1440, height: 900 } });
test.beforeEach(({ page }) => fixFrameTime(page, 100));

/** It has a step at 3 s, a question at 3.5 s, a violation before the step at 6 s, and ends at 16 s. */
const LESSON = 'core-01-why-order-matters';

/** A1 is processed from 3 s to 5 s, and A2 starts in between. */
const WITHOUT_STEPS = `topic orders FIFO 1 queue
group billing reads orders concurrent, handles in 2s
producer p1
consumer c1 in billing
at 3s p1 sends A1
at 4s p1 sends A2
run until 7s
`;

/** Plays until playback pauses by itself, and returns the state there. */
async function playUntil(page, condition) {
  const start = await state(page);
  await chooseInTools(page, 'Stop at', condition);
  await page.getByTestId('play').click();
  await until(page, (now) => !now.playing && now.time > start.time);
  return state(page);
}

async function expectStopAtViolation(page) {
  const marks = page.locator('.tl-broken span');
  const stopped = await playUntil(page, 'first violation');
  await expect(marks).toHaveCount(1);
  await expect(page.locator('.why-violations')).toContainText('Order broken:');

  await page.getByRole('button', { name: 'Previous event' }).click();
  await until(page, (now) => now.event === stopped.event - 1);
  await expect(marks).toHaveCount(0);
}

const RUNS = [
  { name: 'a lesson', open: (page, ms) => openLesson(page, LESSON, ms), endMs: 16_000, selection: { label: 'A3', fromMs: 5_800, changeMs: 8_500 } },
  { name: 'a scenario without steps', open: (page, ms) => openText(page, WITHOUT_STEPS, ms), endMs: 7_000, selection: { label: 'A1', fromMs: 3_600, changeMs: 5_000 } },
];

for (const { name, open, endMs, selection } of RUNS) {
  test.describe(name, () => {
    test('stops at the event of the first violation', async ({ page }) => {
      await open(page, 3_600);
      await expectStopAtViolation(page);
    });

    test('stops at each bookmark', async ({ page }) => {
      const times = [4_010, 6_250];
      for (const [index, ms] of times.entries()) {
        await open(page, ms);
        await page.keyboard.press('m');
        await expect(page.locator('.tl-bookmark')).toHaveCount(index + 1);
      }

      await open(page, 3_600);
      for (const time of times) {
        expect(await playUntil(page, 'next bookmark')).toMatchObject({ time });
      }
    });

    test('stops when the selected message changes', async ({ page }) => {
      await open(page, selection.fromMs);
      await token(page, selection.label, 'c').click();
      expect(await playUntil(page, 'change to selection')).toMatchObject({ time: selection.changeMs });
    });

    test('can play to the end without a stop', async ({ page }) => {
      await open(page, 2_900);
      expect(await playUntil(page, 'end of run')).toMatchObject({ time: endMs });
    });
  });
}

test('a lesson stops at each step and at its question', async ({ page }) => {
  await openLesson(page, LESSON, 2_600);
  for (const time of [3_000, 3_500, 6_000]) {
    expect(await playUntil(page, 'next lesson step')).toMatchObject({ time });
  }
});

for (const speed of ['Guided', '10×']) {
  test(`a busy lesson stops at its question and then at the violation, with the speed ${speed}`, async ({ page }) => {
    await openLesson(page, '03-1-demo-concurrent', 31_000);
    await chooseInTools(page, 'Speed', speed);
    expect(await playUntil(page, 'first violation')).toMatchObject({ time: 31_400 });
    await expectStopAtViolation(page);
  });
}
