// Runs the case of a benchmark script that its argument names. `xtask/src/bench/cases.rs` lists them.
import { chromium } from '@playwright/test';
import { launchOptions } from './browser.mjs';
import { isFull } from './sampling.mjs';

/** Returns how often to repeat a measurement that a full run takes `count` times. */
export const rounds = (count) => (isFull ? count : 1);

/** Fails a full run. The limits are those of a median of several rounds, so one round only marks its line. */
export function exceedLimit() {
  if (isFull) process.exitCode = 1;
}

/** Calls the named case with a browser. An error fails the benchmark. */
export async function runCase(cases) {
  const name = process.argv[2];
  const browser = await chromium.launch(launchOptions);
  try {
    await cases[name](browser);
  } catch (error) {
    console.error(`The case ${name} could not be measured: ${error.message}`);
    process.exitCode = 1;
  } finally {
    await browser.close();
  }
}
