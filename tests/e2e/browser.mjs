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

// Where the built page answers. `cargo xtask e2e` serves it below a folder, so
// specs open addresses relative to this one: `page.goto('./')`, never `'/'`.
export const baseURL = process.env.BASE_URL ?? 'http://127.0.0.1:8080/';
