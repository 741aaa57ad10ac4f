import { expect, onTestFinished, test } from 'vitest';
import { LASTING } from './browser';
import { look } from './look';
import {
  answer,
  button,
  call,
  configIn,
  createNamespace,
  createUser,
  data,
  dialog,
  listen,
  PASSWORD,
  pathOf,
  publish,
  read,
  tokenOf,
  url,
  WAIT,
  withBrowser,
  type Config,
} from './shared';

const open = withBrowser();
const namespaceId = 'effects';
const DEPARTURE = /127.0.2.1 received this content and disconnected .* later/;

/** Publishes a configuration, starts two listeners, and returns how to end the first listener. */
async function listenedTwice(config: Config) {
  await publish(config, { content: 'pool: 8' });
  const stops = ['127.0.2.1', '127.0.2.2'].map((ip) => {
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    void listen(config, ip, stop.signal);
    return stop;
  });
  await expect.poll(() => data('GET', 'v3/console/ops/config/delivery', config), WAIT).toMatchObject({ upToDate: 2 });
  return () => stops[0]?.abort();
}

test('shows a dead canary on the gray tab, in the dialog, in the history and in the events', async () => {
  await createNamespace(namespaceId);
  const config = configIn(namespaceId, 'app.yaml');
  const service = { namespaceId, serviceName: 'shop' };
  const instance = { ...service, ip: '127.0.2.1', port: '80' };
  await call('POST', 'v1/ns/instance', { ...instance, metadata: JSON.stringify(LASTING) });
  const crash = await listenedTwice(config);
  const page = await open(`${pathOf(config)}&tab=gray`);
  await publish(config, { content: 'pool: 0' }, { betaIps: '127.0.2.1' });
  await page.locator('.delivery.ant-alert-success').getByText('1 on a gray release').waitFor();

  crash();
  await call('DELETE', 'v1/ns/instance', instance);
  await page.locator('.delivery.ant-alert-warning').getByText(DEPARTURE).waitFor();
  await look(page, 'effect-gray');

  const chinese = await open(`${pathOf(config)}&tab=gray`, { locale: 'zh-CN' });
  await chinese.getByText(/127.0.2.1 收到此内容/).waitFor();
  await chinese.locator('.card header .ant-btn-primary').click();
  await dialog(chinese).getByText('仍然发布').waitFor();
  await look(chinese, 'effect-promote-zh');

  await button(page, 'Publish to all').click();
  await dialog(page).getByText(DEPARTURE).waitFor();
  expect(await dialog(page).getByRole('button', { name: 'Publish to all' }).isDisabled()).toBe(true);
  await look(page, 'effect-promote');
  await dialog(page).getByRole('checkbox', { name: 'Publish anyway' }).check();
  await answer(page, 'Publish to all');
  await expect.poll(() => read(config), WAIT).toMatchObject({ content: 'pool: 0' });

  const events = await open(`services/detail?namespaceId=${namespaceId}&serviceName=shop&tab=events`);
  const link = events.getByRole('link', { name: /received a change of app.yaml and disconnected/ });
  await link.waitFor();
  await look(events, 'effect-events');
  await link.click();
  await events
    .getByRole('row', { name: /Gray.*1 of 1 client disappeared/ })
    .getByText(DEPARTURE)
    .waitFor();
  await events.getByRole('row', { name: /Published now.*Received by 1 client/ }).waitFor();
  await look(events, 'effect-history');
  const history = await open(`${pathOf(config)}&tab=history`, { locale: 'zh-CN' });
  await history.getByText('1 个客户端中有 1 个消失').waitFor();
  await look(history, 'effect-history-zh');

  // A user who may read only services must not learn the name of the configuration.
  const token = await createUser('watcher', `${namespaceId}:*:naming/*`, 'r');
  const limited = await open(`services/detail?namespaceId=${namespaceId}&serviceName=shop&tab=events`, { token });
  await limited.getByRole('row', { name: /Removed/ }).waitFor();
  expect(await limited.getByText('app.yaml').count()).toBe(0);
});

test('asks before it publishes a request whose canary is gone', async () => {
  const config = configIn(namespaceId, 'db.yaml');
  const crash = await listenedTwice(config);
  const changes = [{ groupName: config.groupName, dataId: config.dataId, content: 'pool: 0' }];
  const created = await fetch(`${url}v3/console/ops/request?namespaceId=${namespaceId}`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${await tokenOf('nacos', PASSWORD)}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ note: 'Pool', changes }),
  });
  const { id } = ((await created.json()) as { data: { id: number } }).data;
  const page = await open(`requests/detail?namespaceId=${namespaceId}&id=${id}`);
  await button(page, 'Gray release …').click();
  await page.getByRole('checkbox', { name: '127.0.2.1' }).check();
  await answer(page, 'Publish to these clients');
  await page.locator('.delivery.ant-alert-success').getByText('1 on a gray release').waitFor();

  crash();
  await page.locator('.delivery.ant-alert-warning').getByText(DEPARTURE).waitFor();
  await button(page, 'Publish to all').click();
  await dialog(page).getByText(DEPARTURE).waitFor();
  expect(await dialog(page).getByRole('button', { name: 'Publish' }).isDisabled()).toBe(true);
  await look(page, 'effect-request');
  await dialog(page).getByRole('checkbox', { name: 'Publish anyway' }).check();
  await answer(page, 'Publish');
  await expect.poll(() => read(config), WAIT).toMatchObject({ content: 'pool: 0' });
});
