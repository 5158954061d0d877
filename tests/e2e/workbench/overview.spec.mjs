// The overview of topics and consumer groups, thread pools, the legend, and small screens.
import { PRODUCER, scene, textsOf } from '../diagram.mjs';
import { showView } from '../header.mjs';
import { overlaps } from '../overlaps.mjs';
import { expect, openLesson, openText, test } from '../page.mjs';
import { sample } from '../sampling.mjs';

test.use({ reducedMotion: 'reduce', chosenScreen: 'workbench' });

async function openOverview(page) {
  await page.getByRole('tab', { name: 'Charts' }).click();
  await page.getByRole('button', { name: 'Message order' }).click();
}

for (const [width, height] of sample([[1440, 900], [1280, 720], [390, 844]], ([width]) => width !== 1440)) {
  test(`the four combinations are visible at once at ${width} x ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openLesson(page, '03-4-four-combinations', 3_700);
    await openOverview(page);
    const cards = page.locator('.overview-card');
    await expect(cards.locator('.overview-verdict')).toHaveText(['', 'violated', 'violated', 'violated']);
    for (const card of await cards.all()) {
      await expect(card).toBeInViewport({ ratio: 1 });
      await expect(card.locator('.overview-token')).toHaveCount(2);
    }
    await expect(cards.nth(1).locator('.overview-token.is-violated')).toHaveText('A1');
    await cards.nth(3).click();
    await expect(cards.nth(3)).toHaveAttribute('aria-pressed', 'true');
    await expect(page.getByRole('status').filter({ hasText: 'status for' })).toHaveText('status for free');
  });
}

test('global and partitioned order are compared side by side', async ({ page }) => {
  await openLesson(page, '09-4-global-order', 3_550);
  await openOverview(page);
  await expect(page.locator('.overview-topic')).toHaveText(['global · 1 queue · by key', 'parted · 2 queues · by key']);
  await expect(page.locator('.overview-counts')).toHaveText(['0 processed · lag 4', '1 processed · lag 3']);
});

test('acknowledged work runs in the thread pool until the consumer crashes', async ({ page }) => {
  await openLesson(page, '03-5-answers-early', 3_150);
  await expect(scene(page).locator('.tok[data-of=c0] .is-in-flight')).toHaveText(['A1', 'A2']);
  await expect(textsOf(page, 'c0')).toContainText(['Thread pool', 's left', 'Thread pool', 's left']);
  expect(await overlaps(page)).toEqual([]);
  await openLesson(page, '03-5-answers-early', 5_000);
  await expect(textsOf(page, 'c0').filter({ hasText: 'aborted' })).toHaveText(['aborted at 33%', 'aborted at 30%']);
});

test('the legend lists the states of the whole run and no others', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  const states = page.locator('.legend li').filter({ has: page.locator('.token') });
  await openLesson(page, '09-4-global-order', 1_000);
  await expect(states).toHaveText([/initialized/, /ready/, /being processed/, /in flight/, /acknowledged/]);
  await openLesson(page, '05-1-poison-message', 1_000);
  await expect(states).toHaveText([/initialized/, /ready/, /being processed/, /in flight/, /retry/, /blocked/, /acknowledged/]);
  await openOverview(page);
  await expect(page.locator('.panel')).toHaveAttribute('data-tab', 'order');
  await expect(page.locator('.overview-card')).toHaveCount(0);
});

test('Results counts lost messages even if their retention was not guaranteed', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openLesson(page, '08-5-old-messages-leave', 71_500);
  await showView(page, 'Results');
  await page.getByTestId('guarantees').locator('summary').click();
  await expect(page.locator('[data-guarantee=NothingLost]')).toContainText(/violated 3 times.*not guaranteed/);
});

test('small screens show producers, routing, the refused consumer and the lease', async ({ page }) => {
  await page.setViewportSize({ width: 768, height: 1024 });
  await openLesson(page, '05-1-poison-message', 4_800);
  await expect(textsOf(page, 'p').filter({ hasText: /^p\d/ })).toHaveText(['p1', 'p2']);
  await expect(page.locator(PRODUCER).last()).toBeInViewport();
  await expect(page.locator('.node-list li').filter({ hasText: 'hash % 4' })).toHaveCount(4);
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, '04-1-kill-minus-nine', 61_000);
  await expect(textsOf(page, 'k4.0.1')).toContainText(['20 s left', 'held by c1']);
  await expect(textsOf(page, 'c1')).toContainText(['c2', 'refused']);
});

test('the name of a terminated lock owner does not cover a lease on compact lanes', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  const source = `topic orders FIFO 8 queues
group billing reads orders orderly
consumer c1 in billing
consumer c2 in billing
consumer c3 in billing
at 25s c2 crashes
run until 40s
`;
  await openText(page, source, 26_000);
  await expect(textsOf(page, 'c1')).toContainText(['c2', 'crashed']);
  await expect(scene(page).locator('[data-of$="4.0.3"]')).toContainText(['c2']);
  expect(await overlaps(page)).toEqual([]);

  // Only queues that are used have a lease beside them.
  await openText(page, `${source}producer p1 selects by hash\nat 3s p1 sends A1 B1 C1 D1 E1 F1 G1 H1\n`, 27_000);
  await expect(textsOf(page, 'k4.0.3')).toHaveText(['c2', /^\d+\ss/]);
  expect(await overlaps(page)).toEqual([]);
});
