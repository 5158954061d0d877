// Turns the output of trunk into the finished site: splits the module if `cargo xtask` asks for it,
// adds the loading screen and a Content Security Policy to index.html, and writes the service worker
// and the single-file copy.
//
// Usage: node xtask/src/site/finish.mjs [FOLDER]
// xtask/src/trunk_hook.rs runs it on trunk's staging folder.
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';

import { jsonElement, loaderSource, replace, withPolicy } from './html.mjs';
import { PREVIEW, previewImage, withPreview } from './link-preview.mjs';
import { findDomLibrary, openingScene } from './opening-scene.mjs';
import { SERVICE_WORKER, serviceWorker } from './service-worker.mjs';
import { SINGLE_FILE, singleFile } from './single-file.mjs';
import { split } from './split.mjs';

/** Files that the page never requests, and that some hosts do not serve unchanged. */
const NOT_NEEDED = /(^|\/)\.|\.(md|py)$/;

/** The script with which trunk starts the module. */
const TRUNK_SCRIPT = /<script type="?module"?[^>]*>\s*import init\b.*?<\/script>/s;

/**
 * Reads the files that the page may request, by path.
 * @param {string} folder
 */
function readAssets(folder) {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll(sep, '/'));
  const isAsset = (/** @type {string} */ path) =>
    !['index.html', SERVICE_WORKER, SINGLE_FILE].includes(path) && !NOT_NEEDED.test(path) && statSync(join(folder, path)).isFile();
  return new Map(paths.filter(isAsset).sort().map((path) => [path, readFileSync(join(folder, path))]));
}

/**
 * Finds the WebAssembly module and its JavaScript bindings that trunk's script names.
 * @param {string} html
 * @param {Map<string, Buffer>} assets
 */
function findModule(html, assets) {
  const start = TRUNK_SCRIPT.exec(html)?.[0] ?? '';
  const find = (/** @type {string} */ extension) => {
    const found = [...assets].find(([path]) => path.endsWith(extension) && start.includes(`/${path}`));
    if (!found) throw new Error(`index.html loads no ${extension} file: the folder must hold the unmodified output of trunk`);
    return { path: found[0], content: found[1] };
  };
  return { script: find('.js'), wasm: find('.wasm') };
}

/**
 * Replaces trunk's script and the content of `#app` with the loader and the loading screen.
 * @param {string} html
 * @param {Map<string, Buffer>} assets
 */
async function withLoader(html, assets) {
  const { script, wasm } = findModule(html, assets);
  const domLibrary = findDomLibrary();
  if (!domLibrary) console.warn('The opening scene is left out: run `cargo xtask setup` to install Happy DOM.');
  const scene = domLibrary ? await openingScene(domLibrary, script.content.toString(), wasm.content) : undefined;
  let screen = loaderSource('screen.html').replace(/^\s+/gm, '');
  screen = replace(screen, '<!-- heading -->', () => scene?.heading ?? '');
  screen = replace(screen, '<!-- diagrams -->', () => scene?.diagrams ?? '');
  const head = `<style>${loaderSource('screen.css')}</style><script>${loaderSource('preferences.js')}${loaderSource('zoom.js')}</script>`;
  const module = jsonElement('lockstep-module', { script: `./${script.path}`, wasm: `./${wasm.path}`, bytes: wasm.content.length });
  const body = `<div id="app">${screen}</div>${module}<script type="module">${loaderSource('start.js')}</script>`;
  const withHead = replace(html, TRUNK_SCRIPT, () => head);
  return replace(withHead, /<div id="?app"?>.*?(?=<noscript>)/s, () => body);
}

/** @param {string} folder */
async function finish(folder) {
  const write = (/** @type {string} */ name, /** @type {string | Buffer} */ content) => writeFileSync(join(folder, name), content);
  const original = readFileSync(join(folder, 'index.html'), 'utf8');
  const assets = readAssets(folder);
  const html = await withLoader(original, assets);
  // Only `trunk serve` adds a script with this placeholder.
  if (original.includes('__TRUNK_ADDRESS__')) {
    write('index.html', withPolicy(html, 'live-reload'));
    write(SERVICE_WORKER, loaderSource('unregister.js'));
    return;
  }
  const marker = `<meta name="lockstep-service-worker" content="${SERVICE_WORKER}">`;
  const site = process.env.LOCKSTEP_SITE_URL;
  const hosted = withPolicy(replace(site ? withPreview(html, site) : html, '<title>', (title) => marker + title), 'hosted');
  if (site) write(PREVIEW, previewImage());
  write('index.html', hosted);
  write(SERVICE_WORKER, serviceWorker(new Map([['index.html', Buffer.from(hosted)], ...assets])));
  write(SINGLE_FILE, singleFile(html, assets, findModule(original, assets).script.content.toString()));
}

const folder = process.argv[2] ?? process.env.TRUNK_STAGING_DIR;
if (folder) {
  if (process.env.LOCKSTEP_SPLIT) await split(folder, JSON.parse(process.env.LOCKSTEP_SPLIT));
  await finish(folder);
} else {
  console.error('usage: node xtask/src/site/finish.mjs FOLDER');
  process.exitCode = 2;
}
