// A stepped clock: the page's animation frames and timers run only when the script advances it.

/** The longest frame that the page's animations follow without slowing down. */
const FRAME_MS = 40;

function replaceClock(frameMs) {
  /** A browser never gives two frames the same time. The next whole frame absorbs these fractions. */
  const INSTANT_MS = 2 ** -20;

  const requestRealFrame = window.requestAnimationFrame.bind(window);
  const frames = new Map();
  const timers = new Map();
  let nowMs = 0;
  let lastId = 0;

  function add(pending, callback, delayMs) {
    lastId += 1;
    pending.set(lastId, { callback, dueMs: Math.floor(nowMs) + delayMs });
    return lastId;
  }

  async function runDue(pending) {
    for (const [id, { callback, dueMs }] of [...pending]) {
      if (dueMs > nowMs || !pending.delete(id)) continue;

      callback(nowMs);
      // The page renders in microtasks, which end before the next task.
      await scheduler.yield();
    }
  }

  performance.now = () => nowMs;
  window.requestAnimationFrame = (callback) => add(frames, callback, 0);
  window.cancelAnimationFrame = (id) => frames.delete(id);
  window.setTimeout = (callback, delayMs = 0) => add(timers, callback, delayMs);
  window.clearTimeout = (id) => timers.delete(id);

  window.advanceClock = async (durationMs) => {
    const endMs = Math.floor(nowMs) + durationMs;
    do {
      nowMs = durationMs === 0 ? nowMs + INSTANT_MS : Math.min(Math.floor(nowMs) + frameMs, endMs);
      await runDue(timers);
      await runDue(frames);
    } while (nowMs < endMs);

    // CSS animations follow the real clock, and only a real frame reports new sizes to the page.
    for (const animation of document.getAnimations()) {
      if (Number.isFinite(animation.effect.getComputedTiming().endTime)) animation.finish();
    }
    await new Promise(requestRealFrame);
  };
}

export const installClock = (page, frameMs = FRAME_MS) => page.addInitScript(replaceClock, frameMs);

/** Runs the frames of a period. A period of 0 runs one frame in which no time passes. */
export const advance = (page, durationMs) => page.evaluate((durationMs) => window.advanceClock(durationMs), durationMs);
