// The first visit: one sentence, a scene that plays, and three ways to go on.
import AxeBuilder from '@axe-core/playwright';

import { fromMenu } from '../header.mjs';
import { expect, state, test, until } from '../page.mjs';

test.use({ welcomed: false });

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

test('Learn opens the first lesson, Back returns, and a later visit opens the course page', async ({ page }) => {
  await page.goto('./');
  await banner(page).getByRole('button', { name: /^Learn/ }).click();
  await until(page, (now) => now.scenario === 'core-01-why-order-matters');
  await expect(banner(page)).toHaveCount(0);
  await page.goBack();
  await expect(banner(page)).toBeVisible();
  const later = await page.context().newPage();
  await later.goto('./');
  await expect(later.locator('.course h1')).toHaveText('Why order matters');
});

test('Playground opens the live playground, from which one click leads to Setup', async ({ page }) => {
  await page.goto('./');
  await banner(page).getByRole('button', { name: /^Playground/ }).click();
  await expect(page.getByTestId('sentence')).toHaveAttribute('data-kind', 'invitation');
  await fromMenu(page, 'Setup');
  await expect(page.getByTestId('setup')).toBeVisible();
  await expect(banner(page)).toHaveCount(0);
});

test('Teach opens the tracks', async ({ page }) => {
  await page.goto('./');
  await banner(page).getByRole('button', { name: /^Teach/ }).click();
  await expect(page.getByRole('dialog', { name: 'Tracks' })).toBeVisible();
});

test('the header opens the course page, and Back returns', async ({ page }) => {
  await page.goto('./');
  await page.getByRole('link', { name: 'Course', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Core course' })).toBeVisible();
  await page.goBack();
  await expect(banner(page)).toBeVisible();
});

test('a link opens directly on a first visit', async ({ page }) => {
  await page.goto('./#s=07-3-what-level-3-means&b=2');
  await until(page, (now) => now.scenario === '07-3-what-level-3-means' && !now.playing);
  expect((await state(page)).time).toBe(4000);
  await expect(banner(page)).toHaveCount(0);
});
