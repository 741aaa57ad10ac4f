import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { findBarriers, LASTING, screenshot } from './browser';
import { look } from './look';
import { answer, button, call, createNamespace, dialog, url, WAIT, withBrowser } from './shared';

const open = withBrowser();
const namespaceId = 'naming';

beforeAll(() => createNamespace(namespaceId));

async function register(serviceName: string, ip: string, more: Record<string, string> = {}) {
  const instance = {
    namespaceId,
    serviceName,
    ip,
    port: '8080',
    metadata: JSON.stringify(LASTING),
  };
  expect(await call('POST', 'v1/ns/instance', { ...instance, ...more })).toBe('ok');
}

async function served(serviceName: string) {
  const list = await call('GET', 'v1/ns/instance/list', { namespaceId, serviceName });
  return (JSON.parse(list) as { hosts: { weight: number; metadata: Record<string, string> }[] }).hosts;
}

const pageOf = (name: string) => `services/detail?namespaceId=${namespaceId}&serviceName=${name}`;

async function choose(page: Page, label: string, option: string) {
  await page.getByRole('combobox', { name: label }).click();
  await page.locator('.ant-select-item-option', { hasText: option }).click();
}

test('the switch changes nothing else, and overrides are shown and reset', async () => {
  const version = (number: string) => ({
    metadata: JSON.stringify({ version: number, zone: 'a', ...LASTING }),
  });
  await register('Shop', '127.0.2.1', version('1.4.1'));
  const page = await open(pageOf('Shop'));
  await page.getByRole('switch').click();
  await dialog(page).getByText('It is the last usable instance').waitFor();
  await answer(page, 'Switch off');
  await page.locator('.overrides', { hasText: 'Switched off' }).waitFor();

  await page.goto(`${url}#/services?namespaceId=${namespaceId}&name=sHOP`);
  await page.getByRole('row', { name: /Shop.*0 \/ 1 \(1 switched off\)/ }).waitFor();
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.getByText('Shop · naming has no usable instance').waitFor();
  expect(await page.getByText('Nothing needs your attention').count()).toBe(0);
  await page.getByRole('link', { name: 'Shop · naming' }).click();

  await call('DELETE', 'v1/ns/instance', {
    namespaceId,
    serviceName: 'Shop',
    ip: '127.0.2.1',
    port: '8080',
  });
  await register('Shop', '127.0.2.1', { ...version('2.0.0'), weight: '3' });
  await page.getByText('version=2.0.0').waitFor();
  await page.getByRole('switch').click();
  await page.getByText('The instance is switched on').waitFor();
  expect(await served('Shop')).toMatchObject([{ weight: 3, metadata: { version: '2.0.0' } }]);

  await page.locator('tbody').getByRole('button', { name: 'Edit' }).click();
  await dialog(page).locator('input[value=a]').fill('b');
  await answer(page, 'Save');
  await expect.poll(() => page.locator('.overrides .ant-tag').allInnerTexts(), WAIT).toEqual(['zone=b']);
  await screenshot(page, 'overrides');
  await button(page, 'Reset').click();
  await answer(page, 'Reset');
  await page.locator('.overrides').waitFor({ state: 'detached' });
  expect(await served('Shop')).toMatchObject([{ metadata: { version: '2.0.0', zone: 'a' } }]);
  expect(await call('GET', 'v3/auth/audit')).toContain(
    'remove-override service=naming/DEFAULT_GROUP@@Shop instance=127.0.2.1:8080',
  );

  await page.getByRole('row', { name: /127.0.2.1:8080.* Last heartbeat 2\d+-/ }).waitFor();
  expect(await page.getByText('Health check').count()).toBe(0);
  await page.getByRole('tab', { name: 'Events' }).click();
  const events = () => page.locator('tbody .ant-badge-status-text').allInnerTexts();
  const all = ['Switched on', 'Switched off', 'Registered', 'Removed', 'Switched off', 'Registered'];
  await expect.poll(events, WAIT).toEqual(all);
  await page.getByRole('row', { name: /Switched on Request by nacos from 127.0.0.1/ }).waitFor();
  await page.getByRole('row', { name: /Switched off An earlier override/ }).waitFor();
  await screenshot(page, 'events');
  expect(await findBarriers(page, 'main')).toEqual([]);
  await page.getByRole('columnheader', { name: 'When' }).click();
  await expect.poll(events, WAIT).toEqual([...all].reverse());
  await choose(page, 'Event', 'Removed');
  await expect.poll(events, WAIT).toEqual(['Removed']);
});

test('a persistent instance says why it is dead, or that it is not checked', async () => {
  // Nothing listens at port 1 of this machine. The allowed networks of the node leave out 127.0.9.0/24.
  await register('db', '127.0.0.1', { ephemeral: 'false', port: '1' });
  await register('db', '127.0.9.1', { ephemeral: 'false' });
  const page = await open(pageOf('db'));
  await page
    .getByRole('row', {
      name: /127.0.9.1.*outside pharos.registry.allowed-networks. It keeps its registered health/,
    })
    .waitFor();
  const dead = page.getByRole('row', {
    name: /127.0.0.1:1 Unhealthy since 2\d+-.* It refuses the connection/,
  });
  await dead.waitFor();
  await dead.getByText(/Last check 2\d+-.*: connection refused/).waitFor();
  await page.getByText('Health check of persistent instances: TCP').waitFor();
  await screenshot(page, 'persistent');
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.getByText('db · naming has 1 unhealthy instance.').waitFor();
  await screenshot(page, 'overview-troubled');
  await page.goBack();
  await dead.getByRole('button', { name: 'Delete' }).click();
  await answer(page, 'Delete');
  await dead.waitFor({ state: 'detached' });
  expect(await served('db')).toHaveLength(1);
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.getByRole('row', { name: /Unhealthy Health check: connection refused/ }).waitFor();
});

test('a service that is gone still says why, also in Chinese', async () => {
  const metadata = JSON.stringify({
    'preserved.heart.beat.interval': '500',
    'preserved.heart.beat.timeout': '500',
    'preserved.ip.delete.timeout': '500',
  });
  await register('brief', '127.0.4.1', { metadata });
  const remove = () => call('DELETE', 'v1/ns/service', { namespaceId, serviceName: 'brief' });
  await expect.poll(remove, WAIT).toBe('ok');
  const page = await open(pageOf('brief'), { locale: 'zh-CN' });
  await page.getByText('此服务当前不存在').waitFor();
  await page.getByRole('row', { name: /127.0.4.1:8080 移除 自 2\d+-.* 起没有心跳/ }).waitFor();
  await screenshot(page, 'events-gone');
});

test('lists are sorted and filtered, and an address finds its instances', async () => {
  const addresses = ['127.0.3.1', '127.0.3.2', '127.0.3.10'];
  for (const ip of addresses) await register('many', ip);
  await register('other', '127.0.3.1', { enabled: 'false' });
  const page = await open(pageOf('many'));
  const shown = () => page.locator('tbody .address').allInnerTexts();
  const inOrder = addresses.map((ip) => `${ip}:8080`);
  await expect.poll(shown, WAIT).toEqual(inOrder);
  await page.getByRole('columnheader', { name: 'Address' }).click();
  await expect.poll(shown, WAIT).toEqual([...inOrder].reverse());
  await choose(page, 'State of instances', 'Unhealthy instances');
  await page.getByText('No instance fits.').waitFor();

  await page.goto(`${url}#/services?namespaceId=${namespaceId}`);
  const names = () => page.locator('tbody a').allInnerTexts();
  await page.getByRole('columnheader', { name: 'Usable instances' }).click();
  await page.locator('th[aria-sort=ascending]', { hasText: 'Usable instances' }).click();
  await expect.poll(async () => (await names())[0], WAIT).toBe('many');
  await screenshot(page, 'services-sorted');
  await choose(page, 'State of instances', 'Switched off instances');
  await expect.poll(names, WAIT).toEqual(['other']);
  await page.getByRole('textbox', { name: 'IP or IP:port' }).fill('127.0.3.1');
  await expect.poll(names, WAIT).toEqual(['many', 'other']);
  await look(page, 'address');
  await page.getByRole('link', { name: 'many' }).click();
  await page.getByRole('tab', { name: 'Instances' }).waitFor();
  await expect.poll(shown, WAIT).toEqual(['127.0.3.1:8080']);
});
