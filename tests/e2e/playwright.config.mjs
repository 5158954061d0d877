import { defineConfig } from '@playwright/test';
import { baseURL, launchOptions } from './browser.mjs';
import { isFull } from './sampling.mjs';

/**
 * Specs whose tests share a browser context, which keeps the compiled module and saves a quarter of
 * their time. Playwright resets storage and routes between tests, but not history, permissions or
 * the offline state, so a spec that uses those must not be listed. A full run shares nothing.
 */
const SHARED = [
  'access', 'diagram/commit-log', 'diagram/export', 'diagram/processed', 'editor', 'glossary', 'hurried',
  'lesson/caption-timing', 'lesson/message-paths', 'lesson/sizes', 'overlaps', 'panels', 'pictures', 'playing',
  'reaching', 'room', 'second-stack', 'teaching/handout', 'teaching/workbench-slides', 'timeline', 'violation', 'vocabulary',
  'workbench/completion', 'workbench/editor-input', 'workbench/lifecycle', 'workbench/long-work', 'workbench/lookup',
  'workbench/overview', 'workbench/step-views',
].map((name) => `**/e2e/${name}.spec.mjs`);

export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.mjs',
  outputDir: '../../test-results',
  // Nothing here measures time: a busy machine may take many seconds to start the page.
  expect: { timeout: 30_000 },
  reporter: 'list',
  // A failure is to be understood, not to be tried again.
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  fullyParallel: true,
  workers: 2,
  timeout: 180_000,
  projects: [
    { name: 'isolated', testIgnore: SHARED },
    { name: 'shared', testMatch: SHARED, use: { reuseContext: !isFull } },
  ],
  use: {
    baseURL,
    launchOptions,
    screenshot: 'only-on-failure',
  },
});
