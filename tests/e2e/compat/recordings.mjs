// Access to the frozen recordings of the released pages. When a test that uses them fails, change the
// page, not the recording. Those of commit b4ab34f are in this folder, and later ones in subfolders.
import { readFileSync } from 'node:fs';
import { expect, state } from '../page.mjs';

export const recordedText = (name) => readFileSync(new URL(name, import.meta.url), 'utf8');
export const recorded = (name) => JSON.parse(recordedText(`${name}.json`));

export const expectRun = (page, run) => expect.poll(() => state(page)).toMatchObject({ ...run, playing: false });

/** Reloads a recorded browser tab: its address, history state, and local and session storage. */
export async function restoreTab(page, local, tab) {
  const blank = { contentType: 'text/html', body: '<link rel="icon" href="data:,">' };
  await page.route('**/blank', (route) => route.fulfill(blank));
  await page.goto('./blank');
  await page.evaluate(
    ({ local, session, historyState, fragment }) => {
      Object.assign(window.localStorage, local);
      Object.assign(window.sessionStorage, session);
      window.history.replaceState(historyState, '', `./${fragment}`);
    },
    { ...tab, local },
  );
  await page.reload();
  await expectRun(page, tab.run);
}
