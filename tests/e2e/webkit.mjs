// Starts WebKitGTK on a virtual X server. Playwright drives only its own patched build, so this uses
// Selenium, which speaks classic WebDriver to the installed one.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { Builder } from 'selenium-webdriver';
import { findFreePort } from 'selenium-webdriver/net/portprober.js';
import { DriverService } from 'selenium-webdriver/remote/index.js';

/** Starts Xvfb on a free display. */
async function startDisplay() {
  const server = spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '2000x1200x24', '-nolisten', 'tcp'], { stdio: ['ignore', 'pipe', 'ignore'] });
  const number = await new Promise((resolve, reject) => {
    server.stdout.once('data', resolve);
    server.once('error', reject).once('exit', (status) => reject(new Error(`Xvfb exited with status ${status}`)));
  });
  return { name: `:${String(number).trim()}`, stop: () => server.kill() && once(server, 'exit') };
}

/** Calls `use` with the Selenium driver of a browser that has an empty profile, then closes it. */
export async function withWebKit(driverPath, use) {
  const display = await startDisplay();
  const profile = mkdtempSync(join(tmpdir(), 'lockstep-webkit-'));
  const env = {
    PATH: process.env.PATH,
    HOME: profile,
    LANG: 'C.UTF-8',
    DISPLAY: display.name,
    // Without a GPU, painting directly is much faster than compositing with emulated OpenGL.
    // Remove this to take screenshots, which never finish in this mode.
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  };
  const port = await findFreePort('127.0.0.1');
  const service = new DriverService(driverPath, { hostname: '127.0.0.1', port, env, args: ['--host=127.0.0.1', `--port=${port}`] });
  let driver;
  try {
    driver = await new Builder().disableEnvironmentOverrides().usingServer(await service.start()).withCapabilities({ browserName: 'MiniBrowser' }).build();
    await use(driver);
  } finally {
    await driver?.quit().catch(() => {});
    await service.kill();
    await display.stop();
    rmSync(profile, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Resizes the window so that the page, without the browser's toolbar, has this size. */
export async function setViewport(driver, width, height) {
  const window = driver.manage().window();
  const inner = () => driver.executeScript(() => [innerWidth, innerHeight]);
  const [outer, [innerW, innerH]] = [await window.getRect(), await inner()];
  await window.setRect({ width: outer.width + width - innerW, height: outer.height + height - innerH });
  await driver.wait(async () => String(await inner()) === `${width},${height}`, 15_000, `the viewport is not ${width} x ${height}`);
}
