// Measures the time from navigation to the first picture and to the first moving message, on a
// first visit and on a repeat visit without a server. `cargo xtask bench` starts this.
//
// The release build is served with Brotli. The first picture is the opening scene in the HTML.
import { brotliCompressSync } from 'node:zlib';

import { verdict } from './bench-frames.mjs';
import { rounds, runCase } from './bench-runner.mjs';
import { baseURL } from './browser.mjs';
import { downloadSite, serve } from './site.mjs';

const ROUNDS = rounds(5);
/** From the module's start to the first moving message. */
const MOVEMENT_TARGET_MS = 100;
const NETWORKS = [
  ['unthrottled', null],
  ['10 Mbit/s, 40 ms', { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: -1 }],
];

/** Runs in the page: notes when the first module is ready, and the first frame in which a message is travelling. */
function watchForMovement() {
  for (const name of ['instantiate', 'instantiateStreaming']) {
    const original = WebAssembly[name];
    WebAssembly[name] = (...parameters) => original(...parameters).finally(() => (window.moduleStart ??= performance.now()));
  }

  const look = () => {
    if (document.querySelector('.traveller')) window.firstMovement = performance.now();
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** Opens the welcome scene in a new tab. The first contentful paint includes its diagram. */
async function visit(context, url, network) {
  const page = await context.newPage();
  if (network) {
    const session = await context.newCDPSession(page);
    await session.send('Network.enable');
    await session.send('Network.emulateNetworkConditions', network);
  }
  await page.goto(url, { waitUntil: 'commit' });
  await page.waitForFunction(() => window.firstMovement, undefined, { polling: 100, timeout: 60_000 });
  const times = await page.evaluate(() => {
    const [paint] = performance.getEntriesByName('first-contentful-paint');
    return [paint.startTime, window.firstMovement, window.firstMovement - window.moduleStart];
  });
  await page.locator('html[data-offline-ready]').waitFor({ timeout: 60_000 });
  await page.close();
  return times;
}

function report(name, visits) {
  const median = (index) => visits.map((times) => times[index]).sort((a, b) => a - b)[Math.floor(visits.length / 2)].toFixed(0);
  const movement = `first moving message ${median(1)} ms, or ${median(2)} ms after the module's start`;
  const target = `target ${MOVEMENT_TARGET_MS} ms ${verdict(Number(median(2)), MOVEMENT_TARGET_MS)}`;
  console.log(`${name.padEnd(30)} first picture ${median(0)} ms, ${movement}; ${target} (medians of ${visits.length})`);
}

const files = await downloadSite(baseURL);
for (const [path, content] of files) files.set(path, brotliCompressSync(content));
const sendCompressed = (response, content) => response.writeHead(200, { 'Content-Encoding': 'br', 'Cache-Control': 'no-cache' }).end(content);

async function loading(browser) {
  const repeats = [];
  for (const [name, network] of NETWORKS) {
    const visits = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
      await context.addInitScript(watchForMovement);
      const server = await serve(files, sendCompressed);
      visits.push(await visit(context, server.url, network).finally(server.close));
      if (!network) repeats.push(await visit(context, server.url));
      await context.close();
    }
    report(`first visit, ${name}`, visits);
  }
  report('repeat visit, no server', repeats);
}

await runCase({ loading });
