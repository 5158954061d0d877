// The workbench's shortcuts, tabs in links and stored bookmarks of commit 8110b70b keep working.
// The selectors are in compat/workbench.mjs.
import { expectRun, recorded, recordedText, restoreTab } from './recordings.mjs';
import { bookmarkTimes, part, selection, shownGroup, timelineSpan } from './workbench.mjs';
import { expect, test } from '../page.mjs';

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

const source = recordedText('8110b70b/workbench.scn');
const { start, links, shortcuts, bookmarkedTabs } = recorded('8110b70b/workbench');

async function open(page, parameters) {
  await page.goto(`./#x=${encodeURIComponent(source)}&t=${start.time}&${parameters}`);
  await expectRun(page, start);
  await expect(part(page, 'workbench')).toBeVisible();
}

async function expectOutcome(page, { run, shows, hides, selected, group, bookmarks }) {
  if (run) await expectRun(page, run);
  if (shows) await expect(part(page, shows)).toBeVisible();
  if (hides) await expect(part(page, hides)).toBeHidden();
  if (selected) await expect(selection(page)).toContainText(selected);
  if (group) await expect.poll(() => shownGroup(page)).toBe(group);
  if (bookmarks) await expect.poll(() => bookmarkTimes(page)).toEqual(bookmarks);
}

test('a link opens its tab', async ({ page }) => {
  for (const { parameters, ...outcome } of links) {
    await test.step(parameters, async () => {
      await open(page, parameters);
      await expectOutcome(page, outcome);
    });
  }
});

for (const { name, parameters, presses } of shortcuts) {
  test(`the shortcuts for ${name} have the same effects`, async ({ page }) => {
    await open(page, parameters);

    for (const { key, ...outcome } of presses) {
      await test.step(key, async () => {
        await page.keyboard.press(key);
        await expectOutcome(page, outcome);
      });
    }
  });
}

test('Z zooms to the selection, Escape zooms back, and Space plays and pauses', async ({ page }) => {
  await open(page, 'view=workbench&select=m.1');
  const span = await timelineSpan(page).textContent();

  await page.keyboard.press('z');
  await expect(timelineSpan(page)).not.toHaveText(span);
  await page.keyboard.press('Escape');
  await expect(timelineSpan(page)).toHaveText(span);

  // Without frames, the run cannot reach a stop by itself.
  await page.evaluate(() => (window.requestAnimationFrame = () => 0));
  for (const playing of ['true', 'false']) {
    await page.keyboard.press('Space');
    await expect(page.locator('body')).toHaveAttribute('data-playing', playing);
  }
});

test('Ctrl Enter runs an edit, Ctrl Z undoes it, and Ctrl Shift Z redoes it', async ({ page }) => {
  await open(page, 'tab=scenario');
  const editor = part(page, 'scenario');
  const edited = source.replace('sends A1 A2', 'sends A1 A2 A3');
  const runningSource = () => new URLSearchParams(new URL(page.url()).hash.slice(1)).get('x');

  await editor.fill(edited);
  await editor.press('Control+Enter');
  await expect.poll(runningSource).toBe(edited);

  await editor.blur();
  await page.keyboard.press('Control+z');
  await expect.poll(runningSource).toBe(source);
  await page.keyboard.press('Control+Shift+z');
  await expect.poll(runningSource).toBe(edited);
});

for (const { name, bookmarks, ...tab } of bookmarkedTabs) {
  test(`the stored bookmarks of ${name} are on the timeline, and a key leads to each`, async ({ page }) => {
    await restoreTab(page, tab.local, tab);
    await expectOutcome(page, { bookmarks });

    for (const time of bookmarks) {
      await page.keyboard.press('.');
      await expectRun(page, { time });
    }
  });
}
