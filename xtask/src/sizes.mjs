// Prints what a built page weighs: for each kind of file, and of all that a first
// visit loads, the bytes as they are, by gzip and by Brotli, both at their best.
import { readdirSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';

const folder = process.argv[1];
const kinds = ['.html', '.css', '.js', '.wasm', '.woff2'];

function brotli(bytes) {
  const { BROTLI_PARAM_QUALITY, BROTLI_PARAM_SIZE_HINT } = constants;
  const params = { [BROTLI_PARAM_QUALITY]: 11, [BROTLI_PARAM_SIZE_HINT]: bytes.length };
  return brotliCompressSync(bytes, { params });
}

function row(name, sizes) {
  const kib = sizes.map((bytes) => (bytes / 1024).toFixed(1).padStart(9));
  return `${name.padEnd(6)}${kib.join('')}`;
}

const total = [0, 0, 0];
const lines = [];
const measure = (bytes) => [bytes.length, gzipSync(bytes, { level: 9 }).length, brotli(bytes).length];
const files = readdirSync(folder, { recursive: true });
const isChunk = (name) => /_(shared|lesson|chunk)\.wasm$/.test(name);
for (const kind of kinds) {
  const sum = [0, 0, 0];
  for (const file of files.filter((name) => extname(name) === kind && !isChunk(name) && name !== 'lockstep-offline.html')) {
    measure(readFileSync(join(folder, file))).forEach((size, at) => {
      sum[at] += size;
      total[at] += size;
    });
  }
  if (sum[0] > 0) lines.push(row(kind.slice(1), sum));
}
// Each line includes the one before it.
const stages = [['first', [], 1_000], ['lesson', ['_shared.wasm', '_lesson.wasm'], 1_300], ['all', ['_chunk.wasm']]];
for (const [name, suffixes, limitKib] of stages) {
  for (const file of files.filter((file) => suffixes.some((suffix) => file.endsWith(suffix)))) {
    measure(readFileSync(join(folder, file))).forEach((size, at) => (total[at] += size));
  }
  const verdict = limitKib ? `  limit ${limitKib} ${total[2] <= limitKib * 1024 ? 'met' : 'MISSED'}` : '';
  lines.push(row(name, total) + verdict);
}
console.log(['KiB         raw     gzip   brotli', ...lines].join('\n'));
