// Playback of an embedded player on a mocked clock, which the spec installs with `page.clock.install()`.
import { expect } from './page.mjs';

/** Plays for two seconds of the page's mocked clock and returns the simulation time that passed. */
export async function playTwoSeconds(page, frame) {
  const body = frame.locator('body');
  const time = async () => Number(await body.getAttribute('data-time'));
  const press = (name) => frame.getByRole('button', { name, exact: true }).dispatchEvent('click');
  await expect(body).toHaveAttribute('data-hash', /./, { timeout: 40_000 });
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 600_000));
  const before = await time();
  await press('Play');
  await page.clock.runFor(2_000);
  await press('Pause');
  await page.clock.resume();
  await expect(body).toHaveAttribute('data-playing', 'false', { timeout: 40_000 });
  await expect(body).toHaveAttribute('data-hash', /./);
  return (await time()) - before;
}
