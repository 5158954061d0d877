// Detects how the browser applies CSS `zoom`, and marks the root element where it differs from the
// standard. tokens.css and src/page/web/platform/viewport.rs read the attributes.
{
  const root = document.documentElement;

  /**
   * Lays out a box and returns the width that it occupies and the width that it reports.
   * @param {number} zoom
   * @param {string} width
   */
  const measure = (zoom, width) => {
    const wrapper = root.appendChild(document.createElement('div'));
    const box = wrapper.appendChild(document.createElement('div'));
    wrapper.style.cssText = 'position: fixed; width: max-content';
    box.style.cssText = `zoom: ${zoom}; width: ${width}`;
    const [occupied, reported] = [wrapper, box].map((element) => element.getBoundingClientRect().width);
    wrapper.remove();
    return { occupied, reported };
  };

  /** Returns the font size that is reported for zoomed SVG text of 16px. */
  const svgFontSize = () => {
    const create = (/** @type {'svg' | 'text'} */ name) => document.createElementNS('http://www.w3.org/2000/svg', name);
    const svg = root.appendChild(create('svg'));
    const text = svg.appendChild(create('text'));
    svg.style.zoom = '4';
    text.style.fontSize = '16px';
    const size = parseFloat(getComputedStyle(text).fontSize);
    svg.remove();
    return size;
  };

  const detect = () => {
    const [plain, zoomed] = [measure(1, '10vw'), measure(4, '10vw')];
    // A hidden frame has no layout until it is shown.
    if (plain.occupied === 0) return addEventListener('resize', detect, { once: true });
    root.toggleAttribute('data-unzoomed-viewport-units', zoomed.occupied < 2 * plain.occupied);
    root.toggleAttribute('data-unzoomed-rects', zoomed.reported < zoomed.occupied / 2);
    root.toggleAttribute('data-unzoomed-svg-lengths', svgFontSize() < 8);
  };

  detect();
}
