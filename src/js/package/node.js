// Entry point for Node.js, whose `fetch` does not read files.
import { readFile } from 'node:fs/promises';
import { createLoad } from './simulation.js';

export { LockstepError } from './simulation.js';

export const load = createLoad(() => readFile(new URL('./engine_bg.wasm', import.meta.url)));
