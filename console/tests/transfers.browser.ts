import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { screenshot } from './browser';
import { answer, button, configIn, createNamespace, data, dialog, publish, withBrowser } from './shared';

const open = withBrowser();

test('an export says what it leaves out, and an import what it has not written', async () => {
  await createNamespace('transfers');
  const [kept, gone] = [configIn('transfers', 'kept.txt'), configIn('transfers', 'gone.txt')];
  await publish(kept, { content: 'for all' });
  await publish(kept, { content: 'for some', tag: 'canary' });
  await publish(gone, { content: 'comes back' });
  const page = await open('configs?namespaceId=transfers');
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Export').click()]);
  await page.getByText('1 gray release is not in the export').last().waitFor();
  await answer(page, 'Close');
  const buffer = await readFile(await download.path());

  await data('DELETE', 'v3/console/cs/config', gone);
  await button(page, 'Import').click();
  await page.locator('input[type=file]').setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer });
  await page.getByLabel('Configurations that exist already').click();
  await page.getByTitle('Keep those that exist').click();
  await answer(page, 'Import');
  await dialog(page).getByText('1 written, 1 not written').waitFor();
  await dialog(page).getByText('DEFAULT_GROUP/kept.txt: it exists already').waitFor();
  expect(await dialog(page).locator('.ant-alert-success').count()).toBe(0);
  await screenshot(page, 'imported');
});
