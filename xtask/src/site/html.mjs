// Text operations on the HTML that trunk writes, minified or not.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';

/**
 * Reads a file of `www/loader`. Line endings are normalized as the HTML parser does, so that
 * hashes of inline scripts match.
 * @param {string} name
 */
export const loaderSource = (name) => readFileSync(new URL(`../../../www/loader/${name}`, import.meta.url), 'utf8').replaceAll('\r\n', '\n');

/**
 * Returns the Subresource Integrity digest of some content.
 * @param {string | Buffer} content
 */
export const digest = (content) => `sha256-${createHash('sha256').update(content).digest('base64')}`;

/**
 * Replaces the first match, and fails if there is none.
 * @param {string} text
 * @param {string | RegExp} pattern
 * @param {(match: string) => string} replacement
 */
export function replace(text, pattern, replacement) {
  if (typeof pattern === 'string' ? !text.includes(pattern) : !pattern.test(text)) {
    throw new Error(`cannot find ${pattern}: the folder must hold the unmodified output of trunk`);
  }
  return text.replace(pattern, replacement);
}

/**
 * Returns an inert element that holds a value as JSON.
 * @param {string} id
 * @param {unknown} value
 */
export const jsonElement = (id, value) => `<script type="application/json" id="${id}">${JSON.stringify(value).replaceAll('<', '\\u003c')}</script>`;

/**
 * Adds a Content Security Policy that allows the document's inline scripts by their hashes.
 * @param {string} html The final document; a later change to a script would block it.
 * @param {'hosted' | 'single-file' | 'live-reload'} kind
 */
export function withPolicy(html, kind) {
  const scripts = [...html.matchAll(/<script([^>]*)>(.*?)<\/script>/gs)].filter(([, attributes]) => !attributes.includes('application/json'));
  const own = kind === 'single-file' ? 'blob:' : "'self'";
  // `trunk serve` rewrites its script for each request, and that script opens a WebSocket.
  const inline = kind === 'live-reload' ? "'unsafe-inline'" : scripts.map(([, , source]) => `'${digest(source)}'`).join(' ');
  const policy = [
    "default-src 'none'",
    `script-src ${own} 'wasm-unsafe-eval' ${inline}`,
    `worker-src ${own}`,
    `connect-src ${own}${kind === 'live-reload' ? ' ws: wss:' : ''}`,
    // The diagram and the timeline are positioned with `style` attributes.
    "style-src 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "font-src 'self' data:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  return replace(html, /<meta charset[^>]*>/, (charset) => `${charset}<meta http-equiv="Content-Security-Policy" content="${policy}">`);
}
