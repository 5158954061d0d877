// The Processed column: its content and its place on the stage.
import AxeBuilder from '@axe-core/playwright';

import { scene } from '../diagram.mjs';
import { overlaps } from '../overlaps.mjs';
import { expect, frames, openText, test, until } from '../page.mjs';
import { sample } from '../sampling.mjs';

test.use({ reducedMotion: 'reduce' });

const ORDER = `topic orders FIFO 1 queue
group billing reads orders concurrent, handles in 100ms
producer p1
consumer c1 in billing
at 1s A2 takes 2s
at 3s p1 sends A1 A2 A3
label A: Order <1002>
zh 订单 1002
event A1: created
zh 已创建
event A2: paid
zh 已支付
event A3: shipped
zh 已发货
`;

const rows = (page) => page.locator('.processed-list').getByRole('listitem');
/** No node holds a processed message. */
const chips = (page) => scene(page).locator('.tok:not([data-of])');
const early = (page) => scene(page).locator('.tok:not([data-of]):has(> .is-early)');

const inReadingOrder = (tokens) =>
  tokens.evaluateAll((all) => {
    const box = (token) => token.querySelector('.token-body').getBoundingClientRect();
    return all.sort((a, b) => Math.round(box(a).y - box(b).y) || box(a).x - box(b).x).map((token) => token.textContent);
  });

for (const [width, height] of sample([[1280, 720], [1440, 900], [1920, 1080]], ([width]) => width !== 1440)) {
  test(`at ${width} px it lists the events in order of completion, as of the time shown`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openText(page, ORDER, 6_000);
    await expect.poll(() => inReadingOrder(chips(page))).toEqual(['A1created', 'A3shipped', 'A2paid']);
    await expect(early(page)).toHaveText('A3shipped');
    // A narrow column has the short form.
    await expect(scene(page).getByText(/^(shipped before paid|A3 before A2)$/)).toBeInViewport({ ratio: 1 });
    await expect(rows(page)).toHaveText('Order <1002>: A1 created, A3 shipped (out of order), A2 paid; shipped before paid');
    for (const chip of await chips(page).all()) await expect(chip).toBeInViewport({ ratio: 1 });
    expect((await new AxeBuilder({ page }).include('.stage-body').analyze()).violations).toEqual([]);

    await page.keyboard.press('Home');
    await expect(rows(page)).toHaveText('Order <1002>: nothing yet');
    await expect(scene(page).getByText('Processed', { exact: true })).toBeVisible();
    await expect(chips(page)).toHaveCount(0);
  });
}

test.describe('in Chinese', () => {
  test.use({ locale: 'zh-CN' });

  test('it uses the translated names and events', async ({ page }) => {
    await openText(page, ORDER, 4_000);
    await expect(rows(page)).toHaveText('订单 1002：A1 已创建、A3 已发货（乱序）；已发货先于已支付；未完成 1 条');
  });
});

test('another run replaces the rows', async ({ page }) => {
  await openText(page, ORDER, 6_000);
  await expect(early(page)).toHaveCount(1);
  await openText(page, ORDER.replace('concurrent', 'orderly'), 7_000);
  await expect(rows(page)).toHaveText('Order <1002>: A1 created, A2 paid, A3 shipped; 3 in order');
  await expect(early(page)).toHaveCount(0);
});

test('of many message groups, the one with a finding is shown and the rest are counted', async ({ page }) => {
  const labels = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].map((series) => `${series}1`).join(' ');
  const source = `topic t FIFO 4 queues\ngroup g reads t orderly, max-reconsume-times 0\nproducer p1\nconsumer c1 in g\nat 1s Z1 fails always\nat 3s p1 sends ${labels}\n`;
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openText(page, source, 9_000);
  await expect(rows(page).last()).toHaveText('Z: Z1 (dead-lettered); 1 dead letter');
  await expect(page.getByRole('button', { name: /more message groups$/ })).toHaveAccessibleName(`${26 - (await rows(page).count())} more message groups`);
});

/** Lists the texts that reach below the picture, and the statuses that are shortened. */
const cut = (page) =>
  scene(page).locator('g:not([data-of], [data-subject], .token) > text').evaluateAll((texts) => {
    const isBelow = (text) => text.getBoundingClientRect().bottom > text.ownerSVGElement.getBoundingClientRect().bottom + 1;
    const isStatus = (text) => text.parentNode.previousElementSibling?.querySelector('.glyph');
    return texts.filter((text) => isBelow(text) || isStatus(text) && text.textContent.endsWith('…')).map((text) => text.textContent);
  });

for (const lesson of ['03-1-demo-concurrent', '03-9-broadcasting', '05-1-poison-message', '06-2-invisible-time', '07-1-unpaid-order-30m']) {
  test(`in ${lesson} it covers nothing and takes no space from the drawing`, async ({ page }) => {
    await page.goto(`./#s=${lesson}&b=3&view=workbench`);
    await until(page, (now) => now.scenario === lesson && !now.playing && Boolean(now.hash));
    for (const [width, height] of [[1920, 1080], [1440, 900], [1280, 720], [390, 844]]) {
      await page.setViewportSize({ width, height });
      await frames(page, 4);
      await expect(rows(page).first()).toBeAttached();
      await expect(scene(page).getByText(/^Processed/).first(), `${width} px`).toBeVisible();
      await expect.poll(() => overlaps(page), `${width} px`).toEqual([]);
      expect(await cut(page), `${width} px`).toEqual([]);
      const [drawing, stage] = await Promise.all(['.diagram-scroll', '.stage'].map((part) => page.locator(part).boundingBox()));
      expect(drawing.width).toBe(stage.width);
    }
  });
}
