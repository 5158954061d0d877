// Replaces the module in trunk's output with a first module and chunks; see src/page/web/root/chunk.rs. The
// splitter has to run before wasm-bindgen, where trunk has no hook, so that step is repeated here.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { loaderSource } from './html.mjs';

/**
 * What `cargo xtask` passes in the environment. Each tool is a command with its first arguments.
 * @typedef {{ module: string, splitter: string[], wasmBindgen: string[], wasmOpt: string[] }} Tools
 */

/** -Oz gives a smaller file but a larger download: functions sorted by name compress better. */
const WASM_OPT_ARGUMENTS = ['-O1', '--reorder-functions-by-name'];

/** The features that rustc uses by default. The splitter does not list them in the chunk. */
const FEATURES = ['bulk-memory', 'multivalue', 'mutable-globals', 'nontrapping-float-to-int', 'reference-types', 'sign-ext'];

/** The imports of the splitter's own loader, which neither the single file nor a worker could use. */
const LOADER_IMPORT = /^import \* as (\w+) from ["']\.\/__wasm_split\.js["'];?$/gm;

/**
 * @param {string[]} command
 * @param {string[]} args
 */
const run = ([program, ...first], args) => promisify(execFile)(program, [...first, ...args]);

/**
 * Returns the bindings, and the modules by the end of their file names.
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

  // The splitter numbers the module with the code that both chunks use.
  const shared = readdirSync(scratch).find((name) => /^chunk_\d+\.wasm$/.test(name)) ?? 'chunk_N.wasm';
  const files = Object.entries({ bg: 'main_bg.wasm', shared, lesson: 'split_lesson.wasm', chunk: 'split_chunk.wasm' });
  const modules = await Promise.all(files.map(async ([suffix, name]) => ({ suffix, content: await optimize(name) })));

  const loader = `${loaderSource('chunk.js').replace('export ', '')}const chunkImports = chunkLoader('main', () => wasm);\n`;
  const original = readFileSync(at('main.js'), 'utf8');
  const bindings = original.replace(LOADER_IMPORT, 'const $1 = chunkImports;');
  if (bindings === original) throw new Error('The bindings do not import the loader of the splitter');
  return { bindings: loader + bindings, modules };
}

/**
 * Rewrites the module's files in a folder, and their names in its index.html.
 * @param {string} folder The unmodified output of trunk.
 * @param {Tools} tools
 */
export async function split(folder, tools) {
  const scratch = mkdtempSync(join(tmpdir(), 'lockstep-split-'));
  const { bindings, modules } = await buildParts(tools, scratch).finally(() => rmSync(scratch, { recursive: true }));
  const whole = readdirSync(folder).find((name) => name.endsWith('_bg.wasm'))?.replace('_bg.wasm', '');
  if (!whole) throw new Error(`${folder} has no module: it must hold the unmodified output of trunk`);
  for (const suffix of ['.js', '_bg.wasm']) rmSync(join(folder, whole + suffix));
  // The files work only together, so they share one digest.
  const digest = modules.reduce((hash, { content }) => hash.update(content), createHash('sha256').update(bindings));
  const stem = `lockstep-page-${digest.digest('hex').slice(0, 16)}`;
  writeFileSync(join(folder, `${stem}.js`), bindings.replace(/(?<=')main(?=(_bg\.wasm)?')/g, stem));
  for (const { suffix, content } of modules) writeFileSync(join(folder, `${stem}_${suffix}.wasm`), content);
  const html = join(folder, 'index.html');
  writeFileSync(html, readFileSync(html, 'utf8').replaceAll(whole, stem));
}
