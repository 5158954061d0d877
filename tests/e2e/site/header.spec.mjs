// The one header of all screens.
import { openAt } from '../focus-view.mjs';
import { fromMenu, showView } from '../header.mjs';
import { expect, state, test } from '../page.mjs';

for (const width of [390, 860, 1140]) {
  test(`at ${width} px, every view keeps the run, the title and the back button`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await openAt(page, 'core-07-consumer-crash', 'b=3');
    await page.getByTestId('what-if').click();
    await page.getByRole('list', { name: 'Nodes of the diagram' }).getByRole('button', { name: /c2/ }).first().press('Enter');
    const before = await state(page);

    const header = page.locator('.page-header');
    for (const view of ['Results', 'Workbench', 'Diagram']) {
      await showView(page, view);
      await expect(header.locator('#view-menu > [aria-pressed=true]')).toHaveText(view);
      await expect(header).toContainText('Lesson 7Playground');
      await expect(header.locator('.more-button')).toBeInViewport({ ratio: 1 });
      await expect.poll(() => state(page)).toEqual(before);
    }
    await expect(page.locator('.diagram .details h2')).toContainText('c2');

    await showView(page, 'Results');
    await header.getByRole('button', { name: 'Lesson 7' }).click();
    await expect(page.getByTestId('what-if')).toBeVisible();
  });
}

test("the course page's menu opens the help and Import", async ({ page }) => {
  await page.goto('./#course');
  await expect(page.locator('#challenges')).toBeVisible();
  for (const [item, name] of [['Help', 'Keyboard shortcuts'], ['Import', /^Import/]]) {
    await fromMenu(page, item);
    await expect(page.getByRole('dialog', { name })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog', { name })).toBeHidden();
  }
});
