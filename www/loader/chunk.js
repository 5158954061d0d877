// Loads the chunk of a split module. The build puts this file into the module's bindings.

/**
 * Returns the import through which the first module asks for the chunk.
 * @param {string} path
 * @param {() => WebAssembly.Exports} firstModule Returns the exports of the first module.
 */
export function chunkLoader(path, firstModule) {
  // The page passes its compiled chunk on to workers.
  const scope = /** @type {{ lockstepChunk?: WebAssembly.Module }} */ (globalThis);

  async function instantiate() {
    if (!scope.lockstepChunk) {
      const response = await fetch(path);
      if (!response.ok) throw new Error(`${path}: HTTP status ${response.status}`);
      scope.lockstepChunk = await WebAssembly.compile(await response.arrayBuffer());
    }
    await WebAssembly.instantiate(scope.lockstepChunk, { __wasm_split: firstModule() });
  }

  return {
    /**
     * @param {number} callback The index of a function that takes `data` and the outcome.
     * @param {number} data
     */
    async __wasm_split_load_chunk(callback, data) {
      let isLoaded = true;
      try {
        await instantiate();
      } catch (error) {
        console.error(error);
        isLoaded = false;
      }
      /** @type {WebAssembly.Table} */ (firstModule().__indirect_function_table).get(callback)(data, isLoaded);
    },
  };
}
