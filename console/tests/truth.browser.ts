// The console says only what is true, names what it leaves out, and changes no value silently.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { LASTING, settle } from './browser';
import { look } from './look';
import { addMetadata, choose, field, inRow } from './races/race';
import {
  answer,
  append,
  button,
  call,
  configIn,
  createNamespace,
  createUser,
  data,
  dialog,
  errorAt,
  pathOf,
  publish,
  read,
  sendJson,
  WAIT,
  withBrowser,
} from './shared';
import { zipOf } from './zip';

const open = withBrowser();

const DESCRIBED = { desc: 'old', configTags: 'old', appName: 'old' };
const POLICY = 'Configurations that exist already';

async function created(namespaceId: string) {
  await createNamespace(namespaceId);
  return configIn(namespaceId, 'a.txt');
}

async function expectNoDetails(config: ReturnType<typeof configIn>, content: string) {
  const stored = () => data('GET', 'v3/console/ops/config', config);
  await expect.poll(stored, WAIT).toMatchObject({ main: { content, desc: '', configTags: '', appName: '' } });
}

async function chooseFile(page: Page, buffer: Buffer) {
  await button(page, 'Import').click();
  await page.locator('input[type=file]').setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer });
}

test('a choice in a conflict does not cover lines that arrive later', async () => {
  const config = await created('later');
  await publish(config, { content: 'a=1' });
  const page = await open(pathOf(config));
  await page.locator('.cm-content').fill('a=2');
  await page.getByText('Not published yet').waitFor();
  await publish(config, { content: 'a=3' });
  await button(page, 'Compare and join').click();
  await dialog(page).getByText('Keep mine').click();
  await publish(config, { content: 'a=3\nb=4' });
  await dialog(page).getByText('b=4').waitFor();
  expect(await button(page, 'Put the result into the editor').isDisabled()).toBe(true);
});

test('undo does not take back the publication of a colleague', async () => {
  const config = await created('undo');
  await publish(config, { content: 'mine' });
  const page = await open(pathOf(config));
  await page.getByText('mine').click();
  await publish(config, { content: 'mine\ntheirs' });
  await page.getByText('theirs').waitFor();
  await page.keyboard.press('Control+z');
  await append(page, '!');
  await page.getByText('theirs!').waitFor();
});

test('a replacing import, a clone and a rollback empty the fields that their source lacks', async () => {
  const [source, target] = [await created('bare'), await created('described')];
  await publish(source, { content: 'bare' });
  const from = await open('configs?namespaceId=bare');
  const [download] = await Promise.all([from.waitForEvent('download'), button(from, 'Export').click()]);
  await publish(target, { content: 'old', ...DESCRIBED });
  const page = await open('configs?namespaceId=described');
  await chooseFile(page, await readFile(await download.path()));
  await choose(page, POLICY, 'Replace those that exist');
  await answer(page, 'Import');
  await expectNoDetails(target, 'bare');

  await publish(target, { content: 'old', ...DESCRIBED });
  await button(from, 'Clone').click();
  await choose(from, 'Into the namespace', 'described');
  await choose(from, POLICY, 'Replace those that exist');
  await dialog(from).getByText('Replaced 1').waitFor();
  await answer(from, 'Clone');
  await expectNoDetails(target, 'bare');

  await publish(source, { content: 'second', ...DESCRIBED });
  const history = await open(`${pathOf(source)}&tab=history`);
  await button(history, 'Compare and roll back').last().click();
  await dialog(history).getByText('Application old → –').waitFor();
  await answer(history, 'Roll back to this version');
  await expectNoDetails(source, 'bare');
});

test('by default, an import writes nothing if one configuration exists', async () => {
  await createNamespace('partly');
  await publish(configIn('partly', 'b'), { content: 'old' });
  const page = await open('configs?namespaceId=partly');
  await chooseFile(page, zipOf({ 'DEFAULT_GROUP/a': '1', 'DEFAULT_GROUP/b': '2', 'DEFAULT_GROUP/c': '3' }));
  await dialog(page).getByText('Conflict 1 · Not reached 2').waitFor();
  expect(await dialog(page).getByRole('button', { name: 'Import' }).last().isDisabled()).toBe(true);
});

test('a namespace with only a gray release cannot be deleted', async () => {
  await publish(await created('gray-only'), { content: 'some', tag: 'canary' });
  const page = await open('namespaces');
  await inRow(page, 'gray-only', 'Delete');
  await dialog(page).getByText('It still has 1 configuration').waitFor();
});

test('a request of a deleted namespace cannot be published', async () => {
  const config = await created('gone');
  const changes = [{ dataId: config.dataId, content: 'late' }];
  const { id } = await sendJson<{ id: number }>('POST', 'v3/console/ops/request', { namespaceId: 'gone' }, { changes });
  await data('DELETE', 'v3/console/core/namespace', { namespaceId: 'gone' });
  const page = await open(`requests/detail?namespaceId=gone&id=${id}`);
  await button(page, 'Publish …').click();
  await answer(page, 'Publish');
  await page.getByText('its namespace gone does not exist').waitFor();
  expect(await read(config)).toBeNull();
});

test('a search covers gray releases, and says that it has not read the secrets', async () => {
  const config = await created('searched');
  await publish(config, { content: 'plain' });
  await publish(config, { content: 'needle', tag: 'canary' });
  await publish(configIn('searched', 'cipher-db'), { content: 'needle' });
  const page = await open('search?text=needle&only=searched');
  await page.locator('.card', { hasText: 'a.txt' }).getByText('Gray release').waitFor();
  await page.getByText('has left out the contents of 1 secret').waitFor();
  await look(page, 'search-gray');
  const list = await open('configs?namespaceId=searched&content=needle');
  await list.getByText('a.txt').waitFor();
  await list.getByText('no secret or encrypted contents').waitFor();
});

test('a comparison names the gray releases', async () => {
  for (const config of [await created('left'), await created('right')]) await publish(config, { content: 'same' });
  await publish(configIn('right', 'a.txt'), { content: 'other', tag: 'canary' });
  const page = await open('compare?namespaceId=left&target=right');
  await page.getByText('have a gray release: DEFAULT_GROUP/a.txt').waitFor();
  await page.getByText('Apart from gray releases').waitFor();
});

test('the status of a webhook follows its tests and its URL', async () => {
  let status = 200;
  const server = createServer((_, response) => response.writeHead(status).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  await data('POST', 'v3/console/ops/webhook', { name: 'truth', url, events: 'request' });
  const page = await open('webhooks');
  const shows = (text: string) => page.getByRole('row').getByText(text, { exact: true }).waitFor();
  await button(page, 'Send a test').click();
  await shows('Delivered');
  status = 500;
  await button(page, 'Send a test').click();
  await answer(page, 'Close');
  await shows('Failed');
  status = 200;
  await button(page, 'Send a test').click();
  await shows('Delivered');
  await button(page, 'Edit').click();
  await dialog(page).getByLabel('URL').fill('http://127.0.0.1:9/');
  await answer(page, 'Save');
  await shows('No event sent yet');
  await data('DELETE', 'v3/console/ops/webhook', { name: 'truth' });
});

test('an ended login is no outage', async () => {
  const page = await open('configs', { token: await createUser('ended', '*:*:*', 'r') });
  await settle(page);
  await data('PUT', 'v3/auth/user', { username: 'ended', newPassword: 'another-one' });
  await page.waitForResponse((one) => one.url().includes('/ops/cluster') && !one.ok());
  await page.getByText('Your login has ended').waitFor();
  await settle(page);
  expect(await page.locator('[data-offline]').count()).toBe(0);
});

test('an instance that is switched on again follows its registration', async () => {
  await createNamespace('switched');
  const register = (ip: string, enabled: string) =>
    data('POST', 'v3/admin/ns/instance', {
      namespaceId: 'switched',
      serviceName: 'orders',
      ip,
      port: '80',
      enabled,
      metadata: JSON.stringify(LASTING),
    });
  await register('127.0.9.1', 'true');
  await register('127.0.9.2', 'true');
  const page = await open('services/detail?namespaceId=switched&serviceName=orders');
  const row = page.getByRole('row').filter({ hasText: '127.0.9.1' });
  await row.getByRole('switch').click();
  await row.getByText('Switched off').waitFor();
  await row.getByRole('switch').click();
  await row.getByRole('switch', { checked: true }).waitFor();
  await register('127.0.9.1', 'false');
  await row.getByRole('switch', { checked: false }).waitFor();
});

test('a user adds a persistent instance with its health check, and finds services without a usable one', async () => {
  await createNamespace('added');
  const page = await open('services?namespaceId=added');
  await data('POST', 'v3/console/ops/instance', {
    namespaceId: 'added',
    serviceName: 'usable',
    ip: '127.0.9.1',
    port: '1',
  });
  await button(page, 'plus New service').click();
  expect(await dialog(page).getByRole('switch').count()).toBe(0);
  await field(page, 'Service').fill('database');
  await answer(page, 'Create');
  await choose(page, 'State of instances', 'No usable instance');
  await page.getByRole('link', { name: 'usable' }).waitFor({ state: 'detached' });
  await page.getByRole('link', { name: 'database' }).click();
  await button(page, 'Add a persistent instance').click();
  await field(page, 'Host or IP').fill('127.0.9.7');
  await field(page, 'Port').fill('3306');
  await choose(page, 'Health check', 'HTTP');
  await look(page, 'new-instance');
  await answer(page, 'Create');
  await page.getByRole('row', { name: /127\.0\.9\.7:3306.*Persistent/ }).waitFor();
  await page.getByText('Health check of persistent instances: HTTP').waitFor();
  expect(await page.locator('.instance .ant-badge-status-success').count()).toBe(0);
});

test('a deliberate deletion raises no warning', async () => {
  const namespaceId = 'deleted';
  await createNamespace(namespaceId);
  const service = { namespaceId, serviceName: 'retired' };
  const instance = { ...service, ip: '127.0.9.1', port: '1' };
  const lost = { ...instance, serviceName: 'crashed', metadata: JSON.stringify(LASTING) };
  await data('POST', 'v3/console/ops/instance', instance);
  await data('POST', 'v3/admin/ns/instance', lost);
  await data('POST', 'v3/console/ai/mcp', {
    namespaceId,
    serverSpecification:
      '{"name":"retired-mcp","protocol":"mcp-sse","versionDetail":{"version":"1"},"remoteServerConfig":{}}',
    endpointSpecification: '{"type":"DIRECT","data":{"address":"127.0.9.1","port":"2"}}',
  });
  await data('GET', 'v3/console/ops/overview/changes', {}); // makes the node count the instances

  await data('DELETE', 'v3/console/ops/instance', instance);
  await data('DELETE', 'v3/console/ns/service', service);
  await data('DELETE', 'v3/console/ai/mcp', { namespaceId, mcpName: 'retired-mcp' });
  await data('DELETE', 'v3/admin/ns/instance', lost);

  const page = await open(`overview?namespaceId=${namespaceId}`);
  await page.locator('.findings').getByText('crashed').waitFor();
  expect(await page.locator('.findings').getByText('retired').count()).toBe(0);
});

test('an IPv6 address has brackets, and its link finds the instance', async () => {
  await createNamespace('six');
  await data('POST', 'v3/console/ops/instance', { namespaceId: 'six', serviceName: 'six', ip: '::1', port: '9' });
  const page = await open('services?namespaceId=six&address=::1');
  await page.getByText('[::1]:9').waitFor();
  await page.getByRole('link', { name: 'six' }).first().click();
  await inRow(page, '[::1]:9', 'Edit');
  await dialog(page).getByText('[::1]:9').waitFor();
});

test('a form refuses a wrong value at its field, and never corrects it', async () => {
  await createNamespace('values');
  await data('POST', 'v3/console/ops/instance', {
    namespaceId: 'values',
    serviceName: 's',
    ip: '127.0.9.1',
    port: '1',
  });
  const page = await open('services/detail?namespaceId=values&serviceName=s');
  const refuses = async (label: string, value: string, message: string, press = 'Save') => {
    await field(page, label).fill(value);
    await answer(page, press);
    await errorAt(page, label, message);
    expect(await field(page, label).inputValue()).toBe(value);
  };
  await inRow(page, '127.0.9.1', 'Edit');
  for (const weight of ['-1', '1,5', '20000']) await refuses('Weight', weight, 'Enter a number from 0 to 10000.');
  await addMetadata(page, 'twin');
  await addMetadata(page, 'twin');
  await dialog(page).getByText('The key twin is there twice.').waitFor();
  await answer(page, 'Cancel');
  await button(page, 'Edit').first().click();
  await refuses('Protection threshold', '', 'Enter a number from 0 to 1.');
  await answer(page, 'Cancel');
  await page.locator('.card header').getByRole('button', { name: 'Edit' }).click();
  await refuses('Else this port', '', 'Enter a whole number from 0 to 65535.');
  await answer(page, 'Cancel');

  await page.getByRole('link', { name: 'AI registry' }).click();
  await page.getByRole('button', { name: 'New MCP server' }).click();
  await refuses('Host or IP', 'http://127.0.0.1:9001', 'Enter only a host name', 'Create');
  await refuses('Path', 'mcp', 'Begin with /', 'Create');
  await answer(page, 'Cancel');
  await page.getByRole('tab', { name: 'Agents' }).click();
  await page.getByRole('button', { name: 'New agent' }).click();
  await refuses('URL', 'not a url', 'Enter a URL', 'Create');
  await answer(page, 'Cancel');

  await page.getByRole('link', { name: 'Namespaces' }).click();
  await page.getByRole('button', { name: 'New namespace' }).click();
  await refuses('Name', 'values', 'This name is already in use.', 'Create');
  await answer(page, 'Cancel');
  await page.getByRole('link', { name: 'Access' }).click();
  await button(page, 'New user').click();
  await field(page, 'Password').fill('the-first-one');
  await refuses('Type it again', 'the-second-one', 'The two passwords differ.', 'Create');
});

test('a refused MCP server leaves no change behind', async () => {
  await createNamespace('refused');
  const newest = () => data('GET', 'v3/console/ops/audit', { pageSize: '1' });
  const before = await newest();
  const refusal = await call('POST', 'v3/console/ai/mcp', {
    namespaceId: 'refused',
    serverSpecification:
      '{"name":"thing","protocol":"mcp-sse","versionDetail":{"version":"1"},"remoteServerConfig":{}}',
    endpointSpecification: '{"type":"DIRECT","data":{"address":"not an address","port":"1"}}',
  });
  expect(refusal).not.toContain('"code":0');
  expect(await newest()).toEqual(before);
});

test('a chosen format stays when the data ID is typed', async () => {
  const page = await open('configs/edit');
  await choose(page, 'Format', 'YAML');
  await page.getByLabel('Data ID').fill('orders');
  await page.locator('.config-form').getByTitle('YAML').waitFor();
  await button(page, 'Discard').click();
});

test('a grant warns that writing alone does not let a person work', async () => {
  const page = await open('access?tab=roles');
  await button(page, 'Grant access').click();
  await dialog(page).getByLabel('Write', { exact: true }).check();
  await dialog(page).getByText('a person cannot use the console').waitFor();
});

test('the selection and the search panel of the editor are readable in dark mode', async () => {
  const config = await created('dark');
  await publish(config, { content: 'some text' });
  const page = await open(pathOf(config));
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.reload();
  await page.getByText('some text').click();
  await page.keyboard.press('Control+a');
  const isDark = (selector: string) =>
    page.locator(selector).evaluate((one) => {
      const { backgroundColor, backgroundImage } = getComputedStyle(one);
      return (
        backgroundImage === 'none' && (backgroundColor.match(/\d+/g) ?? []).slice(0, 3).every((part) => +part < 100)
      );
    });
  expect(await isDark('.cm-selectionBackground')).toBe(true);
  await page.keyboard.press('Control+f');
  await page.keyboard.type('text');
  expect([await isDark('.cm-textfield[name=search]'), await isDark('.cm-button[name=next]')]).toEqual([true, true]);
  await look(page, 'editor-dark');
});

test.for(['en-US', 'zh-CN'])('no table is wider than a narrow screen, in %s', async (locale) => {
  await createUser(`a-user-with-a-long-name-${locale}`, 'a-namespace-with-a-long-name:*:*', 'rw');
  await data('POST', 'v3/auth/token', { name: `a-token-with-a-long-name-${locale}`, roles: 'readers' });
  const page = await open('overview', { locale });
  await page.setViewportSize({ width: 375, height: 700 });
  const paths = [
    `${pathOf(configIn('described', 'a.txt'))}&tab=history`,
    'configs?namespaceId=described',
    'compare?namespaceId=left&target=bare',
    'requests?namespaceId=gone',
    'services?namespaceId=switched',
    'services/detail?namespaceId=added&serviceName=database',
    'services/detail?namespaceId=switched&serviceName=orders&tab=events',
    'namespaces',
    'cluster',
    ...['users', 'roles', 'tokens', 'audit'].map((tab) => `access?tab=${tab}`),
  ];
  for (const path of paths) {
    await page.evaluate((next) => (location.hash = `#/${next}`), path);
    await settle(page);
    const excess = await page
      .locator('html, .ant-table-content')
      .evaluateAll((all) => Math.max(...all.map((one) => one.scrollWidth - one.clientWidth)));
    expect.soft(excess, path).toBeLessThanOrEqual(1);
  }
});
