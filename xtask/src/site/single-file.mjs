// Packs the page and all its files into one HTML document that works from `file://`.
import { gzipSync } from 'node:zlib';

import { jsonElement, loaderSource, replace, withPolicy } from './html.mjs';

/** File name of the document. */
export const SINGLE_FILE = 'lockstep-offline.html';

/**
 * @param {string} html The page with its loader, and without a Content Security Policy.
 * @param {Map<string, Buffer>} files The page's other files, by path.
 */
export function singleFile(html, files) {
  const encode = (/** @type {Buffer} */ content) => gzipSync(content).toString('base64');
  const packed = Object.fromEntries([...files].map(([path, content]) => [path, encode(content)]));
  const withoutRequests = html
    .replace(/<link[^>]*\brel="?(module)?preload\b[^>]*>/g, '')
    .replace(/url\("?([^")]+\.woff2)"?\)/g, (_, path) => `url(data:font/woff2;base64,${files.get(path)?.toString('base64')})`);
  const embedded = `${jsonElement('lockstep-files', packed)}<script type="module">${loaderSource('embedded-files.js')}</script>`;
  // After the loading screen, which can then be painted before the data is parsed.
  const document = replace(withoutRequests, '<script type="application/json" id="lockstep-module">', (loader) => embedded + loader);
  return withPolicy(document, 'single-file');
}
