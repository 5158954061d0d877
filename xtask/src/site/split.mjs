// Replaces the module in trunk's output with a first module and chunks; see src/page/web/root/chunk.rs. The
// splitter has to run before wasm-bindgen, where trunk has no hook, so that step is repeated here.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { withSimilarityNames } from './function-order.mjs';
import { loaderSource } from './html.mjs';

/**
 * What `cargo xtask` passes in the environment. Each tool is a command with its first arguments.
 * @typedef {{ module: string, splitter: string[], wasmBindgen: string[], wasmOpt: string[] }} Tools
 */

/** -Oz gives a smaller file but a larger download: functions sorted by name compress better. */
const CHUNK_PASSES = ['-O1', '--reorder-functions-by-name'];

/** The first module is worth slower passes. Inlining would leave fewer repetitions to compress. */
const FIRST_MODULE_PASSES = [
  '-O2',
  '--low-memory-unused',
  ...['always-inline', 'flexible-inline', 'one-caller-inline'].flatMap((kind) => [`--${kind}-max-function-size`, '0']),
];

/** The name of an import of wasm-bindgen, which ends in a hash. */
const HASHED_IMPORT = /(__wb\w+?_)([0-9a-f]{16})/g;

/** The start of the names of the module and its bindings. From 0.22, trunk hashes each on its own. */
const STEM = /lockstep-page-[0-9a-f]+/g;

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
 * Replaces the hashes of the imports, which do not compress, with numbers of the same length.
 * @param {string} bindings
 * @param {Buffer} module
 */
function withNumberedImports(bindings, module) {
  /** @type {Map<string, string>} */
  const numbered = new Map();
  for (const [name, stem, hash] of bindings.matchAll(HASHED_IMPORT)) {
    const overloads = [...numbered.keys()].filter((other) => other.startsWith(stem));
    if (!numbered.has(name)) numbered.set(name, stem + String(overloads.length).padStart(hash.length, '0'));
  }

  const rename = (/** @type {string} */ text) => text.replace(HASHED_IMPORT, (name) => numbered.get(name) ?? name);
  return { bindings: rename(bindings), module: Buffer.from(rename(module.toString('latin1')), 'latin1') };
}

/**
 * Returns the bindings, and the modules by the end of their file names.
 * @param {Tools} tools
 * @param {string} scratch An empty folder.
 */
async function buildParts({ module, splitter, wasmBindgen, wasmOpt }, scratch) {
  const at = (/** @type {string} */ name) => join(scratch, name);
  const optimize = async (/** @type {string} */ name, /** @type {string[]} */ passes) => {
    await run(wasmOpt, [at(name), ...passes, ...FEATURES.map((feature) => `--enable-${feature}`), '--output', at(name)]);
    return readFileSync(at(name));
  };
  const optimizeFirst = async (/** @type {string} */ name) => {
    writeFileSync(at(name), withSimilarityNames(await optimize(name, FIRST_MODULE_PASSES)));
    return withNumberedImports(readFileSync(at('main.js'), 'utf8'), await optimize(name, ['--reorder-functions-by-name']));
  };
  await run(splitter, [module, scratch]);
  await run(wasmBindgen, [at('main.wasm'), '--target=web', '--keep-lld-exports', '--no-typescript', '--out-dir', scratch]);

  // The splitter numbers the module with the code that both chunks use.
  const shared = readdirSync(scratch).find((name) => /^chunk_\d+\.wasm$/.test(name)) ?? 'chunk_N.wasm';
  const files = Object.entries({ shared, lesson: 'split_lesson.wasm', chunk: 'split_chunk.wasm' });
  const [first, ...chunks] = await Promise.all([
    optimizeFirst('main_bg.wasm'),
    ...files.map(async ([suffix, name]) => ({ suffix, content: await optimize(name, CHUNK_PASSES) })),
  ]);

  const loader = `${loaderSource('chunk.js').replace('export ', '')}const chunkImports = chunkLoader('main', () => wasm);\n`;
  const bindings = first.bindings.replace(LOADER_IMPORT, 'const $1 = chunkImports;');
  if (bindings === first.bindings) throw new Error('The bindings do not import the loader of the splitter');
  return { bindings: loader + bindings, modules: [{ suffix: 'bg', content: first.module }, ...chunks] };
}

/**
 * Rewrites the module's files in a folder, and their names in its index.html.
 * @param {string} folder The unmodified output of trunk.
 * @param {Tools} tools
 */
export async function split(folder, tools) {
  const scratch = mkdtempSync(join(tmpdir(), 'lockstep-split-'));
  const { bindings, modules } = await buildParts(tools, scratch).finally(() => rmSync(scratch, { recursive: true }));
  const whole = readdirSync(folder).filter((name) => name.match(STEM));
  if (whole.length === 0) throw new Error(`${folder} has no module: it must hold the unmodified output of trunk`);
  for (const name of whole) rmSync(join(folder, name));
  // The files work only together, so they share one digest.
  const digest = modules.reduce((hash, { content }) => hash.update(content), createHash('sha256').update(bindings));
  const stem = `lockstep-page-${digest.digest('hex').slice(0, 16)}`;
  writeFileSync(join(folder, `${stem}.js`), bindings.replace(/(?<=')main(?=(_bg\.wasm)?')/g, stem));
  for (const { suffix, content } of modules) writeFileSync(join(folder, `${stem}_${suffix}.wasm`), content);
  const html = join(folder, 'index.html');
  writeFileSync(html, readFileSync(html, 'utf8').replace(STEM, stem));
}
