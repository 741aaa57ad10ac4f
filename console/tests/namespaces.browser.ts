import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { screenshot } from './browser';
import {
  answer,
  append,
  button,
  configIn,
  createNamespace,
  dialog,
  pathOf,
  publish,
  read,
  url,
  WAIT,
  withBrowser,
} from './shared';

const open = withBrowser();
const DEV = configIn('dev', 'App.yaml');
const PROD = configIn('prod', 'App.yaml');

beforeAll(async () => {
  for (const config of [DEV, PROD]) {
    await createNamespace(config.namespaceId);
    await publish(config, { content: `stage: ${config.namespaceId}`, type: 'yaml' });
  }
  await publish(configIn('dev', 'other.yaml'), { content: 'a: 1' });
});

const header = (page: Page) => page.locator('header .namespace').innerText();

async function choose(page: Page, namespace: string): Promise<void> {
  await page.locator('header .namespace').click();
  await page.locator(`.ant-select-item-option[title=${namespace}]`).click();
  await page.getByRole('heading', { name: `Configurations ${namespace}` }).waitFor();
}

test('a publication goes to the namespace that header, heading and dialog show', async () => {
  const page = await open(pathOf(PROD));
  await page.getByRole('heading', { name: 'App.yaml prod' }).waitFor();
  expect(await header(page)).toBe('prod');
  await choose(page, 'dev');
  await page.getByRole('link', { name: 'App.yaml' }).click();
  await page.getByRole('heading', { name: 'App.yaml dev' }).waitFor();
  await append(page, '-2');
  await button(page, 'Publish …').click();
  expect(await dialog(page).locator('.ant-modal-title').innerText()).toMatch(/App.yaml\s+dev/);
  expect(await dialog(page).locator('.diff-captions').innerText()).toMatch(/Published now[^]*After publishing/);
  await screenshot(page, 'publish-in-namespace');
  await answer(page, 'Publish');
  await page.getByText('Not published yet').waitFor({ state: 'detached' });
  expect((await read(DEV))?.['content']).toBe('stage: dev-2');
  expect((await read(PROD))?.['content']).toBe('stage: prod');

  await button(page, 'Delete').click();
  expect(await dialog(page).locator('.ant-modal-title').innerText()).toMatch(/App.yaml\?\s+dev/);
});

test('a tab keeps its namespace when another tab chooses another one', async () => {
  const first = await open('configs');
  await choose(first, 'dev');
  expect(first.url()).toContain('namespaceId=dev');
  const second = await first.context().newPage();
  await second.goto(`${url}#/configs`);
  await choose(second, 'prod');
  await first.reload();
  await first.getByRole('link', { name: 'other.yaml' }).waitFor();
  expect(await header(first)).toBe('dev');
});

test('bookmarks of the console of Nacos lead to the same things', async () => {
  const names = 'dataId=App.yaml&group=DEFAULT_GROUP&namespace=prod';
  const page = await open(`configeditor?serverId=center&${names}&edasAppName=`);
  await page.getByText('stage: prod').waitFor();
  expect(await header(page)).toBe('prod');
  await page.goto(`${url}#/historyRollback?${names}`);
  await page.getByRole('tab', { name: 'History', selected: true }).waitFor();
  await page.goto(`${url}#/configurationManagement?dataId=&group=&appName=&namespace=dev`);
  await page.getByRole('heading', { name: 'Configurations dev' }).waitFor();
  await page.goto(`${url}#/serviceManagement?namespace=`);
  await page.getByRole('heading', { name: 'Services public' }).waitFor();
  await page.goto(`${url}#/unknown`);
  await page.getByRole('heading', { name: 'Overview' }).waitFor();
});

test('a search ignores case, and the back arrow keeps it', async () => {
  const page = await open('configs?namespaceId=dev');
  await page.getByRole('link', { name: 'other.yaml' }).waitFor();
  await page.getByRole('textbox', { name: 'Data ID' }).fill('aPP');
  await expect.poll(() => page.locator('tbody a.name').allInnerTexts(), WAIT).toEqual(['App.yaml']);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Export all 1').click()]);
  const zip = await readFile(await download.path(), 'latin1');
  expect([zip.includes('App.yaml'), zip.includes('other.yaml')]).toEqual([true, false]);
  await page.getByRole('link', { name: 'App.yaml' }).click();
  await page.getByRole('link', { name: 'Back' }).click();
  expect(await page.getByRole('textbox', { name: 'Data ID' }).inputValue()).toBe('aPP');
});
