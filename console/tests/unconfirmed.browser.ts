import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { registerOverGrpc } from './grpc';
import { look } from './look';
import { answer, button, createNamespace, WAIT, withBrowser } from './shared';

const open = withBrowser();
const namespaceId = 'outage';

/** Registers a provider whose port accepts connections, and returns how to disconnect it. */
async function provide() {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return registerOverGrpc(namespaceId, 'orders', port, [], 'broken');
}

test('marks unconfirmed instances without a reload, and removes them', async () => {
  await createNamespace(namespaceId);
  const clients = await Promise.all([provide(), provide(), provide()]);
  const page = await open(`services/detail?namespaceId=${namespaceId}&serviceName=orders`);
  const expectThree = (text: string) =>
    expect.poll(() => page.getByRole('row').filter({ hasText: text }).count(), WAIT).toBe(3);
  await expectThree('Owned by a gRPC client');

  for (const disconnect of clients) disconnect();
  await expectThree('Unconfirmed since');
  await expectThree('Kept until');
  await look(page, 'unconfirmed-instances');

  const overview = await open('', { locale: 'zh-CN' });
  await overview.getByText(/共 3 个.*最早的将在 [\d-]+ [\d:]+ 过期/).waitFor();
  await button(overview, '移除未确认实例').waitFor();
  await look(overview, 'unconfirmed-finding');

  await button(page, 'Remove unconfirmed instances').click();
  await answer(page, 'Remove');
  await button(overview, '移除未确认实例').waitFor({ state: 'detached' });
  await page.getByRole('tab', { name: 'Events' }).click();
  await expectThree('An operator has removed the unconfirmed instances');
  await expectThree('The connections of several clients broke together');
});
