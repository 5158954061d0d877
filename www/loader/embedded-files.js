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

// On `file://` Chromium starts only classic workers, so the packed worker.js is a classic script.
async function replaceWorker() {
  const url = URL.createObjectURL(new Blob([await read('worker.js').text()], { type: 'text/javascript' }));
  window.Worker = class extends Worker {
    constructor() {
      super(url);
    }
  };
}

const workerReplaced = replaceWorker();

window.fetch = async (resource) => {
  await workerReplaced;
  return read(resource instanceof Request ? resource.url : resource);
};
