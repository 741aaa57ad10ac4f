import { expect, test } from 'vitest';
import { findBarriers, screenshot } from './browser';
import { answer, button, call, createNamespace, dialog, errorAt, WAIT, withBrowser } from './shared';
import { zipOf } from './zip';

const open = withBrowser();

const namespaceId = 'skills';
const MARKUP = '<img src=x onerror=alert(1)>';

test('uploads a skill, shows its files as text, and publishes it', async () => {
  await createNamespace(namespaceId);
  const page = await open(`ai?namespaceId=${namespaceId}&tab=skills`);
  await button(page, 'Upload a skill').click();
  const buffer = zipOf({ 'SKILL.md': '---\nname: pdf\ndescription: Fills forms\n---\n', 'a/b.md': MARKUP });
  await page.locator('input[type=file]').setInputFiles({ name: 'pdf.zip', mimeType: 'application/zip', buffer });
  await answer(page, 'Upload');
  await page.getByText('Fills forms').click();
  await page.getByText('Draft', { exact: true }).waitFor();
  await page.getByLabel('File', { exact: true }).click();
  await page.getByTitle('a/b.md').click();
  await page.getByText(MARKUP).waitFor();

  await button(page, 'Publish').click();
  await answer(page, 'Publish');
  await page.locator('.offer').getByText('latest', { exact: true }).waitFor();
  await dialog(page).waitFor({ state: 'hidden' });
  await screenshot(page, 'skills');
  expect(await findBarriers(page, 'main')).toEqual([]);
});

test('edits a prompt as a new version, and moves a label back', async () => {
  const served = () => call('GET', 'v3/client/ai/prompt', { namespaceId, promptKey: '问候' });
  const page = await open(`ai?namespaceId=${namespaceId}&tab=prompts`);
  const save = async (template: string) => {
    await dialog(page).getByLabel('Template').fill(template);
    await dialog(page).getByLabel('Publish it as the latest version').check();
    await answer(page, 'Save');
    await dialog(page).waitFor({ state: 'hidden' });
  };
  await button(page, 'New prompt').click();
  await dialog(page).getByLabel('Name').fill('问候');
  await save('first');
  await page.getByText('问候').click();
  await button(page, 'Edit').click();
  await dialog(page).getByLabel('Version', { exact: true }).fill('0.0.1');
  await answer(page, 'Save');
  await errorAt(page, 'Version', 'This version already exists.');
  await dialog(page).getByLabel('Version', { exact: true }).clear();
  await save('second');
  expect(await served()).toContain('second');

  await page.locator('.offer').getByText('0.0.1', { exact: true }).click();
  await button(page, 'Move a label here').click();
  await dialog(page).getByRole('combobox').fill('latest');
  await page.getByTitle('latest (0.0.2)').last().click();
  await answer(page, 'Save');
  await expect.poll(served, WAIT).toContain('first');

  await dialog(page).waitFor({ state: 'hidden' });
  await button(page, 'Take offline').click();
  await answer(page, 'Take offline');
  await dialog(page).waitFor({ state: 'hidden' });
  await button(page, 'Delete this version').click();
  await answer(page, 'Delete');
  await page.locator('.offer').getByText('0.0.1', { exact: true }).waitFor({ state: 'hidden' });
  expect(await served()).toContain('second');
});
