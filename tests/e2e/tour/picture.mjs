// Reads the state of a run from the diagram as it is drawn, without asking the simulation.

/**
 * Returns `messages`, the labels of the resting tokens in each place: a queue or a consumer by its name,
 * `a delay level` or `Processed`. `landing` has those of the moving tokens that are over a place, and
 * `locks` the texts beside the lock of each queue.
 */
export const readPicture = (page) =>
  page.evaluate(() => {
    const scene = document.querySelector('.diagram .stage-canvas > svg:not(.is-moving)');
    const all = (selector) => [...(scene?.querySelectorAll(selector) ?? [])];
    const textsOf = (subject) => all(`[data-of="${subject}"]:not(.tok) text`).map((text) => text.textContent);
    const queueName = (subject) => `q${subject.split('.').at(-1)}`;

    function isOnLineOf(first, element) {
      const line = first.getBoundingClientRect();
      const box = element.getBoundingClientRect();
      const middle = box.y + box.height / 2;
      return middle > line.top && middle < line.bottom;
    }

    function isOver(card, element) {
      const outer = card.getBoundingClientRect();
      const box = element.getBoundingClientRect();
      return box.left > outer.left && box.right < outer.right && isOnLineOf(card, element);
    }

    function add(places, place, label) {
      places[place] ??= [];
      places[place].push(label.textContent);
    }

    function placeOf(subject) {
      if (subject.startsWith('q')) return queueName(subject);
      if (subject.startsWith('l')) return 'a delay level';
      return textsOf(subject).find((text) => /^c\d+$/.test(text)) ?? subject;
    }

    const messages = {};
    for (const label of all('.tok[data-of] .token:not(.is-arriving) .token-label')) {
      add(messages, placeOf(label.closest('.tok').dataset.of), label);
    }

    // The tokens in Processed belong to no node.
    const large = all('.tok:not([data-of]) .is-tinted .token-label');
    // A compact row starts with a letter. The small tokens on other lines are from before a change.
    const letters = all('.letter:not([data-subject] *)');
    const small = all('.sample .token-label').filter((label) => letters.some((letter) => isOnLineOf(letter, label)));
    messages.Processed = [...large, ...small].map((label) => label.textContent);

    const landing = {};
    for (const label of document.querySelectorAll('.traveller .token-label')) {
      for (const card of all('.card, .level').filter((card) => isOver(card, label))) {
        const subject = card.closest('[data-subject]')?.dataset.subject;
        if (subject) add(landing, placeOf(subject), label);
        else if (label.closest('.is-acknowledged')) add(landing, 'Processed', label);
      }
    }

    const locks = {};
    for (const { dataset } of all('[data-subject^="k"]')) {
      locks[queueName(dataset.subject)] = textsOf(dataset.subject).join(' ');
    }
    return { messages, landing, locks };
  });
