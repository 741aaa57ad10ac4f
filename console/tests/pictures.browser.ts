import { test } from 'vitest';
import { LASTING, nodes, openBrowser, openPage } from './browser';

const FOLDER = new URL('../../docs/images/', import.meta.url).pathname;
const SERVICES = { gateway: 2, inventory: 3, orders: 6, payments: 4, search: 3, users: 5 };
const CONTENT = `# Orders
server:
  port: 8080
datasource:
  url: jdbc:mysql://db.internal/orders
  pool: 20
features:
  - express
  - gift-wrapping
retry:
  attempts: 3
  pause: 200ms
`;

const url = nodes()[0]?.url ?? '';

async function send(method: string, path: string, form: Record<string, string>): Promise<void> {
  const response = await fetch(`${url}${path}`, { method, body: new URLSearchParams(form) });
  if (!response.ok) throw new Error(await response.text());
}

test('pictures for the README', async () => {
  for (const [serviceName, count] of Object.entries(SERVICES)) {
    for (let i = 1; i <= count; i++) {
      const place = { serviceName, ip: `10.20.${serviceName.length}.${i}`, port: '8080' };
      await send('POST', 'v1/ns/instance', { ...place, metadata: JSON.stringify(LASTING) });
    }
  }
  const config = { dataId: 'orders.yaml', group: 'DEFAULT_GROUP', type: 'yaml', appName: 'orders' };
  await send('POST', 'v1/cs/configs', { ...config, content: CONTENT });

  const browser = await openBrowser();
  const [page] = await openPage(browser);
  await page.setViewportSize({ width: 1200, height: 560 });
  await page.goto(`${url}#/services`);
  await page.getByRole('link', { name: 'users' }).waitFor();
  await page.screenshot({ path: `${FOLDER}console-services.png` });

  await page.setViewportSize({ width: 1200, height: 680 });
  await page.goto(
    `${url}#/configs/edit?namespaceId=public&groupName=DEFAULT_GROUP&dataId=orders.yaml`,
  );
  await page.locator('.cm-content').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(CONTENT.replace('pool: 20', 'pool: 50').replace('200ms', '1s'));
  await page.getByRole('button', { name: 'Publish …' }).click();
  await page.locator('.diff .cm-changedLine').first().waitFor();
  await page.waitForTimeout(600);
  await page.screenshot({ path: `${FOLDER}console-publish.png` });

  const [chinese] = await openPage(browser, 'zh-CN');
  await chinese.setViewportSize({ width: 1200, height: 560 });
  await chinese.goto(`${url}#/services`);
  await chinese.getByRole('link', { name: 'users' }).waitFor();
  await chinese.screenshot({ path: `${FOLDER}console-services.zh-CN.png` });
  await browser.close();
});
