// Replaces the module in trunk's output with a first module and a chunk; see src/app/chunk.rs. The
// splitter has to run before wasm-bindgen, where trunk has no hook, so that step is repeated here.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { loaderSource, replace } from './html.mjs';

/**
 * What `cargo xtask` passes in the environment. Each tool is a command with its first arguments.
 * @typedef {{ module: string, splitter: string[], wasmBindgen: string[], wasmOpt: string[] }} Tools
 */

/** -Oz gives a smaller file but a larger download: functions sorted by name compress better. */
const WASM_OPT_ARGUMENTS = ['-O1', '--reorder-functions-by-name'];

/** The features that rustc uses by default. The splitter does not list them in the chunk. */
const FEATURES = ['bulk-memory', 'multivalue', 'mutable-globals', 'nontrapping-float-to-int', 'reference-types', 'sign-ext'];

/** The import of the splitter's own loader, which neither the single file nor a worker could use. */
const LOADER_IMPORT = /^import \* as (\w+) from ["']\.\/__wasm_split\.js["'];?$/m;

/**
 * @param {string[]} command
 * @param {string[]} args
 */
const run = ([program, ...first], args) => promisify(execFile)(program, [...first, ...args]);

/**
 * Returns the bindings, the first module and the chunk.
 * @param {Tools} tools
 * @param {string} scratch An empty folder.
 */
async function buildParts({ module, splitter, wasmBindgen, wasmOpt }, scratch) {
  const at = (/** @type {string} */ name) => join(scratch, name);
  const optimize = async (/** @type {string} */ name) => {
    await run(wasmOpt, [at(name), ...WASM_OPT_ARGUMENTS, ...FEATURES.map((feature) => `--enable-${feature}`), '--output', at(name)]);
    return readFileSync(at(name));
  };
  await run(splitter, [module, scratch]);
  await run(wasmBindgen, [at('main.wasm'), '--target=web', '--keep-lld-exports', '--no-typescript', '--out-dir', scratch]);
  const [first, chunk] = await Promise.all([optimize('main_bg.wasm'), optimize('split_chunk.wasm')]);
  const loader = (/** @type {string} */ line) =>
    `${loaderSource('chunk.js').replace('export ', '')}const ${LOADER_IMPORT.exec(line)?.[1]} = chunkLoader('main_chunk.wasm', () => wasm);`;
  return { bindings: replace(readFileSync(at('main.js'), 'utf8'), LOADER_IMPORT, loader), first, chunk };
}

/**
 * Rewrites the module's files in a folder, and their names in its index.html.
 * @param {string} folder The unmodified output of trunk.
 * @param {Tools} tools
 */
export async function split(folder, tools) {
  const scratch = mkdtempSync(join(tmpdir(), 'lockstep-split-'));
  const { bindings, first, chunk } = await buildParts(tools, scratch).finally(() => rmSync(scratch, { recursive: true }));
  const whole = readdirSync(folder).find((name) => name.endsWith('_bg.wasm'))?.replace('_bg.wasm', '');
  if (!whole) throw new Error(`${folder} has no module: it must hold the unmodified output of trunk`);
  for (const suffix of ['.js', '_bg.wasm']) rmSync(join(folder, whole + suffix));
  // The three files work only together, so they share one digest.
  const stem = `lockstep-page-${createHash('sha256').update(bindings).update(first).update(chunk).digest('hex').slice(0, 16)}`;
  writeFileSync(join(folder, `${stem}.js`), bindings.replace(/\bmain(?=_(bg|chunk)\.wasm')/g, stem));
  writeFileSync(join(folder, `${stem}_bg.wasm`), first);
  writeFileSync(join(folder, `${stem}_chunk.wasm`), chunk);
  const html = join(folder, 'index.html');
  writeFileSync(html, readFileSync(html, 'utf8').replaceAll(whole, stem));
}
