import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { findBarriers, LASTING, screenshot } from './browser';
import { registerOverGrpc } from './grpc';
import {
  answer,
  button,
  call,
  configIn,
  createNamespace,
  createUser,
  data,
  dialog,
  publish,
  url,
  WAIT,
  withBrowser,
} from './shared';

const open = withBrowser();
const namespaceId = 'status';

beforeAll(() => createNamespace(namespaceId));

test('the overview of a reader counts and names only what the reader may read', async () => {
  await createNamespace('hidden');
  const secret = configIn('hidden', 'cipher-merger');
  await publish(secret, { content: 'plan' });
  await publish(configIn(namespaceId, 'own'), { content: 'a' });
  const token = await createUser('stella', `${namespaceId}:*:*`, 'r');

  const page = await open(`overview?namespaceId=${namespaceId}`, { token });
  await page.getByText('cipher-in-clear').waitFor();
  await page.getByRole('link', { name: 'Services 0', exact: true }).waitFor();
  expect(await page.locator('main').innerText()).not.toContain('merger');
  await page.getByRole('link', { name: 'Configurations 1', exact: true }).click();
  await page.getByText('1 in all', { exact: true }).waitFor();
  await data('DELETE', 'v3/console/cs/config', secret);
});

test('Overview and Access say that clients need no login', async () => {
  const page = await open(`overview?namespaceId=${namespaceId}`);
  await page.getByText('Clients need no login').waitFor();
  expect(await page.getByText('Nothing needs your attention').count()).toBe(0);
  await screenshot(page, 'open-access');
  await page.getByRole('link', { name: 'Access' }).click();
  await page.getByRole('heading', { name: 'Access' }).waitFor();
  await page.getByText('Clients need no login').waitFor();
  await page.getByRole('button', { name: '中文' }).click();
  await page.getByText('客户端无需登录').waitFor();
  await screenshot(page, 'open-access-zh');
});

test('gRPC clients at one address are listed apart, and their instances stay', async () => {
  onTestFinished(await registerOverGrpc(namespaceId, 'provider', 81));
  onTestFinished(await registerOverGrpc(namespaceId, 'consumer', 82));
  const byHand = { namespaceId, serviceName: 'by-hand', ip: '127.0.0.1', port: '83' };
  await call('POST', 'v1/ns/instance', { ...byHand, metadata: JSON.stringify(LASTING) });

  const page = await open(`clients?namespaceId=${namespaceId}&search=127.0.0.1`);
  await expect.poll(() => page.getByText('gRPC from port').count(), WAIT).toBe(2);
  expect(
    await page
      .getByRole('row', { name: 'gRPC from port' })
      .getByText(`:${new URL(url).port}`)
      .count(),
  ).toBe(2);
  await page.getByText('None: registered by address').click();
  await page.getByRole('link', { name: 'by-hand' }).waitFor();
  expect(await page.locator('.interests').innerText()).not.toMatch(/provider|consumer/);
  await screenshot(page, 'clients-apart');

  const provider = { ...byHand, serviceName: 'provider', port: '81' };
  expect(await call('DELETE', 'v1/ns/instance', provider)).toBe('ok');
  await page.goto(`${url}#/services/detail?namespaceId=${namespaceId}&serviceName=provider`);
  const owned = page.getByRole('row', { name: 'Owned by a gRPC client' });
  await owned.getByRole('button', { name: 'Edit' }).waitFor();
  expect(await owned.getByRole('button', { name: 'Delete' }).count()).toBe(0);
  await screenshot(page, 'grpc-instance-stays');
  await owned.getByRole('switch').click();
  await answer(page, 'Switch off');
  await page.locator('.overrides', { hasText: 'Switched off' }).waitFor();
  expect(await call('GET', 'v1/ns/instance/list', provider)).toContain('"hosts":[]');
});

test('a configuration that has only a gray release is listed, and leads to its end', async () => {
  const config = configIn(namespaceId, 'left.yaml');
  await publish(config, { content: 'a: 1' });
  await publish(config, { content: 'a: 2' }, { betaIps: '127.0.3.1' });
  await data('DELETE', 'v3/console/cs/config', config);

  const page = await open(`configs?namespaceId=${namespaceId}`);
  const notice = page.locator('[data-gray-only]');
  await notice.getByText('left.yaml').waitFor();
  await screenshot(page, 'gray-only');
  expect(await findBarriers(page, 'main')).toEqual([]);
  await notice.getByRole('link').click();
  await button(page, 'End it').click();
  await dialog(page).getByText('these clients then get none').waitFor();
  await answer(page, 'End it');
  await page.getByText('All clients receive the same content').waitFor();
  await page.getByRole('link', { name: 'Back' }).click();
  await page.getByRole('link', { name: 'own' }).waitFor();
  await notice.waitFor({ state: 'detached' });
});

test('a page whose node cannot be reached shows its age, and no leader', async () => {
  const page = await open('cluster');
  await page.locator('[data-role=LEADER]').waitFor();
  await page.context().setOffline(true);
  await page
    .locator('[data-offline]')
    .getByText(/out of date since .* ago/)
    .waitFor();
  await page.getByText('Unreachable', { exact: true }).waitFor();
  expect(await page.locator('[data-role=LEADER]').count()).toBe(0);
  await page.context().setOffline(false);
  await page.locator('[data-role=LEADER]').waitFor();
  expect(await page.locator('[data-offline]').count()).toBe(0);
});
