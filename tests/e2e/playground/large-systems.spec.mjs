// The diagram of systems that are too large for tiles.
import AxeBuilder from '@axe-core/playwright';

import { QUEUE, WORKBENCH, scene, token } from '../diagram.mjs';
import { openAt, settled } from '../focus-view.mjs';
import { share, showView } from '../header.mjs';
import { arrived, expect, openText, state, test, until } from '../page.mjs';
import { WINDOWS, diagramFaults } from '../sizes.mjs';

test.use({ viewport: WINDOWS.desktop.viewport });

const SCREENS = { ...WINDOWS, laptop: { ...WINDOWS.desktop, viewport: { width: 1366, height: 650 }, dense: { text: 14, token: [52, 44] } } };
const NOW_MS = 29_000;

const shop = (queues, rest = '') => `run until 10m
topic orders FIFO ${queues} queues
group billing reads orders orderly, handles in 2s
producer p1 to orders, selects by hash
consumer c1 in billing
consumer c2 in billing
consumer c3 in billing
at 24s p1 sends A1..A4 B1..B4 C1..C4 D1 E1 F1
${rest}
`;

const CLUSTER = shop(4, `add broker broker-b
add slave s1 of broker
topic refunds 1 queue
group audit reads orders fifo, handles in 3s
producer p2 to orders
consumer u1 in audit grpc push
consumer u2 in audit grpc push
at 25s u1 crashes`);

const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' });
const drawn = (page, text) => page.locator('.scene').getByText(text, { exact: true });
const overflow = (page) => page.locator('.diagram-scroll').evaluate((area) => area.scrollHeight - area.clientHeight);

async function open(page, source) {
  await page.goto('about:blank');
  await page.goto(`./#x=${encodeURIComponent(source)}&t=${NOW_MS}&view=playground`);
  await until(page, (now) => now.time === NOW_MS);
  await expect(page.getByTestId('sentence')).not.toBeEmpty();
  await settled(page);
}

test('a laptop draws an added queue and consumer, and the broker can crash', { tag: '@journey' }, async ({ page }) => {
  await page.setViewportSize(SCREENS.laptop.viewport);
  await page.goto('./#playground');
  await expect(page.locator('.playground .diagram')).toHaveAttribute('data-detail', 'tiles');

  await button(page, 'One queue more').click();
  await page.getByRole('group', { name: 'Consumers' }).getByRole('button').last().click();
  await expect(drawn(page, 'q2')).toBeInViewport();
  await expect(button(page, 'Crash c3')).toBeInViewport();
  expect(await overflow(page)).toBe(0);

  await button(page, 'Crash broker').click();
  // The broker, and its three queues.
  await expect(drawn(page, 'down')).toHaveCount(4);
  await button(page, 'Restart broker').click();
  await expect(page.locator('.wire.is-cut')).toHaveCount(0);
});

test('tabs choose the consumer group and the topic that the controls act on', { tag: '@slow' }, async ({ page }) => {
  await open(page, CLUSTER);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

  await button(page, 'audit 1 fault').click();
  await expect(button(page, 'Restart u1')).toBeVisible();
  await expect(drawn(page, 'c1')).toHaveCount(0);

  await button(page, 'refunds').click();
  await expect(page.getByRole('group', { name: 'Queues' })).toHaveText('1');
  await button(page, 'One queue more').click();
  await expect(drawn(page, 'q1')).toHaveCount(2);
  await expect(drawn(page, 'q2')).toHaveCount(0);
});

test('the keyboard opens the card of every node', async ({ page }) => {
  await open(page, CLUSTER);
  // The entries with an arrow are routes.
  const nodes = page.getByRole('list', { name: 'Nodes of the diagram' }).getByRole('button').filter({ hasNotText: '→' });
  const names = ['p1', 'p2', 'proxy', 'broker', 'broker-b', 's1', 'c1', 'c2', 'c3'];
  await expect(nodes).toContainText(names);

  const card = page.locator('.diagram .details');
  for (const [index, name] of names.entries()) {
    await nodes.nth(index).press('Enter');
    await expect(card.getByRole('heading')).toContainText(name);
    await expect(card.getByRole('button', { name: 'Close' })).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(card).toHaveCount(0);
  }
});

test('a fault that is out of view has a badge that leads to it', async ({ page }) => {
  await open(page, shop(64, 'at 25s c3 crashes\nat 28s p1 sends A5'));
  await button(page, 'More below 1 fault').click();
  await expect(drawn(page, 'crashed')).toBeInViewport();
});

test('a count opens the rows that it stands for', async ({ page }) => {
  await open(page, shop(4, 'at 26s p1 sends G1 H1 I1 J1 K1 L1 M1 N1'));
  const count = button(page, /more message groups$/);
  await count.click();
  await arrived(page);
  for (const series of 'ABCDEFGHIJKLMN') await expect(drawn(page, series)).toBeAttached();

  await button(page, 'Show fewer').click();
  await expect(count).toBeVisible();
});

for (const screen of ['desktop', 'laptop', 'phone']) {
  for (const locale of ['en-US', 'zh-CN']) {
    test.describe(`${screen} ${locale}`, () => {
      test.use({ viewport: SCREENS[screen].viewport, locale });

      test('four queues fit, and nothing overlaps in larger systems', { tag: '@slow' }, async ({ page }) => {
        const faults = () => page.evaluate(diagramFaults, { ...SCREENS[screen], area: '.stage-canvas' });
        await open(page, shop(4, 'at 25s c2 crashes'));
        expect(await overflow(page)).toBe(0);
        expect(await faults()).toEqual([]);

        for (const source of [CLUSTER, shop(16, 'at 1s A2 fails always\nat 27s cut c2 from broker')]) {
          await open(page, source);
          expect(await faults()).toEqual([]);
        }
      });
    });
  }
}

test('a click selects its message although the diagram changes while the button is down', async ({ page }) => {
  await open(page, shop(4));
  const token = page.locator('.scene .tok', { hasText: 'B1' }).last();
  await token.hover();
  await page.mouse.down();

  await button(page, 'Crash c3').evaluate((crash) => crash.click());
  await expect(button(page, 'Restart c3')).toBeVisible();
  await page.mouse.up();
  await expect(page.locator('.selection-text > b')).toContainText('B1');
});

/** Returns the queues, the messages with their states, and the selection that the diagram draws. */
async function contents(page) {
  const subjects = (items) => items.evaluateAll((all) => [...new Set(all.map((item) => item.dataset.subject))].sort());
  const messages = await scene(page).locator('.tok').evaluateAll((all) => all.map((item) => {
    const label = item.querySelector('.token-label').textContent;
    const look = item.querySelector('.token').classList.value.replace(/ is-(large|medium|small)/, '');
    return `${label} in ${item.dataset.of ?? 'no node'}: ${look}`;
  }));

  return {
    queues: await subjects(page.locator(QUEUE)),
    messages: messages.sort(),
    selection: await subjects(scene(page).locator('.is-selected')),
    openNode: await scene(page).getByText(/^Inside /).allTextContents(),
  };
}

// Every message of these fits the narrower diagram of the workbench.
const SMALL_SHOP = shop(4).replace('A1..A4 B1..B4 C1..C4 D1 E1 F1', 'A1..A3 B1 C1');
const ORIGINS = [
  { name: 'a lesson', start: (page) => openAt(page, 'core-01-why-order-matters', 'b=4'), openNode: [] },
  { name: 'a lesson with an open node', start: (page) => openAt(page, '07-3-what-level-3-means', 'b=1&inside=broker'), openNode: ['Inside broker'] },
  { name: 'the playground', start: (page) => open(page, SMALL_SHOP), openNode: [] },
];

for (const { name, start, openNode } of ORIGINS) {
  test(`opening the workbench from ${name} keeps the picture, the instant and the selection`, async ({ page }) => {
    await start(page);
    await expect(scene(page).getByText(/^Inside /)).toHaveText(openNode);
    await expect(page.locator(WORKBENCH)).toHaveCount(0);
    await token(page, 'A2').click();
    await expect(token(page, 'A2')).toContainClass('is-selected');

    const instant = await state(page);
    const before = await contents(page);
    expect(before.queues.length).toBeGreaterThan(0);
    expect(before.messages.length).toBeGreaterThan(2);

    await showView(page, 'Workbench');
    await expect(page.locator(WORKBENCH)).toBeVisible();
    await expect.poll(() => contents(page)).toEqual(before);
    expect(await state(page)).toEqual(instant);
    await page.getByRole('tab', { name: 'Why' }).click();
    await expect(page.locator('.why h2')).toContainText('A2');
  });
}

test('a link that is shared from the workbench opens the node there, also after a reload', { tag: '@slow' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openText(page, SMALL_SHOP, NOW_MS);
  await page.locator(`${WORKBENCH} .node-list`).getByRole('button', { name: /^Consumer c1/ }).press('Enter');
  await button(page, 'Look inside').click();
  await expect(page.locator(WORKBENCH)).toContainText('Inside c1');
  const { time, hash } = await state(page);

  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await share(page);
  await expect.poll(copied).toContain('&inside=c1');

  const link = await copied();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.locator(WORKBENCH)).toContainText('Inside c1');

  // The page rewrites its address shortly after it has opened a link.
  await expect.poll(() => page.url()).not.toBe(link);
  await page.reload();
  await expect(page.locator(WORKBENCH)).toContainText('Inside c1');
  await expect.poll(() => state(page)).toMatchObject({ time, hash });
});

test('a new playground keeps its locks and its selected broker in the workbench', async ({ page }) => {
  await page.goto('./#playground');
  await expect(page.locator('.playground-send').first()).toBeVisible();
  await page.locator('.node-list').getByRole('button', { name: /^broker/ }).press('Enter');
  await showView(page, 'Workbench');

  await expect(page.locator('.stage-body .details h2')).toHaveText('broker');
  await expect(page.locator('.stage-body [data-subject^="k"] > .dial')).toHaveCount(2);
});
