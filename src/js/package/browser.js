// Entry point for browsers and bundlers.
import { createLoad } from './simulation.js';

export { LockstepError } from './simulation.js';

export const load = createLoad(() => fetch(new URL('./engine_bg.wasm', import.meta.url)));
