// ESLint rules for all JavaScript in the repository; run with `cargo xtask lint-js`.
// Patterns are relative to the repository root, where that command starts ESLint.
import { readFileSync } from 'node:fs';
import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';

/**
 * Files of release b4ab34f, which are not linted. Do not add to this list.
 * @type {string[]}
 */
const exempt = JSON.parse(readFileSync(new URL('eslint-exempt.json', import.meta.url), 'utf8'));

export default defineConfig([
  globalIgnores(['**/target/', 'dist/', 'test-results/', 'playwright-report/', ...exempt]),
  js.configs.recommended,
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: { eqeqeq: 'error', 'no-var': 'error', 'prefer-const': 'error' },
  },
  // Specs need browser globals too, for the callbacks that they evaluate in the page.
  { ignores: ['xtask/**'], languageOptions: { globals: globals.browser } },
  { ignores: ['src/**', 'www/**'], languageOptions: { globals: globals.nodeBuiltin } },
]);
