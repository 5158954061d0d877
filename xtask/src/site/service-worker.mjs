// Generates the service worker for a set of files.
import { digest, loaderSource } from './html.mjs';

/** File name of the service worker. */
export const SERVICE_WORKER = 'service-worker.js';

/**
 * Returns the source of a service worker that caches these files. Any change to a file changes
 * the source, which is how browsers detect an update.
 * @param {Map<string, Buffer>} files Contents by path, relative to the page.
 */
export function serviceWorker(files) {
  const source = loaderSource(SERVICE_WORKER);
  const digests = Object.fromEntries([...files].map(([path, content]) => [path, digest(content)]));
  const version = digest(source + JSON.stringify(digests));
  return `self.lockstepManifest = ${JSON.stringify({ version, digests })};\n${source}`;
}
