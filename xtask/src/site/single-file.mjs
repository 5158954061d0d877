// Packs the page and all its files into one HTML document that works from `file://`.
import { Script } from 'node:vm';
import { gzipSync } from 'node:zlib';

import { jsonElement, loaderSource, replace, withPolicy } from './html.mjs';

/** File name of the document. */
export const SINGLE_FILE = 'lockstep-offline.html';

/**
 * Combines worker.js and the module's bindings into one classic script. On `file://` WebKit does
 * not let a worker import anything, even a blob URL that the worker has created.
 * @param {string} worker
 * @param {string} bindings The ES module that wasm-bindgen generates.
 */
function selfContainedWorker(worker, bindings) {
  const exportsAsResult = (/** @type {string} */ list) => `return { default: ${/([\w$]+) as default/.exec(list)?.[1]} };`;
  // The URL only locates the wasm file, which the worker does not download.
  const body = replace(bindings, /\bexport\s*\{[^}]* as default\b[^}]*\}/, exportsAsResult).replaceAll('import.meta.url', 'location.href');
  const source = `'use strict';\nconst bindings = (() => {\n${body}\n})();\n${replace(worker, 'await import(script)', () => 'bindings')}`;
  // Fails the build if other module syntax remains.
  new Script(source, { filename: 'worker.js of the single file' });
  return source;
}

/**
 * @param {string} html The page with its loader, and without a Content Security Policy.
 * @param {Map<string, Buffer>} files The page's other files, by path.
 * @param {string} bindings The source of the module's JavaScript bindings.
 */
export function singleFile(html, files, bindings) {
  const encode = (/** @type {Buffer | string} */ content) => gzipSync(content).toString('base64');
  const packed = Object.fromEntries([...files].map(([path, content]) => [path, encode(content)]));
  packed['worker.js'] = encode(selfContainedWorker(String(files.get('worker.js')), bindings));
  const withoutRequests = html
    .replace(/<link[^>]*\brel="?(module)?preload\b[^>]*>/g, '')
    .replace(/url\("?([^")]+\.woff2)"?\)/g, (_, path) => `url(data:font/woff2;base64,${files.get(path)?.toString('base64')})`);
  const embedded = `${jsonElement('lockstep-files', packed)}<script type="module">${loaderSource('embedded-files.js')}</script>`;
  // After the loading screen, which can then be painted before the data is parsed.
  const document = replace(withoutRequests, '<script type="application/json" id="lockstep-module">', (loader) => embedded + loader);
  return withPolicy(document, 'single-file');
}
