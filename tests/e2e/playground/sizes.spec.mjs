// The playground's sizes and overlaps, after random sequences of its controls. The controls on offer
// depend on the run's time, so the sequences use the stepped clock: a seed gives the same one on any machine.
import { expect, test } from '../page.mjs';
import { WINDOWS, diagramFaults } from '../sizes.mjs';
import { advance, installClock } from '../tour/clock.mjs';
import { User } from '../tour/user.mjs';

const STARTS = ['playground', 'challenge=1', 'challenge=9', 'core-06-queue-ownership'];
const SLIDE_STARTS = ['core-02-message-groups', 'core-07-consumer-crash'];
const CLICKS = 8;
const FRAME_MS = 100;
/** The frames that play after a click, and the most that its motion may need after them. */
const PLAYED_FRAMES = 12;
const MAX_MOVING_FRAMES = 400;
const CONTROLS = ':is(.playground-controls, .playground-phone-sending) button:not([aria-disabled="true"]), .playground-skip';

/** Returns a sentence for each control that is too small, cut off or covered by another. Runs in the page. */
function controlFaults(sizes) {
  const { detail } = document.querySelector('.diagram').dataset;
  const { text, touch } = { ...sizes, ...sizes[detail === 'inside' ? 'rows' : detail] };
  const found = [];
  const all = [...document.querySelectorAll(':is(.playground-controls, .playground-footer, .playground-task) :is(button, .select)')];
  const controls = all.filter((control) => control.checkVisibility() && !control.closest('.playground-sentence'));
  const boxes = controls.map((control) => control.getBoundingClientRect());
  const name = (index) => controls[index].ariaLabel ?? controls[index].textContent;
  boxes.forEach((box, index) => {
    const control = controls[index];
    const scale = box.width / control.offsetWidth;
    if (parseFloat(getComputedStyle(control).fontSize) * scale < text - 0.5) found.push(`"${name(index)}" has small text`);
    if (Math.min(box.width, box.height) < touch - 0.5) found.push(`"${name(index)}" is ${box.width} x ${box.height}`);
    if (box.left < 0 || box.right > innerWidth || control.scrollWidth > control.clientWidth + 1) found.push(`"${name(index)}" is cut off`);
    boxes.slice(0, index).forEach((other, before) => {
      const across = Math.min(box.right, other.right) - Math.max(box.left, other.left);
      const down = Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top);
      // The diagram scrolls behind the area below it.
      const isSameArea = control.closest('.diagram') === controls[before].closest('.diagram');
      if (isSameArea && Math.min(across, down) > 1) found.push(`"${name(index)}" overlaps "${name(before)}"`);
    });
  });
  return found;
}

/** Opens a playground while the page's time stands still. */
async function openPlayground(user, start, isSlide) {
  const { page } = user;
  if (start.startsWith('core-')) {
    await page.goto(`./#s=${start}&b=2`);
    await user.load(page.locator(`body[data-scenario="${start}"][data-playing=false]`));
    if (isSlide && start === SLIDE_STARTS[0]) {
      await page.keyboard.press('p');
      await user.load(page.locator('#app > [data-slide]'));
    }
    await user.load(page.getByTestId('what-if'));
    await user.click(page.getByTestId('what-if'));
  } else {
    await page.goto('about:blank');
    await page.goto(`./#${start}`);
  }
  await user.load(page.getByTestId('sentence').filter({ hasText: /\S/ }));
  await expect(page.locator('.playground.is-slide')).toHaveCount(Number(isSlide));
}

/** Plays frames until no element matches a selector. */
async function playWhile(page, selector) {
  for (let frame = 0; await page.evaluate((selector) => document.querySelector(selector) !== null, selector); frame += 1) {
    if (frame === MAX_MOVING_FRAMES) throw new Error(`The page still has ${selector}.`);
    await advance(page, FRAME_MS);
  }
}

/** Plays the consequence of a click, and pauses between two passages. */
async function playAndPause(page) {
  // One frame at a time, so that the page learns of a new size in the same frame on every machine.
  for (let frame = 0; frame < PLAYED_FRAMES; frame += 1) await advance(page, FRAME_MS);
  await playWhile(page, '.is-travelling');

  await page.evaluate(() => document.querySelector('body[data-playing=true] [data-testid=play]')?.click());
  await advance(page, FRAME_MS);
  await playWhile(page, 'body[data-playing=true], .is-travelling, .is-changing, .travellers > .sign');
}

for (const [position, [name, sizes]] of Object.entries(WINDOWS).entries()) {
  test.describe(name, () => {
    test.use({ viewport: sizes.viewport, locale: position === 1 ? 'zh-CN' : 'en-US', reducedMotion: 'reduce' });

    test('the marks of a crowded timeline leave room for their buttons', async ({ page }) => {
      const sends = Array.from({ length: 150 }, (_, index) => `at ${200 * (index + 1)}ms p1 sends A${index + 1}`);
      const source = ['topic t FIFO 2 queues', 'group g reads t orderly', 'producer p1', 'consumer c1 in g', ...sends].join('\n');
      await page.goto(`./#x=${encodeURIComponent(source)}&t=30000&view=playground`);
      const marks = page.locator('.playground-timeline i');
      await expect(marks.nth(1)).toBeVisible();

      const boxes = await marks.evaluateAll((all) => all.map((mark) => mark.getBoundingClientRect().toJSON()));
      const gaps = boxes.slice(1).map((box, index) => box.left - boxes[index].right);
      expect(Math.min(...gaps)).toBeGreaterThanOrEqual(4);
    });

    test('nothing overlaps or is too small after random actions', { tag: '@slow' }, async ({ page }) => {
      test.slow();
      await installClock(page, FRAME_MS);
      const user = new User(page, () => {});
      const wanted = { ...sizes, area: '.stage-canvas', touch: name === 'phone' ? 44 : 24 };
      const found = [];
      let seed = position + 1;
      for (const start of name === 'slide' ? SLIDE_STARTS : STARTS) {
        await openPlayground(user, start, name === 'slide');
        for (let click = 0; click < CLICKS; click += 1) {
          const controls = page.locator(CONTROLS).filter({ visible: true });
          seed = (seed * 48_271) % 2_147_483_647;
          const control = controls.nth(seed % (await controls.count()));
          const label = await control.evaluate((element) => element.ariaLabel ?? element.textContent);
          await user.click(control);
          await playAndPause(page);
          const faults = [...(await page.evaluate(diagramFaults, wanted)), ...(await page.evaluate(controlFaults, wanted))];
          found.push(...faults.map((fault) => `${start}, click ${click} (${label}): ${fault}`));

          // On a phone, the producer's card covers controls of the diagram.
          const card = page.locator('.diagram .details');
          if (await card.isVisible()) await user.click(card.getByRole('button', { name: 'Close' }));
        }
      }
      expect(found).toEqual([]);
    });
  });
}

test('the title is not shortened on a laptop or a tablet', async ({ page }) => {
  await page.goto('./#playground');
  const title = page.locator('.page-header .scenario-title');
  await expect(title).toHaveText('Playground');

  for (const width of [1024, 1180, 1280, 1366]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(() => title.evaluate((element) => element.scrollWidth - element.clientWidth), `at ${width} px`).toBe(0);
  }
});

test('a send button shows its icon on a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('./#playground');

  await expect(page.locator('.playground-send .icon').first()).toBeInViewport({ ratio: 0.9 });
});
