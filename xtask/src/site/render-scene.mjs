// Worker thread that starts the page in a simulated DOM, as on a first visit, and posts the
// first scene's question and diagram. The opening scene thus comes from the page's own drawing code.
import { createRequire } from 'node:module';
import { setImmediate } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';

/** @type {import('./opening-scene.mjs').RenderJob} */
const { domLibrary, script, module, language, width, height } = workerData;

/** More than the page needs to measure its diagram and settle. */
const FRAMES = 60;

/** @type {typeof import('happy-dom')} */
const { Window } = createRequire(import.meta.url)(domLibrary);

// With reduced motion the scene shows its outcome. No request is made to this URL.
const window = new Window({ url: 'http://localhost/', width, height, settings: { device: { prefersReducedMotion: 'reduce' } } });
const { document } = window;
window.localStorage.setItem('lockstep.locale', language);
document.body.innerHTML = '<div id="app"></div>';

// The simulated DOM has no layout and no display, so sizes and frames are supplied here.
/** @type {((time: number) => void)[]} */
const nextFrame = [];
Object.defineProperties(window.HTMLElement.prototype, { clientWidth: { value: width }, offsetHeight: { value: height } });
Object.assign(window, {
  requestAnimationFrame: (/** @type {(time: number) => void} */ callback) => nextFrame.push(callback),
  ResizeObserver: class {
    /** @param {(entries: never[]) => void} callback */
    constructor(callback) {
      this.observe = () => nextFrame.push(() => callback([]));
      this.disconnect = () => {};
    }
  },
});

// The bindings look up the window and the DOM classes as globals.
for (const name of Object.getOwnPropertyNames(window)) {
  if (/^[A-Z]/.test(name) && !(name in globalThis)) Reflect.set(globalThis, name, Reflect.get(window, name));
}
Object.assign(globalThis, { self: window, window, Window, Event: window.Event, EventTarget: window.EventTarget });

// The scene must not depend on the chunk, so its download never ends.
globalThis.fetch = () => new Promise(() => {});

const { default: init } = await import(`data:text/javascript,${encodeURIComponent(script)}`);
await init({ module_or_path: module });
for (let frame = 0; frame < FRAMES; frame += 1) {
  for (const callback of nextFrame.splice(0)) callback(frame * 16);
  await setImmediate();
}

const heading = document.querySelector('.welcome h1');
const layers = [...document.querySelectorAll('.stage-canvas > svg')];
if (!heading || layers.length === 0) throw new Error('the page did not show the first scene');

// The picture is static: drop the hooks of the interactive diagram.
for (const element of layers.flatMap((layer) => [...layer.querySelectorAll('*')])) {
  for (const { name, value } of [...element.attributes]) {
    if (name.startsWith('data-') || value === '') element.removeAttribute(name);
  }
}
const viewBox = layers[0].getAttribute('viewBox');
const shapes = layers.map((layer) => layer.innerHTML.replaceAll('<g></g>', '')).join('');
parentPort?.postMessage({ heading: heading.innerHTML, diagram: `<svg viewBox="${viewBox}">${shapes}</svg>` });
