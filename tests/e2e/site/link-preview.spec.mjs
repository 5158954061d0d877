// The description and the image with which other sites show a link to the page.
import { expect, test } from '@playwright/test';

import { previewImage, withPreview } from '../../../xtask/src/site/link-preview.mjs';

test('the HTML has a title and a description for link previews', async ({ page }) => {
  await page.goto('./');
  await expect(page.locator('meta[property="og:title"]')).toHaveAttribute('content', 'Lockstep');
  await expect(page.locator('meta[property="og:description"]')).toHaveAttribute('content', /Apache RocketMQ/);
});

test('the image lies below the address of the site', () => {
  for (const site of ['https://example.com/lockstep', 'https://example.com/lockstep/']) {
    expect(withPreview('<title>', site)).toContain('content="https://example.com/lockstep/preview.png"');
  }
  expect(() => withPreview('<title>', 'example.com')).toThrow(/LOCKSTEP_SITE_URL.*whole address/);
  expect(previewImage().subarray(1, 4).toString()).toBe('PNG');
});
