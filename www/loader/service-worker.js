// Serves the page from a cache that holds exactly one build. The build prepends the manifest.

/**
 * The parts of a service worker's global scope that are used here; the DOM types lack them.
 * @typedef {{ waitUntil(work: Promise<unknown>): void }} Extendable
 * @typedef {object} Scope
 * @property {{ version: string, digests: Record<string, string> }} lockstepManifest
 * @property {ServiceWorkerRegistration} registration
 * @property {{ claim(): Promise<void>, matchAll(options: object): Promise<{ url: string }[]> }} clients
 * @property {() => Promise<void>} skipWaiting
 * @property {(event: Extendable) => void} oninstall
 * @property {(event: Extendable) => void} onactivate
 * @property {(event: Extendable & MessageEvent) => void} onmessage
 * @property {(event: { request: Request, respondWith(response: Promise<Response>): void }) => void} onfetch
 */

const worker = /** @type {Scope} */ (/** @type {unknown} */ (self));
const { version, digests } = worker.lockstepManifest;
const { scope } = worker.registration;

// Several sites may share an origin, and with it the cache storage.
const PREFIX = `lockstep ${scope} `;
const CACHE = PREFIX + version;

/**
 * Returns the URL under which a resource is cached: without query and fragment, and with the page
 * at its folder, because some hosts redirect `index.html`.
 * @param {string} resource
 */
function cacheKey(resource) {
  const { origin, pathname } = new URL(resource, scope);
  return origin + pathname === `${scope}index.html` ? scope : origin + pathname;
}

const integrities = new Map(Object.entries(digests).map(([path, digest]) => [cacheKey(path), digest]));

// `addAll` stores nothing unless every file arrives with the digest of this build. After a failure
// the previous version stays in use, and the browser tries again on the next visit.
worker.oninstall = (event) => {
  const requests = [...integrities].map(([url, integrity]) => new Request(url, { integrity, cache: 'no-cache' }));
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(requests)));
};

// A page that is starting asks an update to take over. Other open pages still need the old files.
worker.onmessage = (event) => {
  const activate = async () => {
    const windows = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
    if (windows.filter(({ url }) => cacheKey(url) === scope).length > 1) event.ports[0].postMessage('in use');
    else await worker.skipWaiting();
  };
  if (event.data === 'activate') event.waitUntil(activate());
};

worker.onactivate = (event) => {
  const takeOver = async () => {
    const outdated = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
    await Promise.all(outdated.map((name) => caches.delete(name)));
    // The first visit then works offline without a reload.
    await worker.clients.claim();
  };
  event.waitUntil(takeOver());
};

worker.onfetch = (event) => {
  const { request } = event;
  const key = cacheKey(request.url);
  if (request.method !== 'GET' || !integrities.has(key)) return;
  event.respondWith(caches.match(key, { cacheName: CACHE, ignoreVary: true }).then((cached) => cached ?? fetch(request)));
};
