// Code blocks of the documentation, so that tests run them as they are written.
import { readFileSync } from 'node:fs';

/** Returns the code blocks of one language in `docs/PAGE.md`. */
export function snippets(page, language) {
  const text = readFileSync(new URL(`../../docs/${page}.md`, import.meta.url), 'utf8').replaceAll('\r\n', '\n');
  return [...text.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\`$`, 'gms'))].map((match) => match[1]);
}
