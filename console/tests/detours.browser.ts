import { expect, test } from 'vitest';
import { LASTING, settle } from './browser';
import {
  answer,
  append,
  button,
  call,
  configIn,
  createNamespace,
  data,
  dialog,
  errorAt,
  pathOf,
  publish,
  read,
  url,
  WAIT,
  withBrowser,
} from './shared';

const open = withBrowser();

const namespaceId = 'detours';
const config = configIn(namespaceId, 'app.yaml');

test('Esc asks before it discards typed text, and an invalid name is marked at its field', async () => {
  await createNamespace(namespaceId);
  const page = await open(`services?namespaceId=${namespaceId}`);
  const posts: string[] = [];
  page.on('request', (request) => request.method() === 'POST' && posts.push(request.url()));
  await page.getByRole('button', { name: 'New service' }).click();
  const name = page.getByRole('dialog').getByLabel('Service', { exact: true });
  await name.fill('订单服务');
  await answer(page, 'Create');
  await dialog(page).getByText('Use no spaces and no Chinese characters.').waitFor();
  expect(posts).toEqual([]);

  await page.keyboard.press('Escape');
  await answer(page, 'Keep editing');
  expect(await name.inputValue()).toBe('订单服务');
});

test.each([
  ['links', 'New link', 'Name', '旧集群', 'Use at most 32 ASCII letters'],
  ['webhooks', 'New webhook', 'Name', 'on call', 'Use at most 64 letters'],
  ['webhooks', 'New webhook', 'URL', '127.0.0.1/hook', 'Begin with http://'],
  ['access', 'New user', 'User', 'kim\tlee', 'no control characters'],
])('%s, %s: an invalid %s is marked while it is typed', async (path, opener, label, text, rule) => {
  const page = await open(path);
  await page.getByRole('button', { name: opener }).click();
  await dialog(page).getByLabel(label, { exact: true }).fill(text);
  await errorAt(page, label, rule);
});

test('a name that is in use is marked at its field, and nothing is sent', async () => {
  const name = 'used';
  await data('POST', 'v3/auth/token', { name, roles: 'ci' });
  await data('POST', 'v3/console/ns/service', { namespaceId, serviceName: name });
  await data('POST', 'v3/console/ops/webhook', { name, url: 'http://127.0.0.1:1/', events: 'finding' });
  const serverSpecification = JSON.stringify({ name, protocol: 'stdio', version: '1' });
  await data('POST', 'v3/console/ai/mcp', { namespaceId: 'public', serverSpecification });
  const page = await open('namespaces');
  const posts: string[] = [];
  page.on('request', (request) => request.method() === 'POST' && posts.push(request.url()));
  for (const [path, opener, label, text, others] of [
    ['namespaces', 'New namespace', 'ID', namespaceId, { Name: 'Again' }],
    ['access', 'New user', 'User', 'nacos', { Password: 'a-password' }],
    ['access?tab=tokens', 'New token', 'Name', name, { Roles: 'ci' }],
    [`services?namespaceId=${namespaceId}`, 'New service', 'Service', name, {}],
    ['webhooks', 'New webhook', 'Name', name, { URL: 'http://127.0.0.1:1/' }],
    ['ai?namespaceId=public', 'New MCP server', 'Name', name, { 'Host or IP': '127.0.0.1', Port: '7001' }],
  ] as const) {
    await page.goto(`${url}#/${path}`);
    await page.getByRole('button', { name: opener }).click();
    for (const [field, value] of Object.entries({ ...others, [label]: text })) {
      await dialog(page).getByLabel(field, { exact: true }).fill(value);
    }
    await answer(page, 'Create');
    await errorAt(page, label, 'is already in use');
    await answer(page, 'Cancel');
  }
  expect(posts).toEqual([]);
  await data('DELETE', 'v3/console/ops/webhook', { name });

  // The name of a service is free in another group.
  await page.goto(`${url}#/services?namespaceId=${namespaceId}`);
  await page.getByRole('button', { name: 'New service' }).click();
  await dialog(page).getByLabel('Service', { exact: true }).fill(name);
  await dialog(page).getByLabel('Group').fill('other');
  await page.keyboard.press('Enter');
  await page.getByRole('row', { name: /used.*other/ }).waitFor();
});

test('an MCP server with a fixed address refuses a Chinese name at its field', async () => {
  const page = await open(`ai?namespaceId=${namespaceId}`);
  await page.getByRole('button', { name: 'New MCP server' }).click();
  await dialog(page).getByLabel('Name', { exact: true }).fill('天气查询');
  await errorAt(page, 'Name', 'Use no spaces and no Chinese characters.');
});

test('a taken data ID is marked before publishing, and a full-width colon is named', async () => {
  await publish(config, { content: 'a: 1\n', type: 'yaml', desc: 'The first' });
  const page = await open(`configs/edit?namespaceId=${namespaceId}`);
  await page.getByLabel('Data ID').fill('app.yaml');
  await page.getByText('This data ID exists in the group already.').waitFor();
  expect(await button(page, 'Publish …').isDisabled()).toBe(true);

  await page.goto(`${url}#/${pathOf(config)}`);
  await append(page, 'b: 2');
  expect(await button(page, 'Publish …').isEnabled()).toBe(true);

  await page.goto(`${url}#/configs/edit?namespaceId=${namespaceId}`);
  await page.getByLabel('Data ID').fill('other.yaml');
  await append(page, 'url： jdbc\nuser: a');
  await button(page, 'Publish …').click();
  await dialog(page).getByText('line 1, column 4: the colon is a full-width character').waitFor();
});

test('a Chinese comma separates roles, and lists follow the changes of other users', async () => {
  const page = await open(`access?namespaceId=${namespaceId}&tab=tokens`);
  await page.getByRole('button', { name: 'New token' }).click();
  await dialog(page).getByLabel('Name').fill('comma');
  await dialog(page).getByLabel('Roles').fill('ci，ops');
  await answer(page, 'Create');
  await expect.poll(() => call('GET', 'v3/auth/token'), WAIT).toContain('["ci","ops"]');

  await data('POST', 'v3/auth/token', { name: 'from-elsewhere', roles: 'ci' });
  await page.getByText('from-elsewhere').waitFor();
  await createNamespace('arrives-live');
  await page.getByRole('combobox', { name: 'Namespace' }).fill('arrives');
  await page.getByTitle('arrives-live').waitFor();
});

test('clones under a new name, with a preview', async () => {
  await publish(configIn(namespaceId, 'taken.yaml'), { content: 'b: 2\n' });
  const page = await open(`configs?namespaceId=${namespaceId}&sort=DATA_ID&descending=true`);
  await page.getByText('The first').waitFor();
  expect(await page.locator('a.name').allTextContents()).toEqual(['taken.yaml', 'app.yaml']);
  expect(await page.title()).toMatch(/^Configurations.*Pharos$/);

  await button(page, 'Clone').last().click();
  await dialog(page).getByLabel('Data ID').fill('taken.yaml');
  await dialog(page).getByText('Conflict 1').waitFor();
  await dialog(page).getByText('b: 2').waitFor();
  await dialog(page).getByLabel('Data ID').fill('copy.yaml');
  await dialog(page).getByText('New 1').waitFor();
  await answer(page, 'Clone');
  await dialog(page).getByText('1 written').waitFor();
  expect(await read(configIn(namespaceId, 'copy.yaml'))).toMatchObject({ content: 'a: 1\n' });
});

test('a gray release and a rollback are one click from the list', async () => {
  await publish(config, { content: 'a: 2\n' });
  const page = await open(`configs?namespaceId=${namespaceId}&dataId=app.yaml`);
  await page.getByRole('link', { name: 'Gray release' }).click();
  await append(page, 'gray: true');
  await button(page, 'Gray release …').click();
  await dialog(page).getByLabel('Addresses', { exact: true }).fill('127.0.0.8，127.0.0.9');
  await answer(page, 'Start the gray release');
  await button(page, 'Publish to all').waitFor();
  expect(await read(config)).toMatchObject({ content: 'a: 2\n' });

  await page.getByRole('link', { name: 'Back' }).click();
  await page.getByRole('link', { name: 'Rollback' }).click();
  await button(page, 'Compare and roll back').last().click();
  await answer(page, 'Roll back to this version');
  await expect.poll(() => read(config), WAIT).toMatchObject({ content: 'a: 1\n' });
});

test('a narrow window shows the publish button below a gray release, and the ID of a namespace', async () => {
  const window = { width: 420, height: 800 };
  const page = await open(pathOf(config));
  await page.setViewportSize(window);
  await settle(page);
  const bottom = await button(page, 'Publish …').evaluate((one) => one.getBoundingClientRect().bottom);
  expect(bottom).toBeLessThanOrEqual(window.height);

  await data('POST', 'v3/console/core/namespace', { customNamespaceId: 'id-7', namespaceName: 'Seven' });
  await page.goto(`${url}#/namespaces`);
  await page.getByRole('row', { name: /Seven/ }).getByText('id-7').waitFor();
});

test('a long name is shown whole, and switching an instance off moves no switch', async () => {
  const serviceName = `providers:com.example.${'shop.'.repeat(20)}OrderService`;
  const instance = { namespaceId, serviceName, ip: '127.0.0.1', ephemeral: 'true' };
  for (const port of ['7001', '7002']) {
    await data('POST', 'v3/admin/ns/instance', { ...instance, port, metadata: JSON.stringify(LASTING) });
  }
  const page = await open(`services?namespaceId=${namespaceId}`);
  const link = page.getByRole('link', { name: serviceName });
  expect(await link.evaluate((one) => one.scrollWidth <= one.clientWidth)).toBe(true);

  await page.keyboard.press('Control+k');
  const hit = page.getByRole('option').getByText(serviceName);
  expect(await hit.evaluate((one) => one.scrollWidth <= one.clientWidth)).toBe(true);

  await hit.click();
  const row = page.locator('tr', { has: page.getByRole('switch') }).first();
  const before = await row.boundingBox();
  await row.getByRole('switch').click();
  await page.getByText('Spring Cloud LoadBalancer caches').waitFor();
  expect((await row.boundingBox())?.y).toBe(before?.y);

  await page.getByRole('tab', { name: 'Events' }).click();
  await page.getByText('Web browser').waitFor();
});

test('the login page switches the language', async () => {
  const page = await open('overview', { token: '' });
  await button(page, '中文').click();
  await page.getByLabel('密码').waitFor();
});
