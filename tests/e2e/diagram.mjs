// Locators for the diagram. `scope` is the page, or one run of a comparison.
import { expect } from '@playwright/test';

/** The card of each queue. Its offset markers have the same subject. */
export const QUEUE = '.diagram .scene [data-subject^="q"]:has(> .card)';
/** The frame of each consumer, without the task cards and empty slots in it. */
export const CONSUMER = '.diagram .scene [data-subject^="c"]:not([data-of], :has(> .vacancy))';
export const PRODUCER = '.diagram .scene [data-subject^="p"]:has(> .card)';
export const LOCK = '.diagram .scene [data-subject^="k"]:has(> .dial)';
export const TOKEN = '.diagram .scene .tok';
/** The diagram, while it has the timeline and the panel. */
export const WORKBENCH = '.workbench .diagram';

/** Click options for a node, whose centre may be covered by a token. */
export const AT_EDGE = { position: { x: 12, y: 4 } };

/** Everything that is at rest. */
export const scene = (scope) => scope.locator('.stage-canvas > svg:not(.is-moving) > .scene');

/** The tokens of a message. `holder` is a subject or its prefix, such as `q` for any queue. */
export function tokens(scope, label, holder) {
  const held = holder ? `[data-of^="${holder}"]` : '';
  return scope.locator(`${TOKEN}${held}:has(.token-label:text-is("${label}"))`);
}

/** The first token of a message. */
export const token = (scope, label, holder) => tokens(scope, label, holder).first();

/** The texts of a node, without those of its tokens. `subject` may be a prefix. */
export const textsOf = (scope, subject) => scene(scope).locator(`[data-of^="${subject}"]:not(.tok) > text`);

/** The marks on the tokens of a message: `is-hovered`, `is-broken` or `is-different`. */
export async function marksOn(scope, label, kind) {
  const subject = await token(scope, label).getAttribute('data-subject');
  return scope.locator(`.marks .${kind}[data-of="${subject}"]`);
}

export const topicTabs = (scope) => scope.locator('.diagram-tabs[aria-label="Topics"]');
export const groupTabs = (scope) => scope.locator('.diagram-tabs[aria-label="Consumer groups"]');
export const chosenGroup = (scope) => groupTabs(scope).getByRole('button', { pressed: true });

/** A scenario whose diagram is several screens high. Its locks are granted at 1 s. */
export const MANY_QUEUES = `topic orders FIFO 64 queues
group billing reads orders orderly
producer p1 selects by hash
consumer c1 in billing
at 1s p1 sends 60 messages over 30 groups, 400 a second`;

/** Expects the consumer group whose states the diagram's list, the timeline and the panel show. */
export const expectChosenGroup = (page, group) => expect(page.locator('.twin > p')).toHaveText(`status for ${group}`);
