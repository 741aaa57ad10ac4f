import { beforeAll, expect, test } from 'vitest';
import { LASTING, screenshot } from './browser';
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
  return (JSON.parse(list) as { hosts: { weight: number; metadata: Record<string, string> }[] })
    .hosts;
}

const pageOf = (name: string) => `services/detail?namespaceId=${namespaceId}&serviceName=${name}`;

test('the switch changes nothing else, and overrides are shown and reset', async () => {
  const version = (number: string) => ({
    metadata: JSON.stringify({ version: number, zone: 'a', ...LASTING }),
  });
  await register('Shop', '127.0.2.1', version('1.4.1'));
  const page = await open(pageOf('Shop'));
  await page.getByRole('switch').click();
  await dialog(page).getByText('It is the last instance that takes calls').waitFor();
  await answer(page, 'Switch off');
  await page.locator('.overrides', { hasText: 'Switched off' }).waitFor();

  await page.goto(`${url}#/services?namespaceId=${namespaceId}&name=sHOP`);
  await page.getByRole('row', { name: /Shop.*0 \/ 1 \(1 switched off\)/ }).waitFor();
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.getByText('Shop · naming has no instance that takes calls').waitFor();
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
  await page.getByText('The instance takes calls again').waitFor();
  expect(await served('Shop')).toMatchObject([{ weight: 3, metadata: { version: '2.0.0' } }]);

  await page.locator('tbody').getByRole('button', { name: 'Edit' }).click();
  await dialog(page).locator('input[value=a]').fill('b');
  await answer(page, 'Save');
  await expect
    .poll(() => page.locator('.overrides .ant-tag').allInnerTexts(), WAIT)
    .toEqual(['Switched on', 'zone=b']);
  await screenshot(page, 'overrides');
  await button(page, 'Reset').click();
  await answer(page, 'Reset');
  await page.locator('.overrides').waitFor({ state: 'detached' });
  expect(await served('Shop')).toMatchObject([{ metadata: { version: '2.0.0', zone: 'a' } }]);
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
  await screenshot(page, 'persistent');
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.getByText('db · naming has 1 unhealthy instance.').waitFor();
  await screenshot(page, 'overview-troubled');
  await page.goBack();
  await dead.getByRole('button', { name: 'Delete' }).click();
  await answer(page, 'Delete');
  await dead.waitFor({ state: 'detached' });
  expect(await served('db')).toHaveLength(1);
});

test('addresses are in the order of their numbers', async () => {
  const addresses = ['127.0.3.1', '127.0.3.2', '127.0.3.10'];
  for (const ip of addresses) await register('many', ip);
  const page = await open(pageOf('many'));
  await expect
    .poll(() => page.locator('tbody .address').allInnerTexts(), WAIT)
    .toEqual(addresses.map((ip) => `${ip}:8080`));
});
