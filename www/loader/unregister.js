// Takes the place of the service worker under `trunk serve`. If a hosted build was once opened at
// the same address, this removes its offline copy and reloads its pages from the server.

/**
 * @typedef {object} Scope
 * @property {ServiceWorkerRegistration} registration
 * @property {{ matchAll(options: object): Promise<{ postMessage(message: string): void }[]> }} clients
 * @property {() => Promise<void>} skipWaiting
 * @property {() => void} oninstall
 * @property {(event: { waitUntil(work: Promise<unknown>): void }) => void} onactivate
 */

const worker = /** @type {Scope} */ (/** @type {unknown} */ (self));

async function unregister() {
  const own = (await caches.keys()).filter((name) => name.startsWith(`lockstep ${worker.registration.scope} `));
  await Promise.all(own.map((name) => caches.delete(name)));
  await worker.registration.unregister();
  for (const client of await worker.clients.matchAll({ type: 'window' })) client.postMessage('reload');
}

worker.oninstall = () => worker.skipWaiting();
worker.onactivate = (event) => event.waitUntil(unregister());
