// The tests of the npm package, which `cargo xtask package --test` runs. They need no built page.
import { defineConfig } from '@playwright/test';
import { launchOptions } from '../browser.mjs';

export default defineConfig({
  testDir: '.',
  testMatch: '*.test.mjs',
  outputDir: '../../../test-results/package',
  expect: { timeout: 30_000 },
  reporter: 'list',
  forbidOnly: Boolean(process.env.CI),
  workers: 1,
  timeout: 120_000,
  use: { launchOptions },
});
