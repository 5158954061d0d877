// Records the README's animation, docs/pictures/playing.gif, on the first screen. The
// browser's frames are thinned to a steady rate, and each is stored as its difference from the last.
import { writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import { baseURL, launchOptions } from './browser.mjs';
import { outcome, SCENES } from './scenes.mjs';

const { GIFEncoder, quantize, applyPalette } = gifenc;

/** Frames a second, and the size in CSS pixels. */
const rate = 12.5;
const size = { width: 1280, height: 640 };
const file = new URL('../../docs/pictures/playing.gif', import.meta.url);

async function record() {
  const browser = await chromium.launch(launchOptions);
  const page = await browser.newPage({ viewport: size, locale: 'en-US', colorScheme: 'light' });
  await page.goto(`${baseURL}#welcome`);
  await outcome(page, SCENES[0].outcome).waitFor();
  // The first picture is the one that stands in a README before it plays: it has to be on the screen.
  await page.screenshot();
  const devtools = await page.context().newCDPSession(page);
  const frames = [];
  devtools.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
    frames.push({ at: metadata.timestamp * 1000, data });
    devtools.send('Page.screencastFrameAck', { sessionId });
  });
  await devtools.send('Page.startScreencast', { format: 'png', everyNthFrame: 1 });
  await outcome(page, SCENES.at(-1).outcome).waitFor({ timeout: 60_000 });
  await page.waitForTimeout(500);
  await devtools.send('Page.stopScreencast');
  await browser.close();
  return frames;
}

/** The frames on a steady beat: each the last that the browser had shown by then. */
function steady(frames) {
  const first = frames[0].at;
  const count = Math.ceil(((frames.at(-1).at - first) / 1000) * rate) + 1;
  return Array.from({ length: count }, (_, index) => {
    const at = first + (index * 1000) / rate;
    return frames.filter((frame) => frame.at <= at).at(-1) ?? frames[0];
  });
}

/** Whether two pixels are the same, so that the one before may stay. */
const same = (a, b, at) => a[at] === b[at] && a[at + 1] === b[at + 1] && a[at + 2] === b[at + 2];

function pack(frames) {
  const gif = GIFEncoder();
  const delay = 1000 / rate;
  let before = null;
  let waits = 0;
  let shown = null;
  const images = frames.map(({ data }) => PNG.sync.read(Buffer.from(data, 'base64')));
  // One palette for all, with a place left for "as before".
  const palette = quantize(new Uint8Array(Buffer.concat([0.15, 0.4, 0.7].map((share) => images[Math.floor(images.length * share)].data))), 255);
  const clear = palette.length;
  const flush = () => {
    if (shown) gif.writeFrame(shown.pixels, shown.width, shown.height, { ...shown.options, delay: waits });
  };
  for (const { data, width, height } of images) {
    const pixels = applyPalette(data, palette);
    let changed = before === null;
    for (let at = 0; before && at < pixels.length; at += 1) {
      if (same(data, before, at * 4)) pixels[at] = clear;
      else changed = true;
    }
    if (changed) {
      flush();
      const options = before
        ? { transparent: true, transparentIndex: clear, dispose: 1 }
        : { palette: [...palette, [0, 0, 0]], repeat: 0, dispose: 1 };
      shown = { pixels, width, height, options };
      waits = 0;
    }
    waits += delay;
    before = data;
  }
  waits += 3000;
  flush();
  gif.finish();
  return gif.bytes();
}

const frames = await record();
const bytes = pack(steady(frames));
writeFileSync(file, bytes);
console.log(`${frames.length} frames of the browser, ${(bytes.length / 1024).toFixed(0)} KiB`);
