// The arrow keys and the list form follow what the diagram draws.
import { expect, openText, test } from '../page.mjs';

const SIXTEEN_QUEUES = `topic orders 16 queues
group billing reads orders orderly, handles in 20s
producer p1 selects by round-robin
consumer c1 in billing
at 3s p1 sends A1..A64`;

test('with 16 queues, the arrow keys reach each message of a queue, and the list has them', async ({ page }) => {
  await openText(page, SIXTEEN_QUEUES, 5_000);
  await page.locator('.diagram-scroll').focus();
  for (const key of ['ArrowDown', 'ArrowDown']) await page.keyboard.press(key);

  const listed = page.locator('.twin > ul > li', { hasText: /^q1:/ }).locator('ol button');
  await expect(listed).toHaveCount(4);

  for (const subject of await listed.evaluateAll((all) => all.map((one) => one.dataset.subject))) {
    await page.keyboard.press('ArrowRight');
    await expect(page.locator('.scene .tok.is-selected').first()).toHaveAttribute('data-subject', subject);
  }
  await expect(listed).toHaveCount(4);
});
