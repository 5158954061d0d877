// The first visit: one sentence, a scene that plays, and three ways to go on.
import AxeBuilder from '@axe-core/playwright';

import { expect, state, test, until } from './page.mjs';

test.use({ pacing: null, welcomed: false, chosenScreen: null });

const banner = (page) => page.getByRole('region', { name: 'Welcome' });

test('a first visit explains Lockstep over a playing scene, without a dialog', async ({ page }) => {
  await page.goto('./');
  await expect(banner(page).getByRole('heading')).toContainText('Apache RocketMQ');
  await expect(banner(page).getByRole('button')).toHaveText([/^Learn/, /^Playground/, /^Teach/]);
  await expect(page.locator('.traveller').first()).toBeAttached();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.getByRole('button', { name: 'Pause' }).click();
  await until(page, (now) => !now.playing);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await page.reload();
  await expect(banner(page)).toBeVisible();
});

test('Learn opens the first lesson, Back returns, and a later visit skips the welcome', async ({ page }) => {
  await page.goto('./');
  await banner(page).getByRole('button', { name: /^Learn/ }).click();
  await until(page, (now) => now.scenario === '01-1-orders-on-four-queues');
  await expect(banner(page)).toHaveCount(0);
  await page.goBack();
  await expect(banner(page)).toBeVisible();
  const later = await page.context().newPage();
  await later.goto('./');
  await until(later, (now) => now.scenario === '05-1-poison-message');
});

test('Playground opens the Setup form', async ({ page }) => {
  await page.goto('./');
  await banner(page).getByRole('button', { name: /^Playground/ }).click();
  await expect(page.getByTestId('setup')).toBeVisible();
  await expect(banner(page)).toHaveCount(0);
});

test('Teach presents the first lesson', async ({ page }) => {
  await page.goto('./');
  await banner(page).getByRole('button', { name: /^Teach/ }).click();
  await until(page, (now) => now.scenario === '01-1-orders-on-four-queues');
  await expect(page.locator('.focus-view')).toHaveClass(/is-slide/);
});

test('a link opens directly on a first visit', async ({ page }) => {
  await page.goto('./#s=07-3-what-level-3-means&b=2');
  await until(page, (now) => now.scenario === '07-3-what-level-3-means' && !now.playing);
  expect((await state(page)).time).toBe(4000);
  await expect(banner(page)).toHaveCount(0);
});
