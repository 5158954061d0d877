// Defines <lockstep-player>, which shows Lockstep's embed mode in an iframe. See docs/embedding.md.
// This is a classic script, because a module from another origin would need CORS headers.

(() => {
  if (customElements.get('lockstep-player')) return;
  const script = document.currentScript;
  if (!(script instanceof HTMLScriptElement)) {
    throw new Error('Load player.js with <script src="…"> and without type="module".');
  }
  const page = new URL('./', script.src);

  // A constructed style sheet also works under a host's policy that forbids inline styles.
  const styles = new CSSStyleSheet();
  styles.replaceSync(`
    :host { display: block; height: 340px; }
    :host([hidden]) { display: none; }
    iframe { display: block; width: 100%; height: 100%; border: 0; border-radius: inherit; }
  `);

  /** The link parameter for each attribute. */
  const LINK = { lesson: 's', source: 'x', step: 'b', time: 't', compare: 'c', inside: 'inside' };

  /**
   * Formats the parameters that have a value. `URLSearchParams` would write a space as `+`.
   * @param {[string, string | null | undefined][]} parameters
   */
  const join = (parameters) =>
    parameters
      .flatMap(([key, value]) => (typeof value === 'string' ? `${key}=${encodeURIComponent(value)}` : []))
      .join('&');

  class LockstepPlayer extends HTMLElement {
    static observedAttributes = [...Object.keys(LINK), 'lang', 'theme', 'speed', 'autoplay', 'title'];

    #root = this.attachShadow({ mode: 'open' });

    constructor() {
      super();
      this.#root.adoptedStyleSheets = [styles];
    }

    connectedCallback() {
      this.#render();
    }

    attributeChangedCallback() {
      // Several changes in a row load the player once.
      queueMicrotask(() => this.#render());
    }

    #url() {
      const query = join([
        ['embed', '1'],
        ['lang', this.closest('[lang]')?.getAttribute('lang')],
        ['theme', this.getAttribute('theme')],
        ['speed', this.getAttribute('speed')],
        ['autoplay', this.hasAttribute('autoplay') ? '1' : null],
      ]);
      const link = join(Object.entries(LINK).map(([name, key]) => [key, this.getAttribute(name)]));
      return new URL(`?${query}#${link}`, page).href;
    }

    #render() {
      if (!this.isConnected) return;
      const url = this.#url();
      let frame = this.#root.querySelector('iframe');
      if (frame?.src !== url) {
        // Navigating the existing iframe would add an entry to the host's history.
        frame = document.createElement('iframe');
        frame.loading = 'lazy';
        frame.allow = 'fullscreen';
        frame.src = url;
        this.#root.replaceChildren(frame);
      }
      frame.title = this.title || 'Lockstep';
    }
  }

  customElements.define('lockstep-player', LockstepPlayer);
})();
