import { defineConfig } from '@playwright/test';
import { baseURL, launchOptions } from './browser.mjs';
import { isFull } from './sampling.mjs';

/**
 * Specs whose tests share a browser context, which keeps the compiled module and saves a quarter of
 * their time. Playwright resets storage and routes between tests, but not history, permissions or
 * the offline state, so a spec that uses those must not be listed. A full run shares nothing.
 */
const SHARED = [
  'access', 'compat/course', 'compat/playground', 'compat/screens', 'compat/teaching', 'compat/workbench', 'compat/workshop',
  'diagram/commit-log', 'diagram/export', 'diagram/keys', 'diagram/processed', 'diagram/replication', 'editor', 'glossary',
  'hurried', 'lesson/caption-timing', 'lesson/diagram-parts', 'lesson/exercise', 'lesson/invitations', 'lesson/message-paths', 'lesson/motion',
  'lesson/questions', 'lesson/sizes', 'overlaps', 'panels', 'pictures', 'playground/challenges', 'playground/code',
  'playground/controls', 'playground/fixes', 'playground/sizes', 'playing', 'reaching', 'results/fault-search', 'room',
  'lesson/luck', 'lesson/navigation', 'teaching/clicker', 'workbench/lesson-questions', 'second-stack', 'setup/apply', 'setup/engineer-tasks', 'showing', 'site/header', 'teaching/handout', 'teaching/slide-picker',
  'teaching/workbench-slides', 'timeline', 'violation', 'vocabulary', 'window-sizes', 'workbench/completion', 'workbench/editor-input',
  'workbench/lifecycle', 'workbench/long-work', 'workbench/lookup', 'workbench/one-player',
  'workbench/selection-fields', 'workbench/step-views', 'workbench/stop-at',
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
  // Tests wait for the page's motion for a quarter of their time, so three keep two cores busy.
  workers: 3,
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
