// Locators for the parts of the workbench that the recordings name. Unlike the recordings, this file
// follows the page: when a part moves, point its entry at the new place.

const panel = (page, tab) => page.locator(`.panel[data-tab=${tab}]`);
const cardAction = (page, name) => page.locator('.diagram .details').getByRole('button', { name }).first();

/** Each is visible only while its part is shown. */
const PARTS = {
  workbench: (page) => page.locator('.timeline-region'),
  lesson: (page) => page.locator('.caption-body:focus'),
  why: (page) => panel(page, 'why').getByTestId('why'),
  inspect: (page) => page.getByTestId('fields'),
  log: (page) => panel(page, 'log').filter({ hasNot: page.locator('.sequence-bar') }),
  requests: (page) => page.locator('.sequence-bar'),
  charts: (page) => panel(page, 'charts'),
  order: (page) => panel(page, 'charts'),
  routing: (page) => panel(page, 'charts'),
  scenario: (page) => page.getByTestId('editor'),
  setup: (page) => page.getByTestId('setup'),
  sending: (page) => cardAction(page, /^Send /),
  faults: (page) => cardAction(page, /^Crash /),
  fixes: (page) => page.locator('.fixes .fix').first(),
  legend: (page) => page.locator('.legend'),
  'comparison choices': (page) => page.getByRole('dialog', { name: /compare/ }),
  comparison: (page) => page.locator('.pair'),
  'scenario list': (page) => page.getByRole('dialog', { name: 'Scenarios' }),
  help: (page) => page.getByRole('dialog', { name: 'Keyboard shortcuts' }),
  slide: (page) => page.locator('#app > [data-slide]'),
};

export const part = (page, name) => PARTS[name](page);

/** The heading that names the selection. */
export const selection = (page) => page.locator('#panel-body h2').first();

/** The name of the consumer group that the timeline and the panel are about. */
export const shownGroup = async (page) => (await page.getByRole('status').filter({ hasText: 'status for' }).textContent()).split('status for ')[1];

/** The length of the period that the timeline shows. */
export const timelineSpan = (page) => page.locator('.tl-zoom > span');

/** The times of the bookmarks on the timeline, in ms. */
export const bookmarkTimes = (page) => page.locator('.tl-bookmark').evaluateAll((marks) => marks.map((mark) => Number(mark.dataset.at)));
