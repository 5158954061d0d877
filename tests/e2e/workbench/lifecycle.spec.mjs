// The lifecycle diagram in the Why tab.
import { token } from '../diagram.mjs';
import { expect, openLesson, test, until } from '../page.mjs';

test.use({ chosenScreen: 'workbench', viewport: { width: 1440, height: 900 } });

test('the diagram shows the path of a message, and a state seeks to its start', async ({ page }) => {
  await openLesson(page, '07-3-what-level-3-means', 14_000);
  await token(page, 'A3', 'q').click();
  await page.getByRole('button', { name: 'All states' }).click();
  const visited = page.locator('.life-state:enabled .life-name');
  const current = page.locator('.life-state[aria-current] .life-name');
  await expect(visited).toHaveText(['initialized', 'scheduled', 'ready', 'in flight', 'acknowledged']);
  await expect(current).toHaveText('acknowledged');

  await page.getByRole('button', { name: /^in flight: entered 1 time, 0\.01 s/ }).click();
  await until(page, (now) => now.time === 13_000);
  await expect(current).toHaveText('in flight');

  await page.getByRole('button', { name: /^scheduled: entered 1 time, 10 s/ }).press('Enter');
  await until(page, (now) => now.time === 3_000);
  // The run's future is recorded, but not shown.
  await expect(visited).toHaveText(['initialized', 'scheduled']);
});
