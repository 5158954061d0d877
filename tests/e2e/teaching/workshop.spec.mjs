// The hands-on workshop in a room: reloads, links to slides, countdowns and the participants' address.
import { fixFrameTime } from '../frame-clock.mjs';
import { expect, test } from '../page.mjs';
import { ADDRESS, addressDialog, button, openNotes, openTrack, present, slidePicker } from '../teaching.mjs';

test.use({ viewport: { width: 1280, height: 720 } });

const TRACK = '90-minute-hands-on';
const SLIDE = { address: 2, step: 4, challenge: 21, break: 68 };

const jump = (page, number) => slidePicker(page).selectOption({ index: number - 1 });
const countdown = (page) => page.getByRole('timer', { name: 'Time left' });
const shell = (page) => page.locator('#app > [data-slide]');

async function start(page) {
  await openTrack(page, TRACK);
  await present(page);
}

async function atSlide(page, number) {
  await expect(slidePicker(page).locator('option:checked')).toHaveText(new RegExp(`^${number}\\. `));
  await expect(page).toHaveURL(new RegExp(`#track=${TRACK}&slide=${number}$`));
}

test('a slide and its notes window survive a reload, and Page Down continues', { tag: '@journey' }, async ({ page }) => {
  await start(page);
  const notes = await openNotes(page);
  const kinds = { text: SLIDE.address, 'step-1': SLIDE.step };

  for (const [kind, number] of Object.entries(kinds)) {
    await jump(page, number);
    await expect(notes.locator('.notes')).toHaveAttribute('data-slide', kind);
    const note = await notes.locator('main').textContent();

    await page.reload();
    await atSlide(page, number);
    await expect(shell(page)).toHaveAttribute('data-slide', kind);
    await expect(notes.locator('main')).toHaveText(note);

    await (kind === 'text' ? page : notes).keyboard.press('PageDown');
    await atSlide(page, number + 1);
  }
});

test('a reload keeps the slide if the address changes from a step to a time meanwhile', { tag: '@slow' }, async ({ page }) => {
  await start(page);
  await jump(page, SLIDE.challenge - 1);
  await page.goto('./#s=07-2-ticket-45m&b=1');
  await expect(shell(page)).toHaveAttribute('data-slide', 'step-1');
  await expect(page).toHaveURL(/&t=\d+/);

  // The reload has the earlier address, and the page that is being left has the later one.
  await page.addInitScript(() => history.replaceState(null, '', location.hash.replace(/&t=\d+/, '&b=1')));
  await page.reload();
  await expect(shell(page)).toHaveAttribute('data-slide', 'step-1');
});

test('a link opens its slide, and Back and Forward lead out of and into a challenge', { tag: '@slow' }, async ({ page }) => {
  await page.goto(`./#track=${TRACK}&slide=${SLIDE.challenge}`);
  await button(page, 'Show no address').click();
  await atSlide(page, SLIDE.challenge);
  await expect(page.locator('.present-address, .qr-code')).toHaveCount(0);

  await page.getByTestId('open-challenge').click();
  await expect(page.locator('#task')).toBeVisible();
  await page.goBack();
  await atSlide(page, SLIDE.challenge);
  await page.goForward();
  await button(page, `Slide ${SLIDE.challenge}`).click();
  await atSlide(page, SLIDE.challenge);

  await page.goto(`./#track=${TRACK}&slide=999`);
  await atSlide(page, 121);
  await page.getByTestId('leave-present').click();
  await expect(page).toHaveURL(/#s=core-12/);
  await page.goto(`./#track=${TRACK}&slide=x`);
  await expect(page.locator('.track-details h3')).toContainText('hands-on');
});

test('challenges and breaks count down, also through a detour and a reload', { tag: '@slow' }, async ({ page }) => {
  // Playwright's own clock would hide the reload from the page.
  await page.addInitScript(() => (Date.now = () => Date.UTC(2030, 0, 1, 0, 0, Number(sessionStorage.getItem('seconds')))));
  const setSeconds = (seconds) => page.evaluate((value) => sessionStorage.setItem('seconds', value), seconds);
  await start(page);
  await expect(countdown(page)).toHaveCount(0);
  await jump(page, SLIDE.challenge);
  await expect(countdown(page)).toHaveText('3:00');

  await page.getByTestId('open-challenge').click();
  await setSeconds(70);
  await page.reload();
  await expect(countdown(page)).toHaveText('1:50');
  await setSeconds(200);
  await expect(countdown(page)).toHaveText('Time is up');

  await page.keyboard.press('PageDown');
  await jump(page, SLIDE.break);
  await expect(countdown(page)).toHaveText('5:00');
  await setSeconds(210);
  await button(page, 'Pause timer').click();
  await setSeconds(300);
  await button(page, 'Resume timer').click();
  await expect(countdown(page)).toHaveText('4:50');
  await button(page, 'Reset timer').click();
  await expect(countdown(page)).toHaveText('5:00');
});

test("challenges are numbered in the track's order, also on a participant's device", { tag: '@slow' }, async ({ page, context }) => {
  await start(page);
  const names = await slidePicker(page).locator('option').allTextContents();
  expect(names.join().match(/(?<=Challenge )\d+/g).join(' ')).toBe('1 2 3 4 5 6 7 8 9 10');

  const heading = 'Challenge 1: Survive a slow payment';
  await jump(page, SLIDE.challenge);
  await expect(page.locator('.present-card h1')).toHaveText(heading);
  const address = await page.locator('.present-address').textContent();

  const participant = await context.newPage();
  await participant.goto(`./${new URL(address).hash}`);
  await expect(participant.locator('#task-title')).toHaveText(heading);
  await participant.reload();
  await expect(participant.locator('#task-title')).toHaveText(heading);
  await participant.goto('./#challenge=6');
  await expect(participant.locator('#task-title')).toContainText('Challenge 6 of');
});

test('every challenge fits its slide', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await start(page);
  const card = page.locator('.present-card');

  for (const label of await slidePicker(page).locator('option', { hasText: /^\d+\. Challenge/ }).allTextContents()) {
    await slidePicker(page).selectOption({ label });
    await expect(card.locator('h1')).toHaveText(label.replace(/^\d+\. /, ''));
    expect(await card.evaluate((element) => element.scrollHeight - element.clientHeight), label).toBe(0);
  }
});

test('a solved challenge does not get its opening caption back from a reload', { tag: '@slow' }, async ({ page }) => {
  await fixFrameTime(page, 100);
  await start(page);
  await jump(page, SLIDE.challenge);
  await page.getByTestId('open-challenge').click();
  await button(page, 'Orderly').click();
  await page.locator('.scene [data-subject=p0] > .card').click();
  await page.locator('.playground-setting').getByRole('combobox').selectOption({ label: 'By hash (4.x)' });
  await expect(page.locator('#task')).toHaveClass(/is-reached/, { timeout: 60_000 });

  await page.reload();
  await expect(page.locator('#task')).toHaveClass(/is-reached/);
  await expect(page.getByTestId('sentence')).toContainText('in order');
  await expect(page.getByTestId('sentence')).not.toContainText('shipped first');
});

test('a local copy asks for an address, and never prints or projects its own', async ({ page }) => {
  await button(await openTrack(page, TRACK), 'Print handout').click();
  const dialog = addressDialog(page);
  const handout = page.locator('.handout');
  const enter = async (text) => {
    await dialog.getByRole('textbox').fill(text);
    await page.keyboard.press('Enter');
  };
  await expect(dialog).toBeVisible();
  await expect(handout).not.toContainText('127.0.0.1');

  for (const [local, invalid] of [['LOCALHOST:8080', ''], ['http://127.0.1.1/', 'our wiki'], ['http://[::]:8000/', 'ftp://example.com'], ['file:///a.html', 'http://']]) {
    await enter(local);
    await expect(dialog.getByRole('alert')).toContainText('Other devices cannot open');
    await enter(invalid);
    await expect(dialog.getByRole('alert')).toContainText('Enter a web address');
  }
  await enter(` ${ADDRESS}#course `);
  await expect(handout).toContainText(`${ADDRESS}#challenge=6&no=1`);

  await button(page, 'Address for participants').click();
  await expect(dialog.getByRole('textbox')).toHaveValue(ADDRESS);
  await page.keyboard.press('Escape');
  await button(page, 'Address for participants').click();
  await button(dialog, 'I will hand out the file').click();
  await expect(handout).not.toContainText(ADDRESS);

  await button(page, 'Close').click();
  await present(page);
  await jump(page, SLIDE.address);
  await expect(page.locator('.present-address')).toHaveText('lockstep-offline.html');
  await expect(page.locator('.qr-code')).toHaveCount(0);
});
