// Finds text that is cut off anywhere in the window.

/** Returns a sentence for each such text. Text that scrolling brings into view is not cut off. */
export const cutOffTexts = (page) =>
  page.evaluate(() => {
    const TOLERANCE_PX = 1.5;
    /** Letters leave this share of a line's height empty, above and below. */
    const LEADING = 0.18;
    const AXES = [
      { overflow: 'overflowX', start: 'left', end: 'right', leading: 0 },
      { overflow: 'overflowY', start: 'top', end: 'bottom', leading: LEADING },
    ];

    function isClipped(element, line, { overflow, start, end, leading }) {
      const tolerance = TOLERANCE_PX + line.height * leading;
      const exceeds = (box) => line[start] < box[start] - tolerance || line[end] > box[end] + tolerance;

      for (let parent = element; parent; parent = parent.parentElement) {
        const style = getComputedStyle(parent);
        if (['auto', 'scroll'].includes(style[overflow])) return false;

        if (style[overflow] !== 'visible') {
          const box = parent.getBoundingClientRect();
          const isForScreenReaders = box.width <= 1 || box.height <= 1;
          if (isForScreenReaders) return false;
          if (exceeds(box)) return true;
        }
        if (style.position === 'fixed') break;
      }
      return exceeds(new DOMRect(0, 0, innerWidth, innerHeight));
    }

    const found = [];
    const range = new Range();
    const walker = document.createTreeWalker(document.querySelector('#app'), NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const text = walker.currentNode.data.trim();
      const element = walker.currentNode.parentElement;
      if (!text || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;

      if (element.closest('.scene')) {
        // The diagram shortens its own texts.
        if (/.…$/.test(text)) found.push(`"${text}" is cut off`);
        continue;
      }

      range.selectNode(walker.currentNode);
      // A skip link waits above the window until it has the focus.
      const lines = [...range.getClientRects()].filter((line) => line.bottom > 0);
      if (lines.some((line) => AXES.some((axis) => isClipped(element, line, axis)))) found.push(`"${text}" is cut off`);
    }
    return found;
  });
