// A newcomer's first five minutes, checked in motion. `cargo xtask filmstrip --tour` shows the same tour.
import { overlaps } from '../overlaps.mjs';
import { expect, test } from '../page.mjs';
import { ClaimChecker } from './claims.mjs';
import { cutOffTexts } from './cut-off.mjs';
import { playTour } from './steps.mjs';

test.use({ welcomed: false, actionTimeout: 30_000 });

const CASES = {
  'on a laptop': { viewport: { width: 1366, height: 650 }, locale: 'en-US' },
  'on a phone in Chinese': { viewport: { width: 390, height: 844 }, locale: 'zh-CN' },
};

/** The tour must meet these, so that a reworded sentence cannot escape its check. */
const EXPECTED_CLAIMS = ['processing', 'processed', 'delayed', 'released', 'takeover', 'counter'];

for (const [name, options] of Object.entries(CASES)) {
  test.describe(name, () => {
    test.use(options);

    test('the tour has no covered or cut-off text, and no words ahead of the picture', async ({ page }) => {
      test.slow();
      const faults = new Map();
      const claims = new ClaimChecker();
      const scenes = { brokenMs: Infinity, endMs: 0 };

      async function check({ step, elapsedMs }) {
        if (step === 'Five scenes') {
          scenes.endMs = elapsedMs;
          if (await page.locator('.token.is-early').count()) scenes.brokenMs = Math.min(scenes.brokenMs, elapsedMs);
        }

        const found = await Promise.all([overlaps(page, { inMotion: true }), cutOffTexts(page), claims.check(page, step)]);
        for (const fault of found.flat()) {
          const key = `${step}: ${fault}`;
          faults.set(key, [...(faults.get(key) ?? []), elapsedMs / 1_000]);
        }
      }

      try {
        await playTour(page, check);
      } finally {
        const list = [...faults].map(([fault, times]) => `${fault} (${times[0]} to ${times.at(-1)} s)`);
        expect.soft(list).toEqual([]);
      }
      expect(scenes.brokenMs).toBeLessThan(5_000);
      expect(scenes.endMs).toBeLessThan(60_000);
      expect([...claims.confirmedKinds]).toEqual(expect.arrayContaining(EXPECTED_CLAIMS));
    });
  });
}
