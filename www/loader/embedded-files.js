// Serves the files that are packed into the single-file copy, by replacing `fetch` and `Worker`.
// Browsers do not let a document on `file://` read the files beside it.

const element = document.getElementById('lockstep-files');
/** Gzipped contents in Base64, by path. @type {Map<string, string>} */
const files = new Map(Object.entries(JSON.parse(element?.textContent ?? '')));
element?.replaceChildren();

const folder = new URL('./', location.href).href;

/** @param {string | URL} url */
function read(url) {
  const packed = files.get(new URL(url, folder).href.replace(folder, ''));
  if (packed === undefined) return new Response(null, { status: 404 });
  const text = atob(packed);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index += 1) bytes[index] = text.charCodeAt(index);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')));
}

/** @param {string} path */
const readScript = async (path) => new Blob([await read(path).text()], { type: 'text/javascript' });

// On `file://` Chromium starts only classic workers, and they cannot import a blob URL of the page.
// worker.js runs as a classic script too, and accepts the bindings as a blob.
async function replaceWorker() {
  const { script } = JSON.parse(document.getElementById('lockstep-module')?.textContent ?? '');
  const [worker, bindings] = await Promise.all([readScript('worker.js'), readScript(script)]);
  const url = URL.createObjectURL(worker);
  window.Worker = class extends Worker {
    constructor() {
      super(url);
    }

    /** @param {object} start */
    postMessage(start) {
      super.postMessage({ ...start, script: bindings });
    }
  };
}

const workerReplaced = replaceWorker();

window.fetch = async (resource) => {
  await workerReplaced;
  return read(resource instanceof Request ? resource.url : resource);
};
