import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { findBarriers, LASTING, screenshot, settle, tabTo } from './browser';
import { registerOverGrpc } from './grpc';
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
  publish,
  url,
  withBrowser,
} from './shared';

const open = withBrowser();
const namespaceId = 'glance';

const subscribe = (...names: string[]): [string, object][] =>
  names.map((serviceName) => [
    'SubscribeServiceRequest',
    { namespace: namespaceId, groupName: 'DEFAULT_GROUP', serviceName, subscribe: true },
  ]);

beforeAll(() => createNamespace(namespaceId));

test('the overview shows reviews, changes, lost instances and trends', async () => {
  const config = configIn(namespaceId, 'limits.yaml');
  await publish(config, { content: 'a: 1' });
  const author = await createUser('olga', `${namespaceId}:*:*`, 'rw');
  await fetch(`${url}v3/console/ops/request?namespaceId=${namespaceId}`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${author}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({
      changes: [{ groupName: config.groupName, dataId: config.dataId, content: 'a: 2' }],
    }),
  });
  const stock = { namespaceId, serviceName: 'stock', ip: '127.0.0.1' };
  for (const port of ['1', '2']) {
    await call('POST', 'v1/ns/instance', { ...stock, port, metadata: JSON.stringify(LASTING) });
  }
  await data('GET', 'v3/console/ops/overview/changes', {}); // makes the node count the instances
  await call('DELETE', 'v1/ns/instance', { ...stock, port: '2' });

  const page = await open(`overview?namespaceId=${namespaceId}`);
  await page.locator('.ant-alert', { hasText: 'for your review' }).getByText('olga').waitFor();
  await page.locator('li', { hasText: 'stock' }).getByText('from 2 to 1').waitFor();
  await page.locator('li', { hasText: 'limits.yaml' }).getByText('Created').waitFor();
  await page.getByRole('slider', { name: 'Usable instances' }).waitFor();
  await page.setViewportSize({ width: 1280, height: 1150 });
  await tabTo(page, '[role=slider]');
  await page.locator('.trend-tip:visible', { hasText: 'Data of 1 node' }).waitFor();
  await screenshot(page, 'overview-trends');
  expect(await findBarriers(page)).toEqual([]);
  expect(await call('GET', 'v3/console/ops/overview/trends')).toMatch(/"publications":[1-9]/);

  await call('DELETE', 'v1/ns/instance', { ...stock, port: '1' });
  await page.reload();
  await page.locator('.ant-alert', { hasText: 'no usable instance' }).getByText('stock').waitFor();
});

test('the overview names its scopes, and three graphs fill their rows', async () => {
  const token = await createUser('oleg', `${namespaceId}:*:*`, 'r');
  const page = await open(`overview?namespaceId=${namespaceId}`, { token });
  await page.getByText('Recent changes in all namespaces').waitFor();
  await page.getByText('The graphs begin at').waitFor();

  const graphs = page.locator('.trend-charts');
  const third = await graphs.locator('.trend').nth(2).boundingBox();
  expect(third?.width).toBeCloseTo((await graphs.boundingBox())?.width ?? 0);
});

test('a waiting review is no problem of the cluster', async () => {
  const page = await open(`overview?namespaceId=${namespaceId}`);
  await page.getByText('for your review').waitFor();
  await page.goto(`${url}#/cluster`);
  await page.getByRole('heading', { name: 'Cluster', level: 1 }).waitFor();
  await settle(page);
  expect(await page.getByText('for your review').count()).toBe(0);
});

test('changes and trends leave out what the user may not read', async () => {
  const login = { Authorization: `Bearer ${await createUser('otto', 'elsewhere:*:*', 'r')}` };
  expect(await data('GET', 'v3/console/ops/overview/changes', {}, login)).toEqual({
    configs: [],
    lossCount: 0,
    losses: [],
  });
  const trends = await data('GET', 'v3/console/ops/overview/trends', {}, login);
  expect(JSON.stringify(trends)).not.toMatch(/instances|"publications":[1-9]/);
});

const texts = (place: string, summary: string, action: string) => ({ place, summary, action, details: [] });

test('an outage comes first among the findings, and commands appear as code', async () => {
  const page = await open('configs');
  await page.route('**/ops/cluster*', async (route) => {
    const json = (await (await route.fetch()).json()) as { data: { findings: object[] } };
    json.data.findings = [
      { name: 'clock-off', ...texts('a', 'minor', 'wait'), zh: texts('a', '轻微', '等待') },
      { name: 'entry-refused', ...texts('b', 'dead', 'run `doctor`'), outage: true },
    ];
    await route.fulfill({ json });
  });
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.reload();
  await page.locator('.findings > :first-child code', { hasText: /^doctor$/ }).waitFor();

  await button(page, '中文').click();
  await page.locator('.ant-alert', { hasText: '轻微' }).getByText('clock-off · a').waitFor();
  await page.unrouteAll({ behavior: 'wait' });
});

test('a finding of three nodes is one box, and advice leaves the numbers on a small screen', async () => {
  const page = await open('configs');
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.route('**/ops/cluster*', async (route) => {
    const json = (await (await route.fetch()).json()) as { data: { findings: object[] } };
    json.data.findings = ['peer-port-open', 'disk-nearly-full', 'plain-text-accepted'].flatMap((name) =>
      ['a', 'b', 'c'].map((place) => ({ name, ...texts(place, name, 'fix'), nodes: [place], advice: true })),
    );
    await route.fulfill({ json });
  });
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.reload();
  await page.locator('.ant-alert-info').getByText('peer-port-open · a, b, c').waitFor();
  const figures = await page.locator('.figures').boundingBox();
  const advice = await page.locator('.advice').boundingBox();
  expect(figures?.y).toBeLessThan(advice?.y ?? 0);
  await look(page, 'overview-advice');
  await page.unrouteAll({ behavior: 'wait' });
});

test('a service shows its neighbours, and its last instance names the callers', async () => {
  onTestFinished(await registerOverGrpc(namespaceId, 'gateway', 81, subscribe('orders')));
  onTestFinished(await registerOverGrpc(namespaceId, 'billing', 82, subscribe('orders', 'mail')));
  onTestFinished(await registerOverGrpc(namespaceId, 'orders', 83, subscribe('orders', 'stock')));

  const page = await open(`services/detail?namespaceId=${namespaceId}&serviceName=orders`);
  await page.getByRole('tab', { name: 'Dependencies' }).click();
  await page.locator('.dependencies').waitFor();
  await settle(page);
  expect(await page.locator('.callers a').allInnerTexts()).toEqual(['billing', 'gateway']);
  expect(await page.locator('.callees a').allInnerTexts()).toEqual(['stock']);
  await screenshot(page, 'dependencies');
  expect(await findBarriers(page, 'main')).toEqual([]);

  await page.getByRole('tab', { name: 'Subscribers' }).click();
  await page.getByRole('columnheader', { name: 'Application' }).waitFor();
  await look(page, 'subscribers');

  await page.getByRole('tab', { name: 'Instances' }).click();
  await page.getByRole('switch').click();
  await dialog(page).getByText('subscribe to this service: billing, gateway').waitFor();
  await answer(page, 'Switch off');
  await page.getByText('for 35 seconds').waitFor();

  const token = await createUser('oda', `${namespaceId}:*:naming/orders`, 'r');
  const seen = await data(
    'GET',
    'v3/console/ops/service/dependencies',
    { namespaceId, serviceName: 'orders' },
    { Authorization: `Bearer ${token}` },
  );
  expect(JSON.stringify(seen)).not.toMatch(/billing|gateway|stock/);
});
