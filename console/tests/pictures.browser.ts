import { test } from 'vitest';
import { nodes, openBrowser, openPage, settle } from './browser';
import { tokenOf } from './shared';

const FOLDER = new URL('../../docs/images/', import.meta.url).pathname;
const EDITED = 'orders:\n  timeout: 5s\n  retries: 3\ndatasource:\n  pool: 50\nlogging:\n  level: info\n';

const url = nodes()[0]?.url ?? '';

test.each([
  ['en-US', ''],
  ['zh-CN', '.zh-CN'],
])('pictures of the demo in %s', async (locale, suffix) => {
  const browser = await openBrowser();
  const [page] = await openPage(browser, locale);
  const token = await tokenOf('nacos', process.env['PHAROS_PASSWORD'] ?? '');
  await page.addInitScript((value) => localStorage.setItem('pharos.token', value), token);
  const shoot = async (name: string) => {
    await settle(page);
    await page.screenshot({ path: `${FOLDER}console-${name}${suffix}.png` });
  };

  await page.setViewportSize({ width: 1200, height: 560 });
  await page.goto(`${url}#/services`);
  for (const name of ['storefront', 'orders', 'payments', 'inventory']) {
    await page.getByRole('link', { name }).waitFor();
  }
  await shoot('services');

  await page.setViewportSize({ width: 1200, height: 680 });
  await page.goto(`${url}#/configs/edit?namespaceId=public&groupName=DEFAULT_GROUP&dataId=orders.yaml`);
  await page.locator('.cm-content').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(EDITED);
  await page.locator('.editor-foot .ant-btn-primary').click();
  await page.locator('.diff .cm-changedLine').first().waitFor();
  await page.waitForTimeout(600);
  await shoot('publish');
  await browser.close();
});
