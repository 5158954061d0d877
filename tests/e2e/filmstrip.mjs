// Saves the frames of a passage as one PNG, or those of the tour as one for each step.
// `cargo xtask help filmstrip` describes the arguments.
import { existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { baseURL, launchOptions } from './browser.mjs';
import { dragTo, place, slider } from './lesson-timeline.mjs';
import { playTour } from './tour/steps.mjs';

const SHEET_WIDTH = 2000;
const PHONE_WIDTH = 720;
const OPEN_TIMEOUT_MS = 30_000;
const PASSAGE_FRAMES = 15;
const TOUR_STEP_FRAMES = 12;

function readArguments() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      out: { type: 'string', default: 'target/filmstrip.png' },
      frames: { type: 'string' },
      size: { type: 'string', default: '1366x650' },
      inside: { type: 'string' },
      dark: { type: 'boolean' },
      zh: { type: 'boolean' },
      tour: { type: 'boolean' },
      bare: { type: 'boolean' },
    },
  });

  const [scenario, passage] = positionals;
  values.frames ??= values.tour ? TOUR_STEP_FRAMES : PASSAGE_FRAMES;
  if (values.tour && (scenario || values.inside || values.bare)) throw new Error('--tour takes no lesson, file, --inside or --bare. Leave them out.');
  if (!values.tour && positionals.length !== 2) throw new Error('Name a lesson or a file, and then a step or a period. Or use --tour.');
  if (!/^\d{3,4}x\d{3,4}$/.test(values.size)) throw new Error(`--size ${values.size} is no size. Use one like 390x844.`);
  if (!/^([2-9]|[1-4]\d)$/.test(values.frames)) throw new Error(`--frames ${values.frames} is no number from 2 to 49.`);

  const [width, height] = values.size.split('x').map(Number);
  const end = values.tour ? {} : endOf(scenario, passage);
  return { ...values, ...end, frames: Number(values.frames), viewport: { width, height } };
}

/** Returns the link to the end of a passage, and the number of that step. */
function endOf(scenario, passage) {
  const isFile = existsSync(scenario);
  const path = isFile ? scenario : new URL(`../../www/lessons/${scenario}.scn`, import.meta.url);
  if (!existsSync(path)) throw new Error(`${scenario} is neither a file nor the name of one in www/lessons.`);

  const source = readFileSync(path, 'utf8');
  const steps = source.match(/^beat\s/gm)?.length ?? 0;
  if (steps > 0) {
    if (!/^[1-9]\d*$/.test(passage) || passage > steps) throw new Error(`${passage} is no step. Use a number from 1 to ${steps}.`);
    return { link: isFile ? `#x=${encodeURIComponent(source)}` : `#s=${scenario}`, step: passage };
  }

  const times = passage.split('..');
  if (times.length !== 2) throw new Error(`${scenario} has no steps. Give a period, such as 20s..90s.`);
  const added = times.map((time) => `beat ${time} At ${time}.\nshow hash, locks, offsets`);
  return { link: `#x=${encodeURIComponent([source, ...added].join('\n'))}`, step: 2 };
}

/** Drags backwards, where no question stops the timeline. */
async function capture(page, { link, step, inside, frames, bare }) {
  await page.goto(`${baseURL}${link}&b=${step}&view=focus${inside ? `&inside=${inside}` : ''}`);
  await page.waitForFunction(() => document.body.dataset.hash, null, { timeout: OPEN_TIMEOUT_MS });
  if (await page.locator('.notice').count()) throw new Error('The scenario or the period has errors. `lockstep check` lists those of a file.');
  await slider(page).waitFor();
  if (bare) await page.addStyleTag({ content: '.callout, .is-callout, .time-chart { visibility: hidden; }' });

  const end = await place(page);
  const all = [];
  for (let index = 0; index < frames; index++) {
    await dragTo(page, end - index / (frames - 1));
    const text = (selector) => page.locator(selector).first().textContent();
    const label = `${await text('.caption .clock')}  ${bare ? '' : await text('.motion-line')}`;
    const image = await page.screenshot({ clip: await page.locator('.diagram').boundingBox() });
    all.unshift({ label, image: image.toString('base64') });
  }
  return all;
}

async function save(browser, frames, { out, viewport }) {
  const sheet = await browser.newPage({ viewport: { width: SHEET_WIDTH, height: 100 } });
  await sheet.evaluate(
    ([frames, columns]) => {
      document.body.style.cssText = `display: grid; grid-template-columns: repeat(${columns}, minmax(0, 1fr)); gap: 8px; font: 15px sans-serif`;
      for (const [index, { label, image }] of frames.entries()) {
        const picture = Object.assign(new Image(), { src: `data:image/png;base64,${image}`, style: 'display: block; width: 100%' });
        document.body.appendChild(document.createElement('div')).append(`${index + 1}.  ${label}`, picture);
      }
      return Promise.all([...document.images].map((image) => image.decode()));
    },
    [frames, viewport.width < PHONE_WIDTH ? 6 : 3],
  );
  await sheet.screenshot({ path: out, fullPage: true });
  console.log(`Saved ${out}`);
  await sheet.close();
}

/** Returns at most `count` evenly spaced frames, with the first and the last. */
function spread(frames, count) {
  if (frames.length <= count) return frames;
  return Array.from({ length: count }, (_, index) => frames[Math.round((index * (frames.length - 1)) / (count - 1))]);
}

/** Saves a sheet for each step that the tour reaches, even if a later one fails. */
async function saveTour(browser, page, { out, frames, viewport }) {
  const steps = new Map();
  try {
    await playTour(page, async ({ step, elapsedMs }) => {
      const image = await page.screenshot();
      if (!steps.has(step)) steps.set(step, []);
      steps.get(step).push({ label: `${step}, ${elapsedMs / 1_000} s`, image: image.toString('base64') });
    });
  } finally {
    for (const [index, [step, captured]] of [...steps].entries()) {
      const number = String(index + 1).padStart(2, '0');
      const name = step.toLowerCase().replace(/\W+/g, '-');
      await save(browser, spread(captured, frames), { out: `${out.replace(/\.png$/, '')}-${number}-${name}.png`, viewport });
    }
  }
}

const browser = await chromium.launch(launchOptions);
try {
  const options = readArguments();
  const { viewport, dark, zh } = options;
  const page = await browser.newPage({ viewport, colorScheme: dark ? 'dark' : 'light', locale: zh ? 'zh-CN' : 'en-US', serviceWorkers: 'block' });

  if (options.tour) await saveTour(browser, page, options);
  else await save(browser, await capture(page, options), options);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
} finally {
  await browser.close();
}
