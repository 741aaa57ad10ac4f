import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { look } from './look';
import {
  answer,
  button,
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

/** Starts a receiver that answers with `status`, and notes the last request. */
async function startReceiver() {
  const receiver = { origin: '', status: 200, last: {}, bodies: [] as string[] };
  const server = createServer((request, response) => {
    receiver.last = { path: request.url, isSigned: 'x-pharos-signature' in request.headers };
    void text(request).then((body) => {
      receiver.bodies.push(body);
      response.writeHead(receiver.status).end('{"errcode":0}');
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  receiver.origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return receiver;
}

test('an administrator adds, tests, changes and deletes a webhook', async () => {
  const receiver = await startReceiver();
  const page = await open('webhooks');
  await button(page, 'New webhook').click();
  await dialog(page).getByLabel('Name', { exact: true }).fill('deploys');
  // A label that wraps would push its field below the other fields of the row.
  const tops = await dialog(page)
    .locator('.ant-form-item-control')
    .evaluateAll((all) => all.slice(0, 3).map((one) => one.getBoundingClientRect().top));
  expect(tops).toEqual([tops[0], tops[0], tops[0]]);
  await dialog(page).getByLabel('URL').fill(`${receiver.origin}/its-token`);
  await dialog(page).getByLabel('Secret').fill('its-secret');
  await answer(page, 'Create');

  await button(page, 'Edit').click();
  await dialog(page).getByLabel('The cluster has a new finding').uncheck();
  await answer(page, 'Save');
  await page.getByRole('cell', { name: 'Configurations Change requests Services' }).waitFor();
  await button(page, 'Send a test').click();
  await page.getByText('deploys has accepted the test').waitFor();
  expect(receiver.last).toEqual({ path: '/its-token', isSigned: true });

  await button(page, 'Edit').click();
  await dialog(page).getByLabel('Remove the secret').check();
  await answer(page, 'Save');
  await page.getByText('signed', { exact: true }).waitFor({ state: 'detached' });
  receiver.status = 503;
  await createNamespace('announced');
  await publish(configIn('announced', 'news.txt'), { content: 'news' });
  await page.getByRole('cell', { name: /Failed \d+ to send .*status 503/ }).waitFor();
  expect(receiver.last).toEqual({ path: '/its-token', isSigned: false });
  await look(page, 'webhooks');

  await button(page, '中文').click();
  await button(page, '发送测试').click();
  await dialog(page).getByText('HTTP 状态码 503').waitFor();
  await answer(page, '关闭');
  await button(page, '删除').click();
  await answer(page, '删除');
  await page.getByText('还没有 Webhook。').waitFor();
  await page.goto(`${url}#/access?tab=audit&text=deploys`);
  await page.getByText(`添加 Webhook deploys：${receiver.origin}`).waitFor();
});

test('a chat group hears of a whole review in Chinese, with a link to the request', async () => {
  const OPS = 'v3/console/ops';
  const receiver = await startReceiver();
  await createNamespace('reviewed');
  const token = await createUser('wim', 'reviewed:*:*', 'rw');
  await data('POST', `${OPS}/webhook`, {
    name: 'reviews',
    url: receiver.origin,
    format: 'dingtalk',
    language: 'zh',
    events: 'request',
    namespaces: 'reviewed',
  });
  onTestFinished(async () => {
    await data('DELETE', `${OPS}/webhook`, { name: 'reviews' });
  });
  const chat = () =>
    receiver.bodies.map((body) => (JSON.parse(body) as { text: { content: string } }).text.content).join('\n');

  const changes = ['a', 'b', 'c', 'd', 'e', 'f'].map((dataId) => ({
    groupName: 'g',
    dataId,
    content: 'x',
  }));
  const response = await fetch(`${url}${OPS}/request?namespaceId=reviewed`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ note: 'Six new files', changes }),
  });
  const id = String(((await response.json()) as { data: { id: number } }).data.id);
  await expect.poll(chat, WAIT).toContain(`变更单 #${id}（修订版 1）等待审批，提交人 wim`);
  await data('POST', `${OPS}/request/approve`, { id, revision: '1' });
  await data('POST', `${OPS}/request/reject`, { id, text: 'Too early' });
  await expect.poll(chat, WAIT).toMatch(/已批准，操作人 nacos[^]*已驳回，操作人 nacos/);
  expect(chat()).toContain('以及另外 3 个');
  expect(chat()).not.toMatch(/more|Too early|Six new files/);

  // The link has the announced address of the node, which need not be on loopback.
  const link = new URL(chat().split('\n').at(-1) ?? '');
  expect([link.port, link.pathname]).toEqual([new URL(url).port, new URL(url).pathname]);
  const page = await open(link.hash.slice('#/'.length));
  await page.getByText('Six new files').first().waitFor();
});

test('other users do not get the page', async () => {
  const page = await open('webhooks', { token: await createUser('wanda', 'public:*:*', 'rw') });
  await page.getByText('You may not see this').waitFor();
  expect(await page.getByRole('link', { name: 'Webhooks' }).count()).toBe(0);
  expect(await button(page, 'New webhook').count()).toBe(0);
});
