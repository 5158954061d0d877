// Compares the playground's sentence and counters with the picture.
import { readPicture } from './picture.mjs';

/** A label may be followed by its event, as in "A1 created". */
const LABEL = '(?<label>[A-F]\\d+)(?: \\p{L}+)?';
const CONSUMER = '(?<consumer>c\\d+)';
const QUEUE = '(?<queue>q\\d+)';

const labelsIn = ({ messages, landing }, place) => [...(messages[place] ?? []), ...(landing[place] ?? [])];
const count = (picture, place, label) => labelsIn(picture, place).filter((other) => other === label).length;

/** The statements of the sentence, in both languages, and the picture that each requires. */
const STATEMENTS = {
  processing: {
    patterns: [`${CONSUMER} is processing ${LABEL}`, `${CONSUMER} 正在处理 ${LABEL}`],
    isDrawn: (picture, { consumer, label }) => count(picture, consumer, label) > 0,
  },
  processed: {
    patterns: [
      `has processed ${LABEL}`,
      `${LABEL} went to ${QUEUE}, and ${CONSUMER} has processed it`,
      `${LABEL} (was processed|finished)`,
      `已处理 ${LABEL}`,
      `${LABEL} 进了 ${QUEUE}，${CONSUMER} 已处理完`,
      `${LABEL} (比 \\S+ 先处理完|按顺序处理了|比更改前|在发送)`,
    ],
    isDrawn: (picture, { label }) => count(picture, 'Processed', label) > 0,
  },
  repeated: {
    patterns: [`${LABEL} was processed again`, `又处理了一遍 ${LABEL}`],
    isDrawn: (picture, { label }) => count(picture, 'Processed', label) > 1,
  },
  delayed: {
    patterns: [`holds ${LABEL} at delay level`, `${LABEL} 暂存在延迟级别`],
    isDrawn: (picture, { label }) => count(picture, 'a delay level', label) > 0,
  },
  released: {
    patterns: [`released ${LABEL} into ${QUEUE}`, `已将 ${LABEL} 投递到 ${QUEUE}`],
    isDrawn: (picture, { queue, label }) => count(picture, queue, label) > 0,
  },
  takeover: {
    patterns: [`${CONSUMER} took over the lock on ${QUEUE}`, `${CONSUMER} 接管了 ${QUEUE} 的锁`],
    isDrawn: (picture, { consumer, queue }) => Boolean(picture.locks[queue]?.includes(consumer)),
  },
};

/** The greatest value of each counter that the labels in Processed support. */
const COUNTERS = {
  processed: (labels) => new Set(labels).size,
  duplicates: (labels) => labels.length - new Set(labels).size,
};

function readTexts(ids) {
  const read = (id) => document.querySelector(`[data-testid=${id}]`)?.textContent.replace(/\s+/g, ' ');
  return Object.fromEntries(ids.map((id) => [id, read(id)]));
}

/** Returns the claims on the screen, each with its test of a picture. */
async function readClaims(page) {
  const texts = await page.evaluate(readTexts, ['sentence', ...Object.keys(COUNTERS)]);

  const found = [];
  for (const [kind, { patterns, isDrawn }] of Object.entries(STATEMENTS)) {
    for (const pattern of patterns) {
      const match = new RegExp(pattern, 'u').exec(texts.sentence ?? '');
      if (match) found.push({ kind, text: match[0], isDrawn: (picture) => isDrawn(picture, match.groups) });
    }
  }

  for (const [id, drawn] of Object.entries(COUNTERS)) {
    const value = Number.parseInt(texts[id], 10);
    if (value > 0) found.push({ kind: 'counter', text: `${value} ${id}`, isDrawn: (picture) => value <= drawn(labelsIn(picture, 'Processed')) });
  }
  return found;
}

/** Follows the samples of a tour. Words may trail the picture, as they do while a token leaves. */
export class ClaimChecker {
  /** The kinds of the claims that a picture has confirmed. */
  confirmedKinds = new Set();

  #step;
  /** Only the pictures of the current step count, because a step may replay the run. */
  #pictures = [];
  /** The texts of the confirmed claims of the previous sample. */
  #confirmedTexts = [];

  /** Returns a sentence for each claim that the picture has not reached. */
  async check(page, step) {
    const [claims, picture] = await Promise.all([readClaims(page), readPicture(page)]);
    if (step !== this.#step) this.#pictures = [];
    this.#step = step;
    this.#pictures.push(picture);

    const confirmed = claims.filter(({ text, isDrawn }) => this.#confirmedTexts.includes(text) || this.#pictures.some(isDrawn));
    this.#confirmedTexts = confirmed.map(({ text }) => text);
    for (const { kind } of confirmed) this.confirmedKinds.add(kind);

    return claims.filter((claim) => !confirmed.includes(claim)).map(({ text }) => `"${text}" is ahead of the picture`);
  }
}
