// The playground: the outcomes that a first-time user can bring about, and the ways in and out.
import AxeBuilder from '@axe-core/playwright';

import { caption, captionText, openAt, pauseAtRest, settled } from '../focus-view.mjs';
import { fixFrameTime } from '../frame-clock.mjs';
import { fromMenu, share, showView } from '../header.mjs';
import { arrived, expect, state, test, until } from '../page.mjs';
import { half } from '../sampling.mjs';

test.use({ welcomed: false, viewport: { width: 1440, height: 900 } });
test.beforeEach(({ page }) => fixFrameTime(page, 40));

const MAX_ACTIONS = 6;
const sentence = (page) => page.getByTestId('sentence');
const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' });

/** Waits for a sentence, which may stay for only a second. The page adds a message's event, such as "paid", to its label. */
async function says(page, text) {
  const pattern = new RegExp(text.replace(/\b[A-F]\d\b/g, '$&( [a-z]+)?'));
  await expect.poll(() => sentence(page).textContent(), { intervals: [50] }).toMatch(pattern);
}

/** Expects the send of A1 as the user's only action. The sentence leaves out "You sent A1" once it has an outcome. */
async function expectOnlySendOfA1(page) {
  await says(page, 'c1 is processing A1|A1 went to q0, and c1 has processed it');
  const actions = button(page, /^Edit the action/);
  await expect(actions).toHaveCount(1);
  await expect(actions).toHaveAccessibleName('Edit the action: Shop sends A1');
}

/** Clicks the place of a token. During playback its element may become another shape, which a locator would follow. */
async function clickToken(page, label) {
  const place = await page.waitForFunction((text) => {
    const found = [...document.querySelectorAll('.diagram .stage-canvas .tok')].find((one) => one.textContent.includes(text));
    found?.scrollIntoView({ block: 'nearest' });
    return found?.getBoundingClientRect().toJSON();
  }, label);
  const { x, y, width, height } = await place.jsonValue();
  await page.mouse.click(x + width / 2, y + height / 2);
}

/** Each task counts its actions through `user`, and ends at the sentence that names its outcome. */
const TASKS = {
  async 'a lock takeover'(page, user) {
    await user.send('A1');
    await says(page, 'c1 is processing A1');
    await user.press('Crash c1');
    await says(page, 'still holds the lock');
    await user.press('Skip the wait');
    await says(page, 'c2 took over the lock on q0');
  },
  async 'a blocked queue'(page, user) {
    await user.send('A1');
    await user.send('A2');
    await user.change('A1', 'Fail always');
    await says(page, 'its retries block A2 in q0');
  },
  async 'a dead letter'(page, user) {
    await user.send('A1');
    await user.change('A1', 'Fail always');
    await says(page, 'its retries block q0');
    await user.press('Skip the wait');
    await says(page, 'A1 went to the dead-letter queue');
    await expect(page.getByTestId('dead-letters')).toHaveText('1');
  },
  async 'a duplicate'(page, user) {
    await user.send('A1');
    await says(page, 'c1 has processed it');
    await user.press('Crash c1');
    await says(page, 'keeps the lock');
    await user.press('Skip the wait');
    await says(page, 'A1 was processed again \\(by c2\\), which is a duplicate');
    await expect(page.getByTestId('duplicates')).toHaveText('1');
  },
  async 'disorder from a concurrent listener'(page, user) {
    await user.send('A1');
    await user.send('A2');
    await user.change('A1', 'Slow');
    await user.press('Concurrent');
    await says(page, 'A2 was processed before A1');
    await expect(page.locator('.diagram')).toContainText('Before, with Orderly');
  },
  async 'disorder from a changed queue count'(page, user) {
    await user.send('A1');
    await says(page, 'c1 is processing A1');
    await user.press('Crash c1');
    await user.press('One queue more');
    await user.press('Skip the wait');
    await says(page, 'which lists 3 queues');
    await user.send('A2');
    await says(page, 'A2 started before A1 had finished. Cause: A new queue count');
    await says(page, 'A2 was processed before A1');
    await expect(page.getByTestId('out-of-order')).toHaveText('1');
  },
  async "a delayed message's release"(page, user) {
    await user.choose('Delay', 'Delay 10s');
    await user.send('A1');
    await says(page, 'The broker holds A1 at delay level 3');
    await user.press('Skip the wait');
    await says(page, 'the broker has released A1 into q0');
  },
};

const DEVICES = { phone: { width: 390, height: 844 }, desktop: { width: 1440, height: 900 } };

for (const [position, [device, viewport]] of Object.entries(DEVICES).entries()) {
  test.describe(device, () => {
    test.use({ viewport });
    for (const [name, steps] of half(Object.entries(TASKS), position)) {
      test(`from a first visit to ${name}`, async ({ page }) => {
        let actions = 0;
        const counted = (act) => (...parameters) => {
          actions += 1;
          return act(...parameters);
        };
        const press = counted((name) => button(page, name).click());
        const select = counted(async (label) => {
          await arrived(page);
          await clickToken(page, label);
        });
        const choose = counted((name, label) => page.getByRole('combobox', { name }).selectOption({ label }));
        const user = {
          press,
          send: (label) => press(new RegExp(`^Send ${label}`)),
          choose,
          async change(label, behaviour) {
            await select(label);
            await choose('Result of the listener', behaviour);
          },
        };
        await page.goto('./');
        await press(/^Playground/);
        await steps(page, user);
        expect(actions).toBeLessThanOrEqual(MAX_ACTIONS);
      });
    }

    test('the playground has no accessibility violations, and fits the window', async ({ page }) => {
      await page.goto('./#playground');
      await button(page, /^Send A1/).click();
      await says(page, 'c1 has processed it');
      await page.getByTestId('play').click();
      expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(viewport.width);
    });
  });
}

test('a link and the workbench show the same run, and Undo takes an action back', { tag: '@journey' }, async ({ page }) => {
  await page.goto('./#playground');
  await button(page, /^Send A1/).click();
  await button(page, 'Crash c1').click();
  await says(page, 'You crashed c1');
  await pauseAtRest(page);
  const { hash, time, event } = await state(page);
  await expect(page).toHaveURL(new RegExp(`&t=${time}&view=playground$`));
  const other = await page.context().newPage();
  await other.goto(page.url());
  await until(other, (now) => now.time === time && now.event === event);
  await says(other, 'You crashed c1');
  await showView(page, 'Workbench');
  await expect(page.locator('.timeline-region')).toBeVisible();
  expect((await state(page)).hash).toBe(hash);
  await showView(page, 'Diagram');
  await button(page, 'Undo').click();
  await expectOnlySendOfA1(page);
});

test('a second send sets out beside the first, among 16 queues too', async ({ page }) => {
  const source = 'topic t 16 queues\ngroup g reads t orderly\nproducer p1 selects by hash\nconsumer c1 in g\nrun until 10m\n';
  await page.goto(`./#x=${encodeURIComponent(source)}&t=5000&view=playground`);
  await settled(page);

  const moving = await button(page, /^Send A1/).evaluate(async (send) => {
    for (let click = 0; click < 2; click += 1) {
      send.click();
      await new Promise(requestAnimationFrame);
    }
    return [...document.querySelectorAll('.traveller')].map((token) => token.textContent);
  });
  expect(moving).toEqual(['A1', 'A2']);
});

test('Why? gives the cause and opens its lesson', async ({ page }) => {
  await page.goto('./#playground');
  await button(page, /^Send A1/).click();
  await says(page, 'c1 is processing A1');
  await button(page, 'Crash c1').click();
  await says(page, 'still holds the lock');
  await button(page, 'Why?').click();
  await page.getByTestId('why-card').getByRole('button', { name: /^Lesson:/ }).click();
  await until(page, (now) => now.scenario === 'core-07-consumer-crash');
  await expect(caption(page)).toBeVisible();
});

test('What if? continues a lesson step, and Back restores it', async ({ page }) => {
  await openAt(page, '05-1-poison-message', 'b=4');
  const [before, text] = [await state(page), await captionText(page)];
  await page.getByTestId('what-if').click();
  expect((await state(page)).hash).toBe(before.hash);
  await button(page, 'Crash c1').click();
  await says(page, 'You crashed');
  await page.getByTestId('leave-playground').click();
  await expect.poll(() => captionText(page)).toBe(text);
  expect(await state(page)).toMatchObject({ hash: before.hash, scenario: before.scenario, playing: false });
});

test('What if? is not offered before a lesson has started', async ({ page }) => {
  await openAt(page, 'core-01-why-order-matters', 't=0');
  await expect(caption(page)).toBeVisible();
  await expect(page.getByTestId('what-if')).toBeHidden();
});

test('End moves the traffic slider instead of the clock', async ({ page }) => {
  await page.goto('./#playground');
  await page.getByRole('slider', { name: /^Traffic/ }).press('End');
  await says(page, 'You set the traffic to 20 a second');
});

test('the menu opens Import', async ({ page }) => {
  await page.goto('./#playground');
  await expect(page.getByTestId('sentence')).toBeVisible();
  await fromMenu(page, 'Import');
  await expect(page.getByRole('dialog', { name: /^Import/ })).toBeVisible();
});

test("Share gives a link with the run's hash", async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#playground');
  await button(page, /^Send A1/).click();
  await button(page, 'Crash c1').click();
  await says(page, 'You crashed c1');
  await pauseAtRest(page);
  await share(page);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('view=playground');
  const [url, { hash }] = [await copied(), await state(page)];
  const other = await context.newPage();
  await other.goto(url);
  await until(other, (now) => now.hash === hash);
});

test('the first sentence after a crash is about the lock, not about the membership', async ({ page }) => {
  const source = 'run until 10m\ntopic orders 1 queue\ngroup billing reads orders orderly, handles in 9s\nproducer p1 selects by hash\nconsumer c1 in billing\nconsumer c2 in billing\nat 3s p1 sends A1 A2\n';
  await page.goto(`./#x=${encodeURIComponent(source)}&t=4000&view=playground`);
  const sentence = page.getByTestId('sentence');
  await expect(sentence).not.toBeEmpty();
  await page.evaluate(() => {
    window.sentences = [];
    const record = () => window.sentences.push(document.querySelector('[data-testid=sentence]').textContent);
    new MutationObserver(record).observe(document.querySelector('.playground-footer'), { subtree: true, childList: true, characterData: true });
  });

  await page.getByRole('button', { name: 'Crash c1' }).click();
  await expect(sentence).toContainText('holds the lock');
  const all = await page.evaluate(() => window.sentences);

  // The action stands alone while the refused request for the lock plays.
  const continued = all.filter((text) => /You crashed c1\.\s*\S/.test(text));
  expect(continued).not.toEqual([]);
  expect(continued.filter((text) => !text.includes('the lock'))).toEqual([]);
});
