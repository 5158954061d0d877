// The image of link previews. Its address has to be absolute, so only a build that knows the site's has one.
import { readFileSync } from 'node:fs';

import { replace } from './html.mjs';

export const PREVIEW = 'preview.png';

export const previewImage = () => readFileSync(new URL('../../../docs/pictures/scenes.png', import.meta.url));

/**
 * Adds the elements that name the image.
 * @param {string} html
 * @param {string} site The address of the folder that the site is served from.
 */
export function withPreview(html, site) {
  const folder = site.endsWith('/') ? site : `${site}/`;
  if (!/^https?:\/\//.test(folder) || !URL.canParse(folder)) {
    throw new Error(`LOCKSTEP_SITE_URL is "${site}": write the site's whole address, such as https://example.com/lockstep/`);
  }

  const image = new URL(PREVIEW, folder).href.replaceAll('&', '&amp;');
  const elements = `<meta property="og:image" content="${image}"><meta name="twitter:card" content="summary_large_image">`;
  return replace(html, '<title>', (title) => elements + title);
}
