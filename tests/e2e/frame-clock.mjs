// Makes the motion independent of the machine's speed.

/** Makes every animation frame last `frameMs` for the page, however long it really takes. */
export const fixFrameTime = (page, frameMs) =>
  page.addInitScript((frameMs) => {
    const request = window.requestAnimationFrame.bind(window);
    let [frames, last] = [0, -1];
    window.requestAnimationFrame = (callback) =>
      request((now) => {
        if (now !== last) [frames, last] = [frames + 1, now];
        callback(frames * frameMs);
      });
  }, frameMs);
