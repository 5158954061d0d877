// The commit log on the stage, and the path of a delayed message through it.
import { scene, token } from '../diagram.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { showView } from '../header.mjs';
import { overlaps } from '../overlaps.mjs';
import { arrived, expect, openLesson, test, until } from '../page.mjs';
import { openFields } from '../workbench.mjs';

const LEVELS = '07-3-what-level-3-means';

test.use({ viewport: { width: 1440, height: 900 } });

const log = (page) => scene(page).locator('.log');

async function openBroker(page, ms) {
  await page.goto(`./#s=${LEVELS}&t=${ms}&inside=broker`);
  await until(page, (now) => now.scenario === LEVELS && now.time === ms && !now.playing);
}

async function openLog(page) {
  await page.locator('.node-list').getByRole('button', { name: /^broker/ }).press('Enter');
  await page.getByRole('button', { name: 'Look inside', exact: true }).click();
  await arrived(page);
}

/** Returns the texts that are drawn on each card within `area`, which may itself be a card. */
const cardsIn = (area) =>
  area.evaluate((element) => {
    const within = (outer, selector) => [...element.closest('.scene').querySelectorAll(selector)].filter((inner) => {
      const { left, right, top, bottom } = outer.getBoundingClientRect();
      const { x, y, width, height } = inner.getBoundingClientRect();
      return x + width / 2 > left && x + width / 2 < right && y + height / 2 > top && y + height / 2 < bottom;
    });
    return within(element, '.card').map((card) => within(card, 'text').map((text) => text.textContent).join(', ').replace(/\s/g, ' '));
  });

const lastRecord = async (page) => (await cardsIn(log(page))).at(-1);

test('a delayed message has a scheduled record, an index entry and then a second record', async ({ page }) => {
  await openBroker(page, 3_100);
  await showView(page, 'Workbench');
  const level = (number) => cardsIn(scene(page).locator(`[data-subject=l${number}] > .card`));
  await expect(log(page)).toBeInViewport({ ratio: 1 });
  await expect(scene(page)).toContainText('SCHEDULE_TOPIC_XXXX');
  expect(await cardsIn(log(page))).toEqual(['A1, @0, orders q0', 'A2, @191, delay q0, level 1', 'A3, @382, delay q2, level 3']);
  expect(await level(1)).toEqual(['Level 1: 1 s · q0, next due in 0.9 s, A2, @191, due 4 s']);
  expect(await level(3)).toEqual(['Level 3: 10 s · q2, next due in 10 s, A3, @382, due 13 s']);

  await scene(page).locator('g:has(> .log) ~ .tok', { hasText: 'A3' }).click();
  await expect(await openFields(page)).toContainText(/topic\s*SCHEDULE_TOPIC_XXXX.*queueId\s*2.*REAL_TOPIC\s*orders/);

  await openBroker(page, 13_100);
  await expect.poll(() => lastRecord(page)).toBe('A3, @1719, orders q0, level cleared');
  await expect(log(page)).toBeInViewport({ ratio: 1 });
  // The numbered path links the second record to the first.
  await token(page, 'A3').click();
  await expect(scene(page)).toContainText(/Stored at 3\ss.*Written again at 13\ss/);

  await openLesson(page, '07-1-unpaid-order-30m', 310_000);
  await openLog(page);
  await expect(log(page)).toBeInViewport({ ratio: 1 });
});

test('a due message travels through the commit log', { tag: '@slow' }, async ({ page }) => {
  // A slow frame would skip a part of the path.
  await fixFrameTime(page, 16);
  await openBroker(page, 8_990);
  await expect(log(page)).toBeVisible();
  const passes = page.evaluate(() => new Promise((done) => {
    const sample = () => {
      const log = document.querySelector('.scene .log').getBoundingClientRect();
      const token = document.querySelector('.traveller')?.getBoundingClientRect();
      if (token && token.bottom > log.top && token.top < log.bottom) done(true);
      else if (document.body.dataset.time === '9000' && document.body.dataset.playing === 'false') done(false);
      else requestAnimationFrame(sample);
    };
    sample();
  }));
  await page.getByTestId('next').click();
  expect(await passes).toBe(true);
  await arrived(page);
});

test('without delays the commit log opens on request', async ({ page }) => {
  await openLesson(page, '03-8-not-my-key', 3_100);
  await expect(log(page)).toHaveCount(0);
  await openLog(page);
  await expect.poll(() => lastRecord(page)).toContain('B2');
  await expect(log(page)).toBeInViewport();
  await expect(page.locator('.inside-close')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(log(page)).toHaveCount(0);
});

test('the path of a message does not cross the name of the schedule topic', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openLesson(page, LEVELS, 4_100);
  await expect(scene(page).getByText('SCHEDULE_TOPIC_XXXX')).toBeVisible();
  await expect(scene(page)).toContainText('Written again');
  await expect(scene(page).locator('.wire.is-leg')).toHaveCount(4);
  expect(await overlaps(page)).toEqual([]);
});
