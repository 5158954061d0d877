// What the panel shows of the selection.
import { AT_EDGE, QUEUE, token } from '../diagram.mjs';
import { expect, openLesson, test, until } from '../page.mjs';
import { openFields } from '../workbench.mjs';

test.use({ chosenScreen: 'workbench' });

test("a queue's lag counts from the offset that the broker knows", async ({ page }) => {
  await openLesson(page, '01-3-offsets-and-lag', 4_600);
  await page.locator(QUEUE).first().click(AT_EDGE);
  const fields = await openFields(page);
  for (const [name, value] of Object.entries({ maxOffset: '2', consumerOffset: '1', nextOffset: '2', diffTotal: '1' })) {
    const label = fields.locator('dt, th').filter({ hasText: new RegExp(`^${name}$`) });
    await expect(label.locator('xpath=following-sibling::*[1]')).toHaveText(value);
  }
});

test('a message has a state in each consumer group', async ({ page }) => {
  await openLesson(page, '01-2-life-of-a-message', 9_000);
  await token(page, 'A2').click();
  await page.keyboard.press('3');
  await expect(page.locator('#panel-body')).toContainText('billingA2 is in the dead-letter queue');
  await expect(page.locator('#panel-body')).toContainText('auditA2 is acknowledged');
});

test('Why, Fields and Log show a selected message only once it exists', { tag: '@slow' }, async ({ page }) => {
  await openLesson(page, '05-1-poison-message', 6_000);
  await token(page, 'B2').click();
  // The log renders only its newest rows.
  for (const [key, text] of [['2', 'B2 is blocked'], ['3', 'B2 is blocked'], ['4', 'failed to process A2']]) {
    await page.locator('#stage').press(key);
    await page.keyboard.press('Home');
    await until(page, (now) => now.event === 0);
    await expect(page.locator('#panel-body')).not.toContainText('B2');

    await page.keyboard.press('End');
    await until(page, (now) => now.time === 16_000);
    await expect(page.locator('#panel-body')).toContainText(text);
  }
});
