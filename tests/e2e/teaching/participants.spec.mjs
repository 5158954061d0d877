// An edited track, from the teacher's editor to a participant's phone.
import { readFile } from 'node:fs/promises';
import jsQR from 'jsqr';
import { PNG } from 'pngjs';
import { expect, test } from '../page.mjs';
import { ADDRESS, button, jump, openTrack, OWN_LESSON, present } from '../teaching.mjs';

test.use({ viewport: { width: 1280, height: 720 } });

const TITLE = '退款团队的顺序消息工作坊（2027 年春季）';
const NOTE = 'Private remark';

async function editWorkshop(page) {
  const dialog = await openTrack(page, 'workshop');
  await button(dialog, 'Edit a copy').click();
  await dialog.getByLabel('Track name').fill(TITLE);
  await button(dialog, 'Remove: Lesson 2: Message groups').click();
  await button(dialog, 'Slides and notes: Lesson 1: Why order matters').click();
  await dialog.locator('.track-notes textarea').first().fill(NOTE);
  return dialog;
}

/** Presents the edited track, and returns the fragment in the QR code of its second slide. */
async function scanSlide(page, dialog) {
  await button(dialog, 'Finish editing').click();
  await expect(dialog).toContainText('include your notes and comments');
  await present(page);
  await jump(page, /Open the workshop/);
  await expect(page.locator('.qr-code')).toBeVisible();

  const { data, width, height } = PNG.sync.read(await page.screenshot({ animations: 'disabled' }));
  const address = jsQR(new Uint8ClampedArray(data), width, height).data;
  expect(address.startsWith(`${ADDRESS}#track=`), address).toBe(true);
  return address.slice(ADDRESS.length);
}

async function newPhone(browser, baseURL) {
  const context = await browser.newContext({ baseURL, viewport: { width: 390, height: 844 }, reducedMotion: 'reduce', serviceWorkers: 'block' });
  return context.newPage();
}

const listOf = (page) => page.getByRole('dialog', { name: 'Your workshop' });

test('a participant scans an edited workshop with an own lesson, solves a challenge and returns', async ({ page, browser, baseURL }) => {
  const dialog = await editWorkshop(page);
  const own = OWN_LESSON.replace(/^title .*/, 'title Refunds');
  await dialog.locator('.track-editor input[type=file]').setInputFiles({ name: 'own.scn', mimeType: 'text/plain', buffer: Buffer.from(own) });
  await expect(dialog.locator('.track-row-title').last()).toHaveText(/^Homework/);

  const [download] = await Promise.all([page.waitForEvent('download'), button(dialog, 'Save the file for participants').click()]);
  const file = await readFile(await download.path(), 'utf8');
  expect(file).not.toMatch(/note|Private/);
  const fragment = await scanSlide(page, dialog);

  const phone = await newPhone(browser, baseURL);
  const list = listOf(phone);
  await phone.goto(`./${fragment}`);
  await expect(list.getByRole('alert')).toContainText(`Could not load ${download.suggestedFilename()}`);

  await phone.route(`**/${download.suggestedFilename()}`, (route) => route.fulfill({ body: file }));
  await phone.reload();
  await expect(list.locator('h3')).toHaveText(TITLE);
  await expect(list.locator('.picker-text')).toHaveCount(13);
  await expect(list.locator('.picker-text').last()).toHaveText('Refunds');

  await list.getByText('Challenge 3: Bill one order twice').click();
  await phone.getByRole('button', { name: /^Crash/ }).first().click();
  await expect(async () => {
    const skip = phone.getByRole('button', { name: /^Skip the wait/ });
    if (await skip.isVisible()) await skip.click({ timeout: 1000 });
    await expect(phone.getByTestId('goal')).toContainText('Goal reached', { timeout: 1000 });
  }).toPass();

  await phone.reload();
  await phone.getByRole('link', { name: 'Your workshop' }).click();
  await expect(list.locator('.picker-item', { hasText: 'Challenge 3' }).locator('.is-done')).toBeVisible();
  await phone.context().close();
});

test('without an own lesson the address holds the list, and a cut one says so', { tag: '@slow' }, async ({ page, browser, baseURL }) => {
  const fragment = await scanSlide(page, await editWorkshop(page));
  await expect(page.locator('.present-address')).toHaveText(/#track=\w{4}~C1-C3-C8-.*-C12$/);

  const phone = await newPhone(browser, baseURL);
  const list = listOf(phone);
  await phone.goto(`./${fragment}`);
  await expect(list.locator('h3')).toHaveText(TITLE);
  await list.getByText('Lesson 8: A message that always fails').click();
  await expect(phone.locator('.scenario-title + .narrow-only')).toHaveText('Lesson 8');

  await phone.getByRole('link', { name: 'Your workshop' }).click();
  await button(list, 'Close').click();
  await phone.getByRole('link', { name: `Your workshop ${TITLE}` }).click();
  await expect(list.locator('.picker-text')).toHaveCount(12);
  expect(await phone.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(NOTE);

  await phone.goto(`./${fragment.slice(0, 24)}`);
  await expect(list.getByRole('alert')).toContainText('incomplete or mistyped');
  await phone.context().close();
});
