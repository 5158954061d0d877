// Downloads and starts the WebAssembly module, reports progress and failure on the loading screen,
// and manages the service worker.

/** Longest wait for an installed update to take over, in ms. */
const UPDATE_TIMEOUT_MS = 3000;

/** @type {{ script: string, wasm: string, bytes: number }} */
const files = JSON.parse(document.getElementById('lockstep-module')?.textContent ?? '');
const workerUrl = document.querySelector('meta[name="lockstep-service-worker"]')?.getAttribute('content');
const screen = /** @type {HTMLElement} */ (document.querySelector('.loading'));
const part = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (screen.querySelector(selector));

/**
 * @param {'download' | 'browser' | 'file'} kind
 * @param {unknown} [cause]
 */
function showError(kind, cause) {
  if (cause) console.error(cause);
  part('#loading-progress').hidden = true;
  part('#loading-error').hidden = false;
  part(`[data-error="${kind}"]`).hidden = false;
  // A failed import is cached until the document is reloaded.
  part('button').onclick = () => location.reload();
}

/**
 * Reads a response to its end and shows the progress. `Content-Length` cannot be used, because it
 * counts compressed bytes.
 * @param {Response} response
 */
async function showProgress(response) {
  const bar = /** @type {HTMLProgressElement} */ (part('progress'));
  const reader = response.body?.getReader();
  let received = 0;
  for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
    received += chunk.value.length;
    bar.value = received / files.bytes;
  }
  if (received !== files.bytes) throw new Error(`${files.wasm}: received ${received} of ${files.bytes} bytes`);
}

/** Downloads the module. The returned `compiled` rejects if this browser cannot compile it. */
async function download() {
  const response = await fetch(files.wasm);
  if (!response.ok) throw new Error(`${files.wasm}: HTTP status ${response.status}`);
  const downloaded = showProgress(response.clone());
  const canStream = response.headers.get('Content-Type') === 'application/wasm';
  const compiled = canStream ? WebAssembly.compileStreaming(response) : response.arrayBuffer().then((bytes) => WebAssembly.compile(bytes));
  // Compiling also fails if the download does, which is the error to report.
  await Promise.all([downloaded, compiled.catch(() => {})]);
  return { compiled };
}

/** Imports the module's JavaScript bindings. */
async function importBindings() {
  if (!document.getElementById('lockstep-files')) return import(files.script);
  // In the single file only `fetch` can read them. The page needs the link to start a worker.
  const source = await (await fetch(files.script)).text();
  const href = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href }));
  return import(href);
}

/** Asks a downloaded update to take over. Resolves to whether it has, so that the page must reload. */
async function applyUpdate() {
  const container = navigator.serviceWorker;
  if (!container) return false;

  // Sent by unregister.js, which the browser may install before the module has started.
  container.onmessage = ({ data }) => data === 'reload' && location.reload();

  const waiting = container.controller && (await container.getRegistration())?.waiting;
  if (!waiting) return false;
  return new Promise((resolve) => {
    container.addEventListener('controllerchange', () => resolve(true));
    // The worker replies only to refuse.
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(false);
    waiting.postMessage('activate', [port2]);
    setTimeout(resolve, UPDATE_TIMEOUT_MS, false);
  });
}

/** Installs or updates the offline copy, and marks the document when one is available. */
async function cacheForOffline() {
  // Readers of a page that embeds a player have not asked for all the lessons.
  if (!workerUrl || document.documentElement.hasAttribute('data-embedded') || !navigator.serviceWorker) return;
  navigator.serviceWorker.ready.then(() => document.documentElement.toggleAttribute('data-offline-ready', true));
  const registration = await navigator.serviceWorker.register(workerUrl, { updateViaCache: 'none' });
  // The browser's own check for an update may come much later.
  if (registration.active) await registration.update();
}

async function start() {
  if (typeof WebAssembly !== 'object') return showError('browser');
  if (workerUrl && location.protocol === 'file:') return showError('file');
  const loading = Promise.allSettled([importBindings(), download()]);
  // Private windows and sandboxed frames may deny access to service workers.
  if (await applyUpdate().catch(() => false)) return location.reload();
  const [bindings, module] = await loading;
  if (bindings.status === 'rejected') return showError('download', bindings.reason);
  if (module.status === 'rejected') return showError('download', module.reason);
  try {
    const wasm = await bindings.value.default({ module_or_path: await module.value.compiled });
    // Trunk's own start-up script provides these two.
    Object.assign(window, { wasmBindings: bindings.value });
    dispatchEvent(new CustomEvent('TrunkApplicationStarted', { detail: { wasm } }));
  } catch (error) {
    return showError('browser', error);
  }
  // Without a service worker the page still works online.
  await cacheForOffline().catch(() => {});
}

start();
