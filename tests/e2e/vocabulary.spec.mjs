// One vocabulary for the state of a message: legend, lanes and Why say the same; a telephone shows all of it.
import { readFileSync } from 'node:fs';
import { PRODUCER, scene, textsOf, token } from './diagram.mjs';
import { expect, openLesson, openText, state, test, until } from './page.mjs';
import { chooseInTools, openNotes } from './workbench.mjs';

test.use({ chosenScreen: 'workbench' });

/** Topics of every type, and a sender of every kind. */
const FIVE_TOPICS = readFileSync(new URL('../data/scenarios/regressions/producers/five-types-of-topics.scn', import.meta.url), 'utf8');

const LIFE = '01-2-life-of-a-message';
const legend = (page) => page.locator('.legend');
const term = (page) => page.evaluate(() => document.documentElement.dataset.term ?? '');

test('what is on its way is initialized, and a dead letter is one only in its own consumer group', async ({ page }) => {
  await openLesson(page, LIFE, 3_200);
  await expect(scene(page).locator('.tok .token.is-initialised')).toHaveText('A1');
  await expect(scene(page).locator('.tok .token.is-ready')).toHaveCount(0);
  await expect(legend(page)).toContainText('initialized');
  await openLesson(page, LIFE, 10_500);
  await expect(token(page, 'A2', 'q').locator('.token')).not.toContainClass('is-dead');
  await expect(scene(page).locator('.token.is-dead'), 'in the dead-letter queue and in Processed').toHaveText(['A2', 'A2']);
  await token(page, 'A2', 'q').click();
  await expect(page.locator('.subject h2')).toHaveText('A2 is in the dead-letter queue');
  await expect(page.locator('.subject .token.is-dead')).toHaveCount(1);
  await token(page, 'A1', 'q').click();
  await expect(page.locator('.subject h2')).toHaveText('A1 is acknowledged');
});

test('the diagram names both consumer groups, and the choice of another one is announced', async ({ page }) => {
  await openLesson(page, LIFE, 3_600);
  for (const group of ['billing', 'audit']) await expect(scene(page).locator('[data-of^="c"]', { hasText: `${group} · ` })).toBeVisible();
  await expect(page.getByText('b1 has been processing the message')).toBeVisible();

  await page.keyboard.press('g');
  await expect(page.getByText('u1 has been processing the message')).toBeVisible();
  await expect(page.getByRole('status').filter({ hasText: 'status for' })).toHaveText('status for audit');
});

test('a term lights up on the stage what it is the name of, by mouse and by keyboard', async ({ page }) => {
  await openLesson(page, LIFE, 3_600);
  const ready = page.locator('.term:visible').filter({ hasText: /^ready$/ });
  await ready.hover();
  await expect.poll(() => term(page)).toBe('ready');
  await page.mouse.move(300, 300);
  await expect.poll(() => term(page)).toBe('');
  await ready.focus();
  await expect.poll(() => term(page)).toBe('ready');
  await page.locator('#stage').focus();
  await expect.poll(() => term(page)).toBe('');
});

test('a refused send is named at its producer, and a producer that bypasses the proxy says so', async ({ page }) => {
  await openText(page, FIVE_TOPICS, 11_000);
  for (const [width, height] of [[1440, 900], [390, 844]]) {
    await page.setViewportSize({ width, height });
    await expect(page.locator('.playground-phone-sending')).toBeVisible({ visible: width < 600 });
    await expect(textsOf(page, 'p1')).toContainText(['pick', 'P1 A3 failed']);
    await expect(textsOf(page, 'p3')).toContainText(['old', 'direct']);
    await expect(textsOf(page, 'p3').filter({ hasText: 'failed' })).toHaveCount(0);
    await expect(textsOf(page, 'p').filter({ hasText: 'direct' })).toHaveCount(1);
    // The messages of P have no message group.
    await expect(page.locator('.node-list li')).toContainText([/^P: no group.*q2/]);
  }
});

test('the editor runs a lesson on with its answers and hints', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 5_000);
  await page.keyboard.press('2');
  await until(page, (now) => now.time > 5_000 && !now.playing);
  await chooseInTools(page, 'Speed', { label: '1×' });
  const notes = await openNotes(page);
  await page.getByRole('button', { name: 'Hint 1 of 3' }).click();
  await page.getByTestId('change-text').click();
  const { run } = await state(page);
  await page.getByTestId('editor').press('Control+Enter');
  await until(page, (now) => now.run !== run && now.time > 5_200);
  await openNotes(page);
  await expect(notes.locator('.option[aria-pressed=true]')).toHaveCount(1);
  await expect(page.getByRole('button', { name: 'Hint 2 of 3' })).toHaveCount(1);
});

test('a message is sent to a message group of any name, and its queue is told before', async ({ page }) => {
  await openLesson(page, '01-1-orders-on-four-queues', 5_900);
  await page.locator(PRODUCER).first().click({ button: 'right', force: true });
  await page.getByText('Send a message…').click();
  const group = page.getByRole('combobox', { name: 'Message group' });
  await group.fill('order-1002');
  await expect(page.getByTestId('goes-to')).toHaveText('q0');
  await group.fill('order-1005');
  await expect(page.getByTestId('goes-to')).toHaveText('q3');
  await page.getByTestId('send-now').click();
  await expect(scene(page).locator('.tok[data-of="q4.0.3"]')).toHaveCount(1);
  await expect(page.getByTestId('notes')).toContainText('Goal achieved');
});

test('before a message has failed no caption tells of retry topics', { tag: '@slow' }, async ({ page }) => {
  for (const id of [LIFE, '01-3-offsets-and-lag']) {
    await page.goto(`./#s=${id}&t=0`);
    await until(page, (now) => now.scenario === id && now.time === 0 && !now.playing);
    for (let step = 0; step < 40; step += 1) {
      await page.locator('.transport-forward').click();
      expect(await page.getByTestId('last-event').textContent()).not.toContain('%RETRY%');
    }
  }
});

test.describe('on a telephone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test('no caption is cut, and Why has the legend', async ({ page }) => {
    for (const [id, beat] of [[LIFE, 7], ['01-4-topic-types', 2], ['01-5-who-checks', 5]]) {
      await page.goto(`./#s=${id}&b=${beat}`);
      await until(page, (now) => now.scenario === id && !now.playing && now.time > 0);
      const cut = () => page.locator('.caption-body').evaluate((text) => text.scrollHeight - text.clientHeight);
      await expect.poll(cut).toBeLessThanOrEqual(1);
    }
    await page.getByRole('tab', { name: 'Why' }).click();
    await legend(page).scrollIntoViewIfNeeded();
    await expect(legend(page).getByText('acknowledged')).toBeInViewport();
  });

  test('a topic that a beat is about is brought into view', async ({ page }) => {
    await page.goto('./#s=01-4-topic-types&b=5');
    await until(page, (now) => now.scenario === '01-4-topic-types' && !now.playing);
    // The step declares the topic and A3, which is stored in its q0.
    await expect(token(page, 'A3', 'q6.0.0')).toBeInViewport();
  });

  test('the sheet covers neither the caption nor the way on', async ({ page }) => {
    await openLesson(page, '05-1-poison-message', 4_900);
    await page.getByRole('tab', { name: 'Log' }).click();
    await expect(page.locator('#panel-body')).toBeVisible();
    const sheet = await page.locator('.panel-region').boundingBox();
    const caption = await page.locator('.caption').boundingBox();
    expect(sheet.y + sheet.height).toBeLessThanOrEqual(caption.y);
    await expect(page.locator('.caption-text')).toBeInViewport({ ratio: 1 });
    await page.getByTestId('next').click();
    await until(page, (now) => now.time === 5_000);
    await expect(page.getByTestId('next')).toContainText('Skip');
    await expect(page.getByTestId('next')).toBeInViewport({ ratio: 1 });
  });
});
