// The review of a project's ordering in the import dialog.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from './page.mjs';

test.use({ viewport: { width: 1440, height: 900 } });

const LISTENER = `@RocketMQMessageListener(topic = "prices", consumerGroup = "shelf", consumeMode = ConsumeMode.ORDERLY)
class Shelf { RocketMQTemplate mq; void change(String text) { mq.syncSend("prices", text); } }`;
const FILES = {
  'src/main/java/Shelf.java': LISTENER,
  'src/test/java/Other.java': LISTENER.replaceAll('prices', 'rehearsals'),
  'README.md': 'A shop',
};

/** Writes the project into the test's own directory, and returns its path. */
function project(info) {
  const root = info.outputPath('shop');
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(`${root}/${path}`), { recursive: true });
    writeFileSync(`${root}/${path}`, text);
  }
  return root;
}

async function openDialog(page) {
  await page.goto('./#playground');
  await page.getByRole('button', { name: 'Import', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: /^Import/ });
  await expect(dialog).toBeVisible();
  return dialog;
}

test('a chosen folder is reviewed, and a fault opens with its fix', { tag: '@journey' }, async ({ page, context }, info) => {
  const dialog = await openDialog(page);
  await dialog.getByTestId('import-folder').setInputFiles(project(info));
  await expect(dialog.locator('.import-review h3')).toContainText('The ordering is not safe');
  await expect(dialog).not.toContainText('rehearsals');
  const keyed = dialog.locator('[data-condition="keyed-sends"]');
  await expect(keyed).toContainText(/Not safe[^]*Shelf.java, line 2[^]*syncSendOrderly/);

  const [example] = await Promise.all([context.waitForEvent('page'), keyed.getByRole('link', { name: /^Show it/ }).click()]);
  await expect(example.getByText('Your send has no key').first()).toBeVisible();
  await example.keyboard.press('ArrowRight');
  await expect(example.getByRole('button', { name: 'Try it' })).toBeVisible({ timeout: 20_000 });
  await expect(example.getByText('A2 finished before A1').first()).toBeVisible();
  await example.keyboard.press('ArrowRight');
  await example.getByText('With the change', { exact: true }).click();
  await expect(example.locator('body')).toContainText(/With the change, +A1 +is processed before +A2/, { timeout: 20_000 });
});

test('a dropped folder is reviewed', async ({ page, context, browserName }, info) => {
  test.skip(browserName !== 'chromium', 'only the DevTools protocol can drop a real folder');
  const dialog = await openDialog(page);
  const box = await dialog.boundingBox();
  const [session, data] = [await context.newCDPSession(page), { items: [], files: [project(info)], dragOperationsMask: 1 }];
  for (const type of ['dragEnter', 'dragOver', 'drop']) {
    await session.send('Input.dispatchDragEvent', { type, x: box.x + 40, y: box.y + 60, data });
  }
  await expect(dialog.getByRole('button', { name: 'Remove shop' })).toContainText('shop (1 file)');
  await expect(dialog.locator('.import-review h3')).toContainText('The ordering is not safe');
});
