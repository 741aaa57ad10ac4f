import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { findBarriers, screenshot } from './browser';

/** Takes a screenshot, and checks the accessibility of the open dialog or else of the page. */
export async function look(page: Page, name: string): Promise<void> {
  await screenshot(page, name);
  const hasDialog = (await page.getByRole('dialog').count()) > 0;
  expect.soft(await findBarriers(page, hasDialog ? '[role=dialog]' : 'main')).toEqual([]);
}
