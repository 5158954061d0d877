// Builds the static opening scene that the HTML shows while the WebAssembly module downloads.
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';

/**
 * @typedef {object} RenderJob
 * @property {string} domLibrary Path of Happy DOM.
 * @property {string} script Source of the module's JavaScript bindings.
 * @property {WebAssembly.Module} module
 * @property {string} language
 * @property {number} width Width of the diagram, in pixels.
 * @property {number} height
 */

const LANGUAGES = ['en', 'zh-CN'];

/** Diagram sizes for a phone, a tablet, a laptop and a desktop; `www/loader/screen.css` chooses one and scales it. */
const LAYOUTS = [
  { name: 'phone', width: 390, height: 566 },
  { name: 'narrow', width: 768, height: 568 },
  { name: 'low', width: 1366, height: 418 },
  { name: 'wide', width: 1440, height: 668 },
];

/** Returns the path of Happy DOM, or `undefined` if set-up has not installed it. */
export function findDomLibrary() {
  try {
    return createRequire(new URL('../../../tests/e2e/', import.meta.url)).resolve('happy-dom');
  } catch {
    return undefined;
  }
}

/**
 * The page can start only once in a thread.
 * @param {RenderJob} workerData
 * @returns {Promise<{ heading: string, diagram: string }>}
 */
async function render(workerData) {
  const worker = new Worker(new URL('render-scene.mjs', import.meta.url), { workerData });
  const [scene] = await once(worker, 'message');
  await worker.terminate();
  return scene;
}

/**
 * Returns the markup of the heading and of the diagrams, in every language.
 * @param {string} domLibrary
 * @param {string} script
 * @param {Buffer} wasm
 */
export async function openingScene(domLibrary, script, wasm) {
  const module = await WebAssembly.compile(new Uint8Array(wasm));
  const markup = { heading: '', diagrams: '' };
  for (const language of LANGUAGES) {
    const scenes = await Promise.all(LAYOUTS.map(({ width, height }) => render({ domLibrary, script, module, language, width, height })));
    markup.heading += `<h1 class="opening" lang="${language}">${scenes[0].heading}</h1>`;
    scenes.forEach(({ diagram }, index) => {
      markup.diagrams += `<div class="opening opening-diagram is-${LAYOUTS[index].name}" lang="${language}" aria-hidden="true">${diagram}</div>`;
    });
  }
  return markup;
}
