// A copy of the built site on a server that a test or benchmark controls.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { extname } from 'node:path';

const TYPES = { '.html': 'text/html; charset=utf-8', '.js': 'text/javascript', '.wasm': 'application/wasm' };
const FOLDER = '/workshop/';

/** Downloads the service worker and every file that it caches. Returns the contents by path. */
export async function downloadSite(baseURL) {
  const download = async (path) => {
    const response = await fetch(new URL(path, baseURL));
    if (!response.ok) throw new Error(`${path}: HTTP status ${response.status}`);
    return Buffer.from(await response.arrayBuffer());
  };
  const worker = await download('service-worker.js');
  const { digests } = JSON.parse(/\{.*\}/.exec(worker.toString())[0]);
  const files = new Map([['service-worker.js', worker]]);
  for (const path of Object.keys(digests)) files.set(path, await download(path));
  return files;
}

/**
 * Serves files on a free loopback port. `files` may be changed while the server runs, and `send`
 * replaces the writing of a response's body.
 */
export async function serve(files, send = (response, content) => response.end(content)) {
  const server = createServer((request, response) => {
    const path = request.url.split('?')[0].replace(FOLDER, '') || 'index.html';
    if (!files.has(path)) return response.writeHead(404).end();
    response.setHeader('Content-Type', TYPES[extname(path)] ?? 'application/octet-stream');
    return send(response, files.get(path), path);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${server.address().port}${FOLDER}`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
