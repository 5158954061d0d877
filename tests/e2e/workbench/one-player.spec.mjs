// Diagram and Workbench are one page, which keeps the run and the user's source.
import { showView } from '../header.mjs';
import { expect, openLesson, openText, state, test, until } from '../page.mjs';

test.use({ viewport: { width: 1366, height: 650 } });

const OWN = `title Mine
topic orders FIFO 1 queue
group billing reads orders orderly
producer p1 selects by hash
consumer c1 in billing
at 2s p1 sends A1
at 8s c1 crashes
run until 10s
`;

test('the sentence and the play bar stay in place, and a reload keeps the chosen screen', async ({ page }) => {
  await page.goto('./#playground');
  const boxes = () => Promise.all(['sentence', 'play'].map((id) => page.getByTestId(id).boundingBox()));
  await expect(page.getByTestId('sentence')).toContainText('Send');
  const before = await boxes();

  for (const [view, panels] of [['Workbench', 1], ['Diagram', 0]]) {
    await showView(page, view);
    await expect(page.getByRole('tablist')).toHaveCount(panels);
    await expect.poll(boxes).toEqual(before);

    await page.reload();
    await expect(page.getByTestId('sentence')).toBeVisible();
    await expect(page.getByRole('tablist')).toHaveCount(panels);
  }
});

test("a scenario without steps has the playground's controls, and keeps its end and its later lines", async ({ page }) => {
  await openText(page, OWN, 3_000);
  await page.getByRole('button', { name: /^Send A2/ }).click();
  await page.keyboard.press('End');
  await until(page, (now) => now.time === 10_000);

  await page.locator('#tab-scenario').click();
  for (const line of [/sends A2/, /at 8s c1 crashes/, /run until 10s/]) await expect(page.getByTestId('editor')).toHaveValue(line);
});

test("an error is in view, and going back in a lesson keeps the learner's edit", async ({ page }) => {
  await openLesson(page, 'core-07-consumer-crash', 0);
  await showView(page, 'Workbench');
  await page.locator('#tab-scenario').click();
  const editor = page.getByTestId('editor');
  const source = await editor.inputValue();

  await editor.fill(source.replace(/(at 25s +c1) crashes/, '$1 shuts down'));
  await expect(page.getByTestId('problem-place')).toBeInViewport();

  const edited = source.replace(/(at 25s +c1) crashes/, '$1 stops # mine');
  await editor.fill(edited);
  await page.getByTestId('run').click();
  await page.keyboard.press('End');
  await expect(page.getByTestId('notes')).toHaveText('Goal achieved');

  const end = await state(page);
  await page.locator('.caption-back').click();
  await until(page, (now) => now.time < end.time);
  await expect(editor).toHaveValue(edited);
});

test('Escape closes a card and clears its selection, wherever the focus is', async ({ page }) => {
  await openText(page, OWN, 3_000);
  const card = page.locator('.diagram .details');

  await page.keyboard.press('s');
  const close = card.getByRole('button', { name: 'Close' });
  await expect(close).toBeFocused();
  await close.blur();
  await page.keyboard.press('Escape');
  await expect(card).toBeHidden();

  await page.keyboard.press('f');
  await expect(card.getByRole('heading')).toHaveText('broker');
});
