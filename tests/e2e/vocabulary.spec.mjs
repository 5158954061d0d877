// One vocabulary for the state of a message: legend, lanes, Inspect and Why say the same; what a group's
// marks mean is told; a telephone shows all of it.
import { readFileSync } from 'node:fs';
import { chosenGroup, groupTabs, scene, textsOf, token, topicTabs } from './diagram.mjs';
import { expect, openLesson, openText, test, until } from './page.mjs';

/** Topics of every type, and a sender of every kind. */
const FIVE_TOPICS = readFileSync(new URL('../scenarios/regressions/producers/five-types-of-topics.scn', import.meta.url), 'utf8');

const LIFE = '01-2-life-of-a-message';
const legend = (page) => page.locator('.legend');
const term = (page) => page.evaluate(() => document.documentElement.dataset.term ?? '');

test('what is on its way is initialized, and a dead letter is one in its slot', async ({ page }) => {
  await openLesson(page, LIFE, 3_200);
  await expect(page.locator('.tok .token.is-initialised')).toHaveText('A1');
  await expect(page.locator('.tok .token.is-ready')).toHaveCount(0);
  await expect(legend(page)).toContainText('initialized');
  await openLesson(page, LIFE, 10_500);
  await expect(page.locator('.tok[data-of^=q] .token.is-dead')).toHaveText('A2');
  await token(page, 'A2', 'q').click();
  await expect(page.locator('.subject h2')).toHaveText('A2 is in the dead-letter queue');
  await expect(page.locator('.subject .token.is-dead')).toHaveCount(1);
  await token(page, 'A1', 'q').click();
  await expect(page.locator('.subject h2')).toHaveText('A1 is acknowledged');
});

test('the legend tells the slot of a message in hand, and whose the marks of other groups are', async ({ page }) => {
  // Low rows have the mark without its letter.
  await page.setViewportSize({ width: 1440, height: 1100 });
  await openLesson(page, LIFE, 4_200);
  await expect(page.locator('.legend .token.is-away')).toHaveCount(1);
  await expect(legend(page)).toContainText('position');
  await groupTabs(page).getByRole('button', { name: 'billing' }).click();
  await expect(legend(page)).toContainText('a: consumer offset of audit');
  await expect(textsOf(page, 'q4.0.0').filter({ hasText: /^a$/ })).toHaveCount(1);
});

test('another consumer group is named in the diagram and announced', async ({ page }) => {
  await openLesson(page, LIFE, 3_600);
  await expect(chosenGroup(page)).toHaveText('billing');
  await page.keyboard.press('g');
  await expect(chosenGroup(page)).toHaveText('audit');
  await expect(page.locator('.stage > [role=status]')).toHaveText('status for audit');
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
    await expect(page.locator('.stage.is-phone')).toHaveCount(width < 600 ? 1 : 0);
    await expect(textsOf(page, 'p1')).toContainText(['pick', 'P1 A3 failed']);
    await expect(textsOf(page, 'p3')).toContainText(['old', 'direct']);
    await expect(textsOf(page, 'p3').filter({ hasText: 'failed' })).toHaveCount(0);
    await expect(textsOf(page, 'p').filter({ hasText: 'direct' })).toHaveCount(1);
    await expect(scene(page)).toContainText('3 rejected');
    // The messages of P have no message group.
    await expect(page.locator('.node-list li')).toContainText([/^P: no group.*q2/, /^P: no group.*round robin/]);
  }
});

test('a right answer is explained as a wrong one is', async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 5_000);
  await page.keyboard.press('1');
  await expect(page.getByTestId('explained')).toContainText('B2 and A3 wait behind it');
  await expect(page.getByTestId('answer-again')).toHaveCount(0);
});

test('the editor runs a lesson on with its answers and hints', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 5_000);
  await page.keyboard.press('2');
  await expect(page.getByTestId('explained')).toBeInViewport({ ratio: 1 });
  await expect(page.getByTestId('explained')).toContainText('B2 and A3 wait behind it');
  await page.getByRole('button', { name: 'Hint 1 of 3' }).click();
  await page.getByRole('tab', { name: 'Scenario' }).click();
  await page.getByTestId('editor').focus();
  await page.keyboard.press('Control+Enter');
  await until(page, (now) => now.playing || now.time > 0);
  await page.getByRole('tab', { name: 'Lesson' }).click();
  await until(page, (now) => now.time > 5_200);
  await expect(page.locator('.option[aria-pressed=true]')).toHaveCount(1);
  await expect(page.getByRole('button', { name: 'Hint 2 of 3' })).toHaveCount(1);
});

test('a message is sent to a message group of any name, and its queue is told before', async ({ page }) => {
  await openLesson(page, '01-1-orders-on-four-queues', 5_900);
  await page.keyboard.press('s');
  const group = page.getByRole('combobox', { name: 'Message group' });
  await group.fill('order-1002');
  await expect(page.getByTestId('goes-to')).toHaveText('q0');
  await group.fill('order-1005');
  await expect(page.getByTestId('goes-to')).toHaveText('q3');
  await page.getByTestId('send-now').click();
  await page.getByTestId('play').click();
  await expect(textsOf(page, 'q4.0.3')).toContainText(['lag']);
  await expect(page.locator('.goal')).toHaveClass(/is-reached/);
});

test('before a message has failed no caption tells of retry topics', { tag: '@slow' }, async ({ page }) => {
  for (const id of [LIFE, '01-3-offsets-and-lag']) {
    await page.goto(`./#s=${id}&t=0`);
    await until(page, (now) => now.scenario === id && now.time === 0 && !now.playing);
    for (let step = 0; step < 40; step += 1) {
      await page.locator('.transport-forward').click();
      expect(await page.locator('.narration').textContent()).not.toContain('%RETRY%');
    }
  }
});

test.describe('on a telephone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test('lanes have offsets and marks, routing and legend stand below them, and nothing told is cut', async ({ page }) => {
    await openLesson(page, '05-1-poison-message', 4_900);
    await expect(textsOf(page, 'q4.0.0').filter({ hasText: /^\d+$/ })).toHaveText(['0']);
    await expect(scene(page).locator('[data-subject="q4.0.0"] > .marker')).toHaveClass(['marker is-max', 'marker']);
    await expect(scene(page).locator('[data-subject^=g] > .letter')).toHaveCount(4);
    await expect(textsOf(page, 'g').filter({ hasText: 'hash % 4' })).toHaveCount(4);
    await legend(page).scrollIntoViewIfNeeded();
    await expect(legend(page)).toContainText('acknowledged');
    for (const [id, beat] of [[LIFE, 7], ['01-4-topic-types', 2], ['01-5-who-checks', 5]]) {
      await page.goto(`./#s=${id}&b=${beat}`);
      await until(page, (now) => now.scenario === id && !now.playing && now.time > 0);
      const cut = () => page.locator('.narration-text').evaluate((text) => text.scrollHeight - text.clientHeight);
      await expect.poll(cut).toBeLessThanOrEqual(1);
    }
  });

  test('a topic that a beat is about is brought into view', async ({ page }) => {
    await page.goto('./#s=01-4-topic-types&b=5');
    await until(page, (now) => now.scenario === '01-4-topic-types' && !now.playing);
    await page.getByRole('tab', { name: 'Lesson' }).click();
    // The step declares the topic and A3, which is stored in its q3.
    await expect(topicTabs(page).getByRole('button', { name: 'orders', pressed: false })).toBeAttached();
    await expect(token(page, 'A3', 'q6.0.3')).toBeInViewport();
  });

  test('the sheet covers neither the caption nor the way on, and shows the beat', async ({ page }) => {
    await openLesson(page, '05-1-poison-message', 4_900);
    await page.getByRole('tab', { name: 'Log' }).click();
    const sheet = async () => (await page.locator('.panel-region').boundingBox()).y;
    const narration = async () => {
      const box = await page.locator('.narration').boundingBox();
      return box.y + box.height;
    };
    await expect.poll(async () => (await sheet()) - (await narration())).toBeGreaterThanOrEqual(0);
    await expect(page.locator('.narration-text')).toBeInViewport({ ratio: 1 });
    await page.getByRole('tab', { name: 'Lesson' }).click();
    await expect(page.locator('.beat.is-now > button')).toBeInViewport({ ratio: 1 });
    await page.locator('.narration').getByRole('button', { name: 'Next' }).click();
    await until(page, (now) => now.time === 5_000);
    await expect(page.locator('.narration').getByRole('button', { name: 'Skip the question' })).toBeVisible();
  });
});

test('behind the last beat what the lesson comes to is in view', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '01-3-offsets-and-lag', 11_900);
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 12_000);
  await page.locator('.option').nth(2).click();
  await page.keyboard.press(']');
  await page.keyboard.press(']');
  await until(page, (now) => now.time === 19_500);
  await expect(page.locator('[data-part=short]')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-part=goals]')).toBeInViewport({ ratio: 1 });
  await page.getByTestId('change-text').click();
  await expect(page.getByTestId('editor-hint')).toContainText('Goal: ');
});
