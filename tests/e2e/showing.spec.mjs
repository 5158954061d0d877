// What a lesson speaks of can be seen: causes on the timeline, cuts and local leases, sends side by side,
// offsets behind what was deleted; and can be looked up in the log and in Fields.
import { expectChosenGroup, QUEUE, scene, textsOf } from './diagram.mjs';
import { overlaps } from './overlaps.mjs';
import { arrived, expect, openLesson, openText, test, until } from './page.mjs';

test.use({ viewport: { width: 1440, height: 900 }, chosenScreen: 'workbench' });

const POISON = '05-1-poison-message';

async function openBeat(page, id, beat) {
  await page.goto(`./#s=${id}&b=${beat}`);
  await until(page, (now) => now.scenario === id && !now.playing);
}

const boxes = (things) => things.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
const field = (page, name) => page.locator('.fields > div', { has: page.getByText(name, { exact: true }) }).locator('dd');

test('a blocked span says its cause, and a fault has its word beside the beat of its instant', async ({ page }) => {
  await openLesson(page, '04-1-kill-minus-nine', 30_000);
  await expect(page.locator('.tl-cause:visible')).toHaveText(Array(2).fill("waiting for c1's lock"));
  await expect(page.locator('.tl-mark', { hasText: 'c1' })).toHaveCount(1);
  await openLesson(page, '06-2-invisible-time', 15_500);
  await expect(page.locator('.tl-cause:visible')).toHaveText(['A1 invisible', 'A1 invisible']);
});

test('a consumer that is cut off shows how long it trusts its lock, unless that is being asked', async ({ page }) => {
  await openLesson(page, '04-3-cut-off-45-s', 41_000);
  await expect(textsOf(page, 'c0')).toContainText(['partitioned']);
  await expect(page.locator('#panel-body')).not.toContainText(/local lease/i);
  await page.goto('./#s=04-3-cut-off-45-s&t=46000&tab=inspect&select=q.4.0.0');
  await expect(field(page, 'Local lease expires in')).toHaveText(/^5\.0\ss$/);
  await expect(scene(page).locator('.wire.is-cut')).toHaveCount(1);
  await page.goto('./#s=04-3-cut-off-45-s&t=60000&tab=inspect&select=q.4.0.0');
  await expect(field(page, 'isLockExpired')).toHaveText('true');
});

test('the list behind the stage is given to readers without having the focus', async ({ page }) => {
  await openLesson(page, POISON, 4_900);
  const session = await page.context().newCDPSession(page);
  const names = async () => (await session.send('Accessibility.getFullAXTree')).nodes.map((node) => node.name?.value).join();
  await expect.poll(names).toContain('q1: lock held by c1');
});

test('sends that are under way at once can all be read', async ({ page }) => {
  await openLesson(page, '02-2-sends-in-flight', 3_019);
  const expectApart = async () => {
    const tokens = scene(page).locator('.tok .is-initialised');
    await expect(tokens).toHaveText(['A1', 'A2', 'A3']);
    const sends = await boxes(tokens);
    const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    expect(sends.filter((send) => sends.some((other) => other !== send && meet(send, other)))).toEqual([]);
  };
  await expectApart();
  await page.locator('.node-list').getByRole('button', { name: /^Producer p1/ }).press('Enter');
  await page.getByRole('button', { name: 'Look inside', exact: true }).click();
  await expect(page.locator('.inside-close')).toBeVisible();
  await arrived(page);
  await expectApart();
});

const LONG_STALL = `seed 1
model 5.3
topic orders FIFO 4 queues
series A message-group order-1003
group billing reads orders orderly, handles in 200ms
producer p1 selects by hash
consumer c1 in billing
at 3.5s p1 sends A1..A40, every 1s
at 25s c1 crashes
at 26s c2 joins billing
`;

test('a queue marks the records that do not fit, and its lag counts them', async ({ page }) => {
  const hidden = scene(page).locator('[data-of="q4.0.1"] > .sliver');
  await openText(page, LONG_STALL, 5_000);
  await expect(scene(page).locator('.tok[data-of="q4.0.1"]')).toHaveCount(2);
  await expect(hidden).toHaveCount(0);
  await openText(page, LONG_STALL, 40_000);
  await expect(hidden).toHaveCount(2);
  await expect(textsOf(page, 'q4.0.1')).toContainText(['16 waiting']);
});

test('a consumer offset far behind the minimum is given by its own number', async ({ page }) => {
  await openBeat(page, '08-5-old-messages-leave', 3);
  await expect(textsOf(page, 'q')).toContainText([/offset 3 · lag 6/, 'deleted', 'offset 5', 'offset 6']);
  // No marker suggests that it is at one of the records that remain.
  await expect(scene(page).locator('.marker, .flagpole')).toHaveCount(0);
});

test('an order that another consumer group broke rings nothing', async ({ page }) => {
  await openBeat(page, '05-4-three-ways-out', 4);
  for (const group of ['skip', 'accept']) {
    await page.keyboard.press('g');
    await expectChosenGroup(page, group);
  }
  await expect(page.locator('.tok').first()).toBeVisible();
  await expect(page.locator('.marks:not(:has(.is-broken))')).toHaveCount(1);
});

test('among many message groups the one with a name keeps its colour', async ({ page }) => {
  await openLesson(page, '09-1-hot-group', 9_000);
  await expect(page.locator('.tok .token', { hasText: 'big' }).first()).toHaveClass(/g0/);
  await expect(page.locator('.tok[data-of^=q] .token', { hasNotText: 'big' }).first()).toHaveClass(/gn/);
});

test('the log is narrowed to a message group by its name or its key', async ({ page }) => {
  await openLesson(page, POISON, 11_900);
  await page.keyboard.press('4');
  const lines = page.locator('.log-text');
  for (const typed of ['B', 'order-1003']) {
    await page.getByRole('searchbox', { name: 'Filter' }).fill(typed);
    await expect(lines.filter({ hasNotText: /\bB\d/ })).toHaveCount(0);
    await expect(lines.filter({ hasText: 'B2' }).first()).toBeVisible();
  }
});

const LONG_PARTITION = `seed 1
model 5.3
topic orders FIFO 2 queues
series A message-group order-1002
group billing reads orders orderly, handles in 1s
producer p1 selects by hash
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends A1..A60
at 21.5s cut c1 from broker
at 66.5s heal c1 and broker
`;

test('Fields has constants under their names, and the place of a message that is out of sight', async ({ page }) => {
  await openText(page, LONG_PARTITION, 46_000);
  await page.locator('.tl-name').first().click();
  await page.keyboard.press('3');
  await expect(field(page, 'lockMaxLiveTime')).toHaveText(/^60\s000 ms$/);
  await page.locator('.tl-bar', { hasText: 'A33' }).click();
  await page.keyboard.press('3');
  await expect(field(page, 'queueOffset')).toHaveText('32');
});

const MANY = `topic orders FIFO 64 queues
group billing reads orders orderly, handles in 400ms
group audit reads orders orderly
producer p1 selects by hash
consumer c1 in billing
at 1s p1 sends 3000 messages over 500 groups, 2000 a second
run until 20s`;

for (const width of [360, 900, 1440]) {
  test(`at ${width} px 64 queues have heat maps with their numbers in line, and a click shows the queue`, { tag: '@slow' }, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 });
    await openText(page, MANY, 6_000);
    await page.keyboard.press('5');
    const cells = page.locator('.lag-cell');
    await expect(cells).toHaveText(Array.from({ length: 64 }, (_, queue) => new RegExp(`^q${queue}\\d+ / \\d+$`)));
    for (const queue of [2, 50]) {
      await cells.nth(queue).click();
      await expect(page.locator(`${QUEUE}.is-selected`)).toHaveAttribute('data-subject', `q4.0.${queue}`);
      await expect(page.locator(`${QUEUE}.is-selected`)).toBeInViewport();
      expect(await overlaps(page)).toEqual([]);
    }
    const maps = await boxes(cells.locator('.heat-map'));
    const numbers = await boxes(cells.locator('.heat-map + span'));
    expect(maps).toHaveLength(64);
    const middle = (box) => box.top + box.height / 2;
    const beside = (map, line) => map.width > 0 && Math.abs(middle(line) - middle(map)) < 2 && line.left >= map.right;
    expect(maps.filter((map, queue) => !beside(map, numbers[queue]))).toEqual([]);
  });
}
