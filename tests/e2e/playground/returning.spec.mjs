// The playground loses no work, and every way out of it has a way back.
import { captionText, openAt, settled } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { fromMenu, share } from '../header.mjs';
import { expect, openText, state, test, until } from '../page.mjs';
import { openTrack, present } from '../teaching.mjs';

test.use({ viewport: { width: 1440, height: 900 } });
test.beforeEach(({ page }) => fixFrameTime(page, 40));

const OWN_SCENARIO = `topic orders FIFO 1 queue
group billing reads orders orderly
producer p1
consumer c1 in billing
at 3s p1 sends A1
run until 5m
`;

const button = (scope, name) => scope.getByRole('button', { name, exact: typeof name === 'string' });
const notice = (page) => page.getByTestId('playground-notice');
const expectNext = (page, label) => expect(button(page, new RegExp(`^Send ${label}`))).toBeVisible();

async function sendTwo(page) {
  await page.goto('./#playground');
  await button(page, /^Send A1/).click();
  await button(page, /^Send A2/).click();
  await expectNext(page, 'A3');
}

async function actInWhatIf(page) {
  await page.getByTestId('what-if').click();
  await page.locator('.playground-send').first().click();
  await expect(button(page, 'Undo')).toBeEnabled();
}

test('Undo survives a reload and the Back button', async ({ page }) => {
  await sendTwo(page);
  await page.reload();
  await button(page, 'Undo').click();
  await expectNext(page, 'A2');

  await fromMenu(page, 'Setup');
  await expect(page.getByTestId('setup')).toBeVisible();
  await page.goBack();
  await button(page, 'Undo').click();
  await expectNext(page, 'A1');
});

test('Undo and Reset survive a reload in a scenario of your own', async ({ page }) => {
  await openText(page, OWN_SCENARIO, 5_000);
  await button(page, /^Send A2/).click();
  await button(page, /^Send A3/).click();
  await expectNext(page, 'A4');

  await page.reload();
  await button(page, 'Undo').click();
  await expectNext(page, 'A3');
  await page.reload();
  await button(page, 'Reset').first().click();
  await expectNext(page, 'A2');
});

test('Results and Setup lead back, and a closed Share panel stays closed', async ({ page }) => {
  await sendTwo(page);
  await share(page);
  await page.locator('#share-card:popover-open').press('Escape');
  await expect(page.locator('#share-card')).toBeHidden();

  await button(page, 'Results').click();
  await expect(page.getByTestId('period')).toContainText('from its start to 10:00');
  await expect(page.locator('#share-card')).toBeHidden();
  await button(page, 'Diagram').click();
  await expectNext(page, 'A3');

  await fromMenu(page, 'Setup');
  await button(page, 'Diagram').click();
  await expectNext(page, 'A3');
});

test('another tab offers the last run', async ({ page, context }) => {
  await sendTwo(page);

  const other = await context.newPage();
  await other.goto('./#playground');
  await button(notice(other), 'Continue it').click();
  await expectNext(other, 'A3');
});

test('the way back to a lesson survives a reload, Back and a closed tab', async ({ page, context }) => {
  await openAt(page, 'core-02-message-groups', 'b=2');
  const text = await captionText(page);
  const leave = async (tab) => {
    await tab.getByTestId('leave-playground').click();
    await expect.poll(() => captionText(tab)).toBe(text);
  };

  await actInWhatIf(page);
  const link = page.url();
  await page.reload();
  await leave(page);
  await page.goBack();
  await expect(button(page, 'Undo')).toBeEnabled();
  await leave(page);

  const other = await context.newPage();
  await other.goto('./#playground');
  await button(notice(other), 'Continue it').click();
  await leave(other);

  const linked = await context.newPage();
  await linked.goto(link);
  await leave(linked);
});

test('the way back to a slide survives a reload', async ({ page }) => {
  await openTrack(page, '90-minute-workshop');
  await present(page);
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    await settled(page);
    expect((await state(page)).time).toBeGreaterThan(0);
  }).toPass();
  const slide = page.locator('#app > [data-slide]');
  const name = await slide.getAttribute('data-slide');

  await actInWhatIf(page);
  await page.reload();
  await button(page, /^Slide \d+$/).click();
  await expect(slide).toHaveAttribute('data-slide', name);
});

test('an action in the past says that it replaced the later ones', async ({ page }) => {
  await sendTwo(page);
  await page.locator('.playground-timeline > input').fill('1500');
  await until(page, (now) => now.time === 1500);
  await button(page, /^Send B1/).click();
  await expect(notice(page)).toContainText('replaced your later ones');

  await button(notice(page), 'Undo').click();
  await expect(page).toHaveURL(/sends%20A2/);
  await expect(notice(page)).toBeHidden();
});

test('a run that cannot be saved gets a warning and a download', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await sendTwo(page);
  await expect(button(page.locator('.storage-warning'), /playground\.scn/i)).toBeVisible();
});
