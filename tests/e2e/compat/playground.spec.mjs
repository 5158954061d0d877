// Links, embeds and browser storage of the released versions open the same playground, challenge and form.
import { expectRun, recorded, restoreTab } from './recordings.mjs';
import { fromMenu } from '../header.mjs';
import { expect, test } from '../page.mjs';
import { button } from '../teaching.mjs';

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

const challenges = [...recorded('68070456/challenges'), ...recorded('3ea264bd/challenges')];
const tabs = { ...recorded('68070456/storage').tabs, ...recorded('3ea264bd/storage').tabs, ...recorded('8110b70b/storage').tabs };

const restore = (page, tab) => restoreTab(page, tab.local, tab);
const goal = (page) => page.getByTestId('goal');
const expectPlayground = (page) => expect(page.getByTestId('sentence')).toBeAttached();
const expectChallenge = (page, { number, title }) => expect(page.locator('#task-title')).toHaveText(new RegExp(`^\\D*${number}\\b.*${title}$`));

test('every challenge keeps its number and title', async ({ page }) => {
  for (const challenge of challenges) {
    await page.goto(`./#challenge=${challenge.number}`);
    await expectChallenge(page, challenge);
  }
});

test("a link with a challenge's released source opens as that challenge", async ({ page }) => {
  for (const challenge of challenges) {
    await page.goto(`./${challenge.fragment}`);
    await expectRun(page, challenge.run);
    await expectChallenge(page, challenge);
  }
});

for (const address of ['#playground', '?embed&view=playground', '?embed&view=playground#s=05-1-poison-message&t=3000']) {
  test(`${address} opens the playground`, async ({ page }) => {
    await page.goto(`./${address}`);
    await expectPlayground(page);
  });
}

// The native tests check the id and the outcome of every released question.
test('a link to a ready question asks it', async ({ page }) => {
  await page.goto('./#what-if=hot-key');
  await expect(page.getByTestId('question')).toContainText('most of the messages');
});

test("a track's link to a challenge keeps the track's number", async ({ page }) => {
  await page.goto('./#challenge=12&no=2');
  await expectChallenge(page, { ...challenges[11], number: 2 });
});

test('a run is restored with its Undo', async ({ page }) => {
  await restore(page, tabs.twoSends);
  await button(page, 'Undo').click();
  await expect(page.getByRole('button', { name: /^Send A2/ })).toBeVisible();
});

test('a run with a fix is restored, and Undo takes the fix back', async ({ page }) => {
  await restore(page, tabs.triedFix);
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expectRun(page, tabs.triedFix.undone);
});

test('a fix that was being tried is restored with its name and its comparison', async ({ page }) => {
  const { triedFix } = recorded('07225928/storage').tabs;
  await restore(page, triedFix);
  await expect(page.locator('.playground-footer')).toContainText('Shut down gracefully');
  await expect(page.getByTestId('processed')).toHaveText(triedFix.processed);

  await button(page, 'Undo the fix').click();
  await expectRun(page, triedFix.undone);
});

test('a fix that was being tried is restored with its effect', async ({ page }) => {
  const { triedFix } = recorded('b892ec1f/storage').tabs;
  await restore(page, triedFix);
  await expect(page.getByTestId('sentence')).toContainText(triedFix.effect);

  await button(page, 'Undo the fix').click();
  await expectRun(page, triedFix.undone);
});

test("a user's own scenario is restored outside the playground, with its Undo and Reset", async ({ page }) => {
  const { ownScenario } = recorded('b892ec1f/storage').tabs;
  await restore(page, ownScenario);
  await button(page, 'Undo').click();
  await expectRun(page, ownScenario.undone);

  await button(page, 'Reset').first().click();
  await expectRun(page, ownScenario.reset);
});

test('the last run is offered with its actions and the way back to its lesson', async ({ page }) => {
  const sourceOf = (address) => /[#&]x=([^&]*)/.exec(address)?.[1];
  await page.addInitScript((local) => Object.assign(localStorage, local), tabs.continuedLesson.local);
  await page.goto('./#playground');
  await button(page, 'Continue it').click();
  await expect.poll(() => sourceOf(page.url())).toBe(sourceOf(tabs.continuedLesson.fragment));

  await page.getByTestId('leave-playground').click();
  await expectRun(page, tabs.continuedLesson.origin);
});

test('an attempt at a challenge is restored with its result', async ({ page }) => {
  await restore(page, tabs.solvedChallenge);
  await expectChallenge(page, challenges[2]);
  await expect(goal(page)).toContainText('reached');
});

// Without the attempt, which would solve the challenge again.
test('a solved challenge stays solved', async ({ page }) => {
  await page.addInitScript((local) => Object.assign(localStorage, local), tabs.solvedChallenge.local);
  await page.goto('./#course');
  const solved = page.getByRole('link').filter({ has: page.getByRole('img', { name: 'solved' }) });
  await expect(solved).toHaveText([/Bill one order twice/]);
});

test("Reset finds a teacher's challenge without the user's actions", async ({ page }) => {
  await restore(page, tabs.ownChallenge);
  await expect(goal(page)).toContainText('reached');

  await button(page, 'Reset').click();
  await expect(goal(page)).not.toContainText('reached');
  await expect.poll(() => decodeURIComponent(page.url())).not.toContain('sends');
});

test('the unapplied input of Setup is restored', async ({ page }) => {
  await restore(page, tabs.unappliedSetup);
  await fromMenu(page, 'Setup');
  await expect(page.getByTestId('setup').getByLabel('Queues', { exact: true })).toHaveValue('7');
  await expect(page.locator('#traffic-rate')).toHaveValue('9');
});
