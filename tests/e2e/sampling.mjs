// The sample of lessons and display variants that the sweeps test by default.
// `cargo xtask test --full` sets LOCKSTEP_WHOLE, which selects everything.
import { readdirSync } from 'node:fs';

/** Prefixes of the lessons that are always tested. A chapter without one here contributes its first lesson. */
const ALWAYS = ['06-2-invisible-time', '08-3-reset-while-it-runs', 'core-'];

export const isFull = 'LOCKSTEP_WHOLE' in process.env;

/** The ids of all lessons, including the fixed versions. */
export const lessonIds = readdirSync(new URL('../../www/lessons/', import.meta.url))
  .filter((file) => file.endsWith('.scn'))
  .map((file) => file.slice(0, -'.scn'.length))
  .sort();

export const chapterOf = (id) => id.split('-')[0];

/** Returns the lessons whose id begins with `prefix`, and fails if there is none. */
function matching(prefix) {
  const found = lessonIds.filter((id) => id.startsWith(prefix));
  if (found.length === 0) throw new Error(`No lesson id begins with "${prefix}": correct LOCKSTEP_LESSONS or ALWAYS in sampling.mjs.`);
  return found;
}

const always = ALWAYS.flatMap(matching);
const requested = process.env.LOCKSTEP_LESSONS ? process.env.LOCKSTEP_LESSONS.split(',').flatMap((prefix) => matching(prefix.trim())) : null;

/** Returns those of the sorted `ids` that a sweep tests. A fixed version goes with its lesson. */
export function sampleLessons(ids) {
  if (requested) return ids.filter((id) => requested.includes(id));
  if (isFull) return ids;
  const original = (id) => id.replace(/-repaired$/, '');
  return ids.filter((id) => {
    const chapter = ids.filter((other) => chapterOf(other) === chapterOf(id));
    const chosen = chapter.filter((other) => always.includes(other));
    return (chosen.length > 0 ? chosen : [original(chapter[0])]).includes(original(id));
  });
}

/** Returns the cases that pass `isDefault`, or all of them in a full run. */
export const sample = (cases, isDefault) => (isFull ? cases : cases.filter(isDefault));

/**
 * Returns the half of the cases that variant `position` of a test takes, 0 or 1, so that each case is
 * tested once instead of twice. A full run and a run of named lessons get all of them.
 */
export const half = (cases, position) => (requested ? cases : sample(cases, (_, index) => index % 2 === position));

/**
 * Combines two viewports, the wide one first, with both colour schemes and both languages. The
 * sample has each value once, and English where space is tight because its text is longer.
 */
export function displayVariants(viewports) {
  const all = Object.entries(viewports).flatMap(([size, viewport]) =>
    ['light', 'dark'].flatMap((colorScheme) => ['en-US', 'zh-CN'].map((locale) => ({ size, viewport, colorScheme, locale }))),
  );
  const [wide] = Object.keys(viewports);
  return sample(all, ({ size, colorScheme, locale }) => `${colorScheme} ${locale}` === (size === wide ? 'dark zh-CN' : 'light en-US'));
}
