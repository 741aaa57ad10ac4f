import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { registerOverGrpc } from './grpc';
import { look } from './look';
import { answer, button, createNamespace, WAIT, withBrowser } from './shared';

const open = withBrowser();
const namespaceId = 'outage';

/** Registers a living provider as if it were behind a proxy, and returns how to disconnect it. */
async function provide(ip: string) {
  const server = createServer((socket) => socket.destroy()).listen(0, ip);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return registerOverGrpc(namespaceId, 'orders', port, [], 'broken', ip);
}

test('marks unconfirmed instances without a reload, and removes them', async () => {
  await createNamespace(namespaceId);
  const clients = await Promise.all(['127.0.1.1', '127.0.1.2', '127.0.1.3'].map(provide));
  const page = await open(`services/detail?namespaceId=${namespaceId}&serviceName=orders`);
  const expectThree = (text: string) =>
    expect.poll(() => page.getByRole('row').filter({ hasText: text }).count(), WAIT).toBe(3);
  await expectThree('Owned by a gRPC client');
  const list = await open(`services?namespaceId=${namespaceId}`);
  const row = list.getByRole('row').filter({ hasText: 'orders' });
  await row.locator('.health.good').getByText('3 / 3').waitFor();

  for (const disconnect of clients) disconnect();
  await expectThree('Unconfirmed since');
  await expectThree('Kept until');
  await look(page, 'unconfirmed-instances');

  await page.locator('.summary').getByText('(3 unconfirmed)').waitFor();
  await row.getByText('(3 unconfirmed)').waitFor();
  await row.locator('.health.partly').getByText('3 / 3').waitFor();
  await look(list, 'unconfirmed-services');
  const chinese = await open(`services?namespaceId=${namespaceId}`, { locale: 'zh-CN' });
  await chinese.getByText('(3 个未确认)').waitFor();

  // A node of release 0.6.0 does not send the number.
  await chinese.route('**/ops/service/list?*', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll(/"unconfirmedCount":\d+,/g, '') });
  });
  await chinese.reload();
  await chinese.locator('.health.good').getByText('3 / 3').waitFor();
  await chinese.close();

  const overview = await open('', { locale: 'zh-CN' });
  await overview.getByText(/共 3 个.*最早的将在 [\d-]+ [\d:]+ 过期/).waitFor();
  await button(overview, '移除未确认实例').waitFor();
  await look(overview, 'unconfirmed-finding');

  await button(page, 'Remove unconfirmed instances').click();
  await answer(page, 'Remove');
  await button(overview, '移除未确认实例').waitFor({ state: 'detached' });
  await row.getByText('unconfirmed').waitFor({ state: 'detached' });
  await page.getByRole('tab', { name: 'Events' }).click();
  await expectThree('An operator has removed the unconfirmed instances');
  await expectThree('The connection of its client has broken');
});
