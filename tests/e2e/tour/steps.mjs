// A newcomer's first five minutes. Each name of a control is given in English and in Chinese.
import { baseURL } from '../browser.mjs';
import { token } from '../diagram.mjs';
import { outcome, sceneControl, SCENES, sceneTab } from '../scenes.mjs';
import { installClock } from './clock.mjs';
import { readPicture } from './picture.mjs';
import { User } from './user.mjs';

const DELAY = /^(Delay|延迟)$/;
const SKIP = /^(Skip the wait|跳过等待)$/;
const TRY_IT = /^(Try it|试一试)$/;

const send = (user, label) => user.press(new RegExp(`^(Send|发送) ${label}`));

async function pressAndSettle(user, name) {
  await user.press(name);
  await user.settle();
}

/** Watches until the picture has a message in a node, or in `Processed`. */
const watchArrival = (user, label, place) =>
  user.watchUntil(`${label} in ${place}`, async () => (await readPicture(user.page)).messages[place]?.includes(label));

const STEPS = {
  async 'Five scenes'(user, page) {
    await page.goto(baseURL, { waitUntil: 'networkidle' });
    await user.load(page.locator('body[data-playing=true] .diagram'));
    for (const scene of SCENES) await user.see(outcome(page, scene.outcome));
  },

  async 'Their controls'(user, page) {
    for (const { tab, control, other } of SCENES) {
      await user.click(sceneTab(page, tab));
      await user.click(sceneControl(page, control));
      await user.see(outcome(page, other));
    }
  },

  async 'Lesson 1'(user, page) {
    await user.press(/^(Learn|学习)/);
    await user.load(page.locator('body[data-scenario^=core-01] [data-testid=next]'));
    await user.settle();

    const answer = page.locator('.caption-options').getByRole('button', { disabled: false }).first();
    while (!(await page.locator('.caption .exercise').isVisible())) {
      await user.click((await answer.isVisible()) ? answer : page.getByTestId('next'));
      await user.see(page.locator('body[data-playing=false]'));
      await user.settle();
    }
  },

  async Playground(user, page) {
    await user.click(page.getByRole('link', { name: /^(Course|课程)$/ }));
    await user.press(/^(Playground|实验)$/);
    await user.load(page.getByTestId('sentence'));
    await user.settle();
  },

  async 'First send'(user) {
    await send(user, 'A1');
    await watchArrival(user, 'A1', 'Processed');
  },

  async 'Two more sends'(user) {
    await send(user, 'B1');
    await watchArrival(user, 'B1', 'q1');
    await send(user, 'A2');
    await watchArrival(user, 'A2', 'c1');
  },

  Concurrent: (user) => pressAndSettle(user, /^(Concurrent|并发消费)$/),

  // Only an orderly consumer has the lock for which the later steps wait.
  Orderly: (user) => pressAndSettle(user, /^(Orderly|顺序消费)$/),

  async Failure(user, page) {
    await send(user, 'B2');
    await watchArrival(user, 'B2', 'c2');
    await user.click(token(page, 'B2', 'c'));
    const behaviour = page.getByRole('combobox', { name: /^(Result of the listener|监听器的处理结果)$/ });
    await user.see(behaviour);
    await behaviour.selectOption({ index: 1 });
    await user.settle();
    await watchArrival(user, 'B2', 'Processed');
  },

  async Crash(user) {
    await send(user, 'A3');
    await watchArrival(user, 'A3', 'c1');
    await pressAndSettle(user, /^(Crash c1|让 c1 崩溃)$/);
  },

  async 'Fix it'(user, page) {
    await user.click(page.getByTestId('fix-it'));
    await user.load(user.button(TRY_IT));
    await user.settle();
  },

  'Try it': (user) => pressAndSettle(user, TRY_IT),

  // With the fix, there is no wait to skip.
  'Undo the fix': (user) => pressAndSettle(user, /^(Undo the fix|撤销修复)$/),

  async 'Skip the wait'(user) {
    await user.press(SKIP);
    await watchArrival(user, 'A3', 'Processed');
  },

  Restart: (user) => pressAndSettle(user, /^(Restart|重启) c1$/),

  async Delay(user) {
    await user.choose(DELAY, / 10 ?s$/);
    await send(user, 'C1');
    await watchArrival(user, 'C1', 'a delay level');
    await user.settle();
    await user.press(SKIP);
    await watchArrival(user, 'C1', 'Processed');
    await user.choose(DELAY, /^(No delay|不延迟)$/);
  },

  'Third consumer': (user) => pressAndSettle(user, /^(One consumer more|增加一个消费者)$/),

  async '5.x client'(user) {
    await user.pressInMenu(user.button(/^(Menu|菜单)$/), /^5\.x (client|客户端)$/);
    await user.settle();
    await send(user, 'B3');
    await user.settle();
  },

  async Workbench(user, page) {
    await user.pressInMenu(page.locator('.view-button'), /^(Workbench|工作台)$/);
    await user.load(page.getByRole('tablist').first());
    await user.settle();
  },
};

/**
 * Plays the tour in a page that has stored nothing. The clock stands still during each call of
 * `onSample`, which gets the name of the step and the page's time since it began.
 */
export async function playTour(page, onSample) {
  await installClock(page);

  for (const [step, play] of Object.entries(STEPS)) {
    let elapsedMs = 0;
    const user = new User(page, (passedMs) => {
      elapsedMs += passedMs;
      return onSample({ step, elapsedMs });
    });

    try {
      await play(user, page);
    } catch (cause) {
      throw new Error(`The tour stopped at "${step}": ${cause.message}`, { cause });
    }
  }
}
