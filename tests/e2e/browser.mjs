import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';

// The one browser that tests and measurements start: the system's own, never a
// downloaded one, and with nothing that talks to the network by itself.
export const launchOptions = {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  // Playwright passes --no-sandbox unless this is true. Chromium cannot use its sandbox as root.
  chromiumSandbox: process.getuid?.() !== 0,
  args: [
    '--disable-gpu',
    // The headless shell defaults to full hinting, which changes text widths.
    '--font-render-hinting=slight',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
  ],
};

// Where the built page answers. `cargo xtask test` serves it below a folder, so
// specs open addresses relative to this one: `page.goto('./')`, never `'/'`.
export const baseURL = process.env.BASE_URL ?? 'http://127.0.0.1:8080/';

/**
 * Why screenshots cannot be compared on this system, or null in the reference environment.
 * Text rendering depends on the system's libraries, browser build and fonts.
 * @returns {string | null}
 */
export function screenshotSkipReason() {
  const reason = (difference) =>
    `Screenshots are compared only on Debian 12 with its chromium and fonts-noto-cjk packages: ${difference}.`;
  const release = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  if (!/^ID=debian$/m.test(release) || !/^VERSION_ID="12"$/m.test(release)) return reason('this is another system');
  for (const name of ['chromium', 'fonts-noto-cjk']) {
    const status = spawnSync('dpkg-query', ['--show', '--showformat=${db:Status-Status}', name], { encoding: 'utf8' });
    if (status.stdout !== 'installed') return reason(`${name} is not installed`);
  }
  const browser = launchOptions.executablePath;
  const isDebians = existsSync(browser) && /^\/usr\/bin\/chromium(-headless-shell)?$/.test(realpathSync(browser));
  return isDebians ? null : reason(`the browser is ${browser}`);
}
