// Slaves in the focus view, the workbench and Setup.
import { readFileSync } from 'node:fs';
import { scene } from '../diagram.mjs';
import { openAt } from '../focus-view.mjs';
import { fromMenu } from '../header.mjs';
import { expect, openText, state, test, until } from '../page.mjs';

const LESSON = '11-1-master-dies';
const source = readFileSync(new URL(`../../../www/lessons/${LESSON}.scn`, import.meta.url), 'utf8');
const scenario = source.split('\n').filter((line) => /^(set|add|topic|group|producer|consumer|at|run) /.test(line)).join('\n');

test('a slave shows its state beside its master', async ({ page }) => {
  await openAt(page, LESSON, 'b=1');
  await expect(page.getByText('Slave s1', { exact: true })).toBeVisible();
  await expect(page.getByText('all copied', { exact: true })).toBeVisible();
  await page.goto('about:blank');
  await openAt(page, LESSON, 'b=3');
  await expect(page.getByText('serves pulls', { exact: true })).toBeVisible();
});

test('the workbench names a slave, and Setup lets it act as master', async ({ page }) => {
  await openText(page, scenario, 45_000);
  await expect(scene(page).locator('text')).toContainText([/^broker$/, 'Slave s1', 'serves pulls']);
  // A slave is drawn directly below its master.
  const master = await scene(page).locator('[data-machine=b0] > .zone').boundingBox();
  const slave = await scene(page).getByText('Slave s1').boundingBox();
  expect(Math.abs(slave.y - master.y - master.height)).toBeLessThan(slave.height);
  await fromMenu(page, 'Setup');
  const setup = page.getByTestId('setup');
  await setup.getByRole('group', { name: 'Broker and run settings' }).getByText('More', { exact: true }).click();
  await expect(setup.getByLabel('Slaves per broker', { exact: true })).toHaveValue('1');
  await setup.getByLabel('Slave acts as master', { exact: true }).selectOption('true');
  const { run } = await state(page);
  await page.getByRole('button', { name: 'Apply and restart', exact: true }).click();
  await until(page, (now) => now.run !== run);
  await expect(setup.getByLabel('Slave acts as master', { exact: true })).toHaveValue('true');
});
