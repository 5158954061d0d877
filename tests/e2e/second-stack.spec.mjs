// The second consumption stack on the stage: gRPC consumers, order blocks, invisible times, resets,
// minimum offsets, several consumer groups and brokers.
import AxeBuilder from '@axe-core/playwright';
import { AT_EDGE, CONSUMER, LOCK, QUEUE, chosenGroup, groupTabs, scene, textsOf, token } from './diagram.mjs';
import { overlaps } from './overlaps.mjs';
import { expect, openText as openAt, state, test, until } from './page.mjs';
import { sample } from './sampling.mjs';
import { BROKERS, ORDERED, SIMPLE } from './second-stack.mjs';
import { openFields } from './workbench.mjs';

test.use({ viewport: { width: 1440, height: 900 } });

const Q0 = 'q4.0.0';
const Q0_BLOCK = 'k4.0.0';
const [C1, C2] = ['c0', 'c1'];

test('a push consumer shows its failures and its back-off, and the queue its block and the invisible time', async ({ page }) => {
  await openAt(page, ORDERED, 8_000);
  await expect(textsOf(page, 'c').filter({ hasText: 'retry in' })).toHaveCount(1);
  await expect(textsOf(page, C2)).toContainText(['c2', 'retry in 1.6 s']);
  await expect(token(page, 'A2', C2).locator('.is-retry .badge-text')).toHaveText('×1');
  await expect(page.locator(`${CONSUMER} > .zone`)).toHaveCount(2);
  await expect(page.locator('.node-list')).toContainText('Consumer c1: PushConsumer');
  // The block stands in place of the lock: the message that is waited for, and for how long at most.
  await expect(textsOf(page, Q0_BLOCK)).toHaveText([/^A2\b/, /^56\ss/]);
  await expect(page.locator(LOCK).first().locator('.dial-left')).toHaveAttribute('stroke-dasharray', /^[89]\d\.\d 200$/);
  await expect(scene(page).getByText(/^(Lock|Invisible( time)?)$/)).toHaveText([/^Invisible/]);
  await expect(textsOf(page, Q0)).toContainText(['stalled']);
  await expect(scene(page).getByText('proxy', { exact: true })).toBeVisible();
  await expect(page.locator('.marks:not(:has(.is-broken))')).toHaveCount(1);
});

test('a message with a consumer, and one that is held back, say why they wait', async ({ page }) => {
  await openAt(page, ORDERED, 8_000);
  await token(page, 'A2').click();
  await expect(page.getByTestId('why')).toContainText(/c2.*00:09\.600/);
  await openAt(page, SIMPLE, 8_000);
  await token(page, 'D2').click();
  await expect(page.getByTestId('why')).toContainText(/D1|00:43\.000/);
});

test('the other group is there, and a choice colours the lanes by it', async ({ page }) => {
  await openAt(page, ORDERED, 5_600);
  const otherGroup = groupTabs(page).getByRole('button', { pressed: false });
  const reset = scene(page).locator('.marker.is-alert');
  await expect(otherGroup).toHaveText(/^audit/);
  await expect(reset).toHaveCount(0);
  await otherGroup.click();
  await expect(otherGroup).toHaveText('billing!');
  await expect(scene(page).getByText('Lock', { exact: true })).toBeVisible();
  await expect(page.locator(LOCK).first()).toBeVisible();
  // Its reset waits for the next pull of the queue.
  await expect(reset).toHaveCount(1);
  await expect(textsOf(page, Q0)).toContainText(['reset to 2']);
  await page.locator('.timeline-region').click({ position: { x: 4, y: 4 } });
  await page.keyboard.press('g');
  await expect(chosenGroup(page)).toHaveText('billing');
  await otherGroup.click();
  await expect(chosenGroup(page)).toHaveText('audit');
});

test('a SimpleConsumer holds what it has not acknowledged; what a crashed one had is invisible in its slot', async ({ page }) => {
  // Each queue has room for three messages.
  await page.setViewportSize({ width: 1920, height: 900 });
  await openAt(page, SIMPLE, 8_000);
  await expect(textsOf(page, C1)).toContainText(['c1', '4 messages', 'expires in 14 s']);
  await expect(textsOf(page, C2)).toHaveText(['c2', 'crashed']);
  await expect(scene(page).locator('.tok[data-of^=c]')).toHaveAttribute('data-of', C1);
  const hidden = page.locator('.tok .is-invisible');
  expect(await hidden.count()).toBeGreaterThanOrEqual(4);
  await expect(textsOf(page, 'k').filter({ hasText: /^[A-D]\d/ })).toHaveText(['A2', 'D1', 'C1']);
  await expect(scene(page).getByText('Invisible', { exact: true })).toBeVisible();
  // Later the handles are worth nothing any more: A2 is received again, as attempt 2.
  await openAt(page, SIMPLE, 25_000);
  await expect(textsOf(page, C1)).toContainText(['Attempt 2']);
});

test('brokers stand apart, deleted records leave a gap, a half message is aside', async ({ page }) => {
  await openAt(page, BROKERS, 70_000);
  await expect(scene(page).locator('[data-machine^=b] > .zone')).toHaveClass(['zone is-down', 'zone']);
  await expect(scene(page).getByText(/^(broker|b2|down)$/)).toHaveText(['b2', 'down', 'broker']);
  expect(await scene(page).locator('.deleted').count()).toBeGreaterThan(1);
  // The gap ends at the minimum offset.
  const gap = await scene(page).locator('[data-subject="q4.0.1"] > .deleted').boundingBox();
  const oldest = await token(page, 'C3', 'q').boundingBox();
  expect(gap.x + gap.width).toBeLessThanOrEqual(oldest.x);
  await expect(token(page, 'C2', 'q')).toHaveCount(0);
  await expect(scene(page)).toContainText('Half messages');
  await expect(token(page, 'E1')).not.toHaveAttribute('data-of');
  expect(await overlaps(page)).toEqual([]);
});

test('the list behind the stage says the same', async ({ page }) => {
  await openAt(page, ORDERED, 8_000);
  const twin = page.getByRole('region', { name: 'Diagram in list form' });
  await expect(twin).toContainText('blocked until A2 is acknowledged');
  await expect(twin).toContainText('A2, attempt 2, waiting for retry, invisible until');
  await expect(twin).toContainText('audit, orderly');
});

test('Fields shows the broker\'s record, the receipt handle and the receives, and marks what a step changed', { tag: '@slow' }, async ({ page }) => {
  await openAt(page, ORDERED, 5_600);
  await page.locator(QUEUE).first().click(AT_EDGE);
  const fields = await openFields(page);
  for (const name of ['popTime', 'invisibleTime', 'offsetList', 'attemptId', 'commitOffsetBit', 'lockFreeTimestamp']) {
    await expect(fields.locator('dt', { hasText: new RegExp(`^${name}$`) })).toHaveCount(1);
  }
  await expect(fields.locator('.is-changed')).toHaveCount(0);
  for (let i = 0; i < 40 && (await fields.locator('.is-changed').count()) === 0; i += 1) {
    const before = await state(page);
    await page.getByRole('button', { name: 'Next event' }).click();
    await until(page, (now) => now.event === before.event + 1);
  }
  expect(await fields.locator('.is-changed').count()).toBeGreaterThan(0);
  await page.locator(CONSUMER).first().click(AT_EDGE);
  await expect(fields).toContainText(/PUSH_CONSUMER.*receiving\s*true/);
});

for (const [locale, sizes] of [
  ['en-US', [[1440, 900], [1200, 800], [1000, 800], [760, 900], [390, 844]]],
  ['zh-CN', [[1440, 900], [760, 900], [390, 844]]],
]) {
  for (const [width, height] of sample(sizes, ([width]) => width === (locale === 'en-US' ? 390 : 1440))) {
    test.describe(`${width} x ${height} ${locale}`, () => {
      test.use({ viewport: { width, height }, locale });

      test('no text lies over another or leaves its frame', async ({ page }) => {
        for (const [name, text, ms] of [['ordered', ORDERED, 3_500], ['ordered', ORDERED, 8_000], ['simple', SIMPLE, 3_500], ['simple', SIMPLE, 8_000]]) {
          await openAt(page, text, ms);
          await expect.poll(() => overlaps(page), { message: `${name} at ${ms}` }).toEqual([]);
        }
      });
    });
  }
}

for (const colorScheme of sample(['light', 'dark'], (scheme) => scheme === 'dark')) {
  test.describe(colorScheme, () => {
    test.use({ colorScheme });

    test('axe finds nothing serious', { tag: '@slow' }, async ({ page }) => {
      for (const [text, ms] of [[ORDERED, 5_600], [SIMPLE, 8_000]]) {
        await openAt(page, text, ms);
        const { violations } = await new AxeBuilder({ page }).analyze();
        const serious = violations.filter((v) => ['serious', 'critical'].includes(v.impact));
        expect(serious.map((v) => `${v.id}: ${v.nodes.map((n) => n.target).join(' ')}`)).toEqual([]);
      }
    });
  });
}
