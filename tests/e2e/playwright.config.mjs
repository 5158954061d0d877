import { defineConfig } from '@playwright/test';
import { baseURL, launchOptions } from './browser.mjs';

export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.mjs',
  outputDir: '../../test-results',
  // Nothing here measures time: a busy machine may take many seconds to start the page.
  expect: { timeout: 15_000 },
  reporter: 'list',
  // A failure is to be understood, not to be tried again.
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  fullyParallel: true,
  workers: 2,
  timeout: 60_000,
  use: {
    baseURL,
    launchOptions,
    screenshot: 'only-on-failure',
  },
});
