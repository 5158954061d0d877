// The learner causes a lesson's events, and answers its questions, on the diagram.
import { caption, next, openAt, settled } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, state, test, until } from '../page.mjs';

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
test.beforeEach(({ page }) => fixFrameTime(page, 100));

const CRASH = 'core-07-consumer-crash';
const action = (page) => page.getByTestId('action');

test('the keyboard crashes a consumer with its button, and the run is that of the script', async ({ page }) => {
  await openAt(page, CRASH, 'b=2');
  const { hash } = await state(page);

  await openAt(page, CRASH, 'b=1');
  await expect(next(page)).toHaveAccessibleName('Crash c1');
  await page.locator('.diagram-scroll').focus();
  await page.keyboard.press('Tab');
  await expect(action(page)).toBeFocused();
  await expect(action(page)).toHaveAccessibleName('Crash c1');

  await page.keyboard.press('Enter');
  await until(page, (now) => now.time === 25_000 && !now.playing);
  expect(await state(page)).toMatchObject({ hash });
  await expect(next(page)).toBeFocused();
  await expect(next(page)).toHaveAccessibleName('Start c2');
  await expect(caption(page).locator('.caption-body[aria-live=polite]')).toContainText('c1 crashes');

  await page.keyboard.press('ArrowRight');
  await expect(caption(page)).toHaveAttribute('data-kind', 'question');
  await expect(action(page)).toHaveCount(0);
});

test('a message is picked in its queue, and highlights together with its choice', async ({ page }) => {
  await openAt(page, 'core-08-poison-message', 't=4500');
  const candidate = page.locator('.lesson-candidate[data-choice="2"]');
  const choice = caption(page).locator('[data-option="2"]');
  await expect(page.locator('.lesson-pick')).toHaveText(['Pick', 'Pick', 'Pick']);

  await choice.hover();
  await expect(candidate).toHaveClass(/is-pointed/);
  await page.locator('.lesson-candidate[data-choice="1"]').hover();
  await expect(choice).not.toHaveClass(/is-pointed/);
  await candidate.hover();
  await expect(choice).toHaveClass(/is-pointed/);

  await candidate.click();
  await expect(page.getByTestId('feedback')).toContainText('It would overtake A2');
  await settled(page);
  await expect(page.locator('.lesson-pick')).toHaveCount(0);
});
