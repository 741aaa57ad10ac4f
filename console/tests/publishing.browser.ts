import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { reaches } from '../src/pages/configs/grayClients';
import { look } from './look';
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
  listen,
  pathOf,
  publish,
  read,
  url,
  WAIT,
  withBrowser,
  type Config,
} from './shared';

const OPS = 'v3/console/ops';
const CHINESE = { locale: 'zh-CN' };
const open = withBrowser();
const author = { Authorization: '' };

beforeAll(async () => {
  await Promise.all(['east', 'west'].map(createNamespace));
  author.Authorization = `Bearer ${await createUser('pia', 'east:*:*', 'rw')}`;
});

/** Creates a change request, and returns its id. */
async function propose(note: string, content: string, configs: Config[]): Promise<string> {
  const changes = configs.map(({ groupName, dataId }) => ({ groupName, dataId, content }));
  const response = await fetch(`${url}${OPS}/request?namespaceId=east`, {
    method: 'POST',
    headers: { ...author, 'Content-Type': 'application/json' },
    body: JSON.stringify({ note, changes }),
  });
  return String(((await response.json()) as { data: { id: number } }).data.id);
}

async function getsGray({ dataId, groupName: group, namespaceId: tenant }: Config, ip: string) {
  const headers = { 'X-Forwarded-For': ip };
  return (await call('GET', 'v1/cs/configs', { dataId, group, tenant }, headers)).endsWith('gray');
}

test('publishing names pending requests, applications and the listeners of a percentage', async () => {
  const config = configIn('east', 'pending.txt');
  await publish(config, { content: 'line\n'.repeat(20) });
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const ips = Array.from({ length: 12 }, (_, index) => `127.0.7.${index + 1}`);
  for (const ip of ips) void listen(config, ip, stop.signal, { 'Client-AppName': 'till' });
  const listeners = () => data('GET', `${OPS}/config/listeners`, config);
  await expect.poll(listeners, WAIT).toMatchObject({ totalCount: 12 });

  const page = await open(pathOf(config));
  await append(page, 'gray');
  const unrelated = await propose('Another group', 'x', [{ ...config, groupName: 'other' }]);
  // The summary of this request names only the five other configurations.
  const others = ['a', 'b', 'c', 'd', 'e'].map((name) => configIn('east', name));
  const id = await propose('Raise the limit', 'x', [...others, config]);
  await page.getByRole('link', { name: `Request #${id}` }).waitFor();
  await look(page, 'pending');
  await button(page, 'Publish …').click();
  await page.getByText(/has 1 pending.*If you publish now.*pia · Raise the limit/).waitFor();
  await page.getByText('till × 12').waitFor();
  const fold = page.locator('.cm-collapsedLines').first();
  expect(await fold.evaluate((one) => getComputedStyle(one, '::before').content)).toBe('"…"');
  await button(page, 'Show unchanged lines').press('Enter');
  await fold.waitFor({ state: 'detached' });

  await page.getByText('or a percentage').click();
  await button(page, '25%').press('Enter');
  await page.getByText(/reaches [1-9] of 12/).waitFor();
  const marked = await page.locator('.picks label:has(.ant-tag) code').allInnerTexts();
  await page.getByText(`till × ${marked.length}`).waitFor();
  await look(page, 'gray-preview');
  await answer(page, 'Start the gray release');
  await page.getByText('25% of all addresses').last().waitFor();
  for (const ip of ips) expect(await getsGray(config, ip), ip).toBe(marked.includes(ip));

  await button(page, '中文').click();
  await page.getByRole('tab', { name: '内容' }).click();
  await append(page, '!');
  await button(page, '发布…').click();
  await dialog(page).getByText('此配置有 1 个待处理的变更单').waitFor();
  await page.getByText(`受影响的应用： till × ${12 - marked.length}`).waitFor();
  await look(page, 'pending-zh');
  for (const one of [id, unrelated]) await data('POST', `${OPS}/request/withdraw`, { id: one });
});

test('the console and the server select an address from the same percentage on', async () => {
  const config = configIn('east', 'ranks.txt');
  await publish(config, { content: 'main' });
  for (const ip of ['127.0.0.9', '127.255.255.254', '127.31.4.200', '0:0:0:0:0:0:0:1']) {
    let first = 1;
    while (!reaches({ addresses: [], percent: first }, ip)) first++;
    for (const percent of [Math.max(first - 1, 1), first]) {
      await data('PUT', `${OPS}/config/gray`, { ...config, percent: `${percent}`, content: 'gray' });
      expect(await getsGray(config, ip), ip).toBe(percent === first);
    }
  }
});

test('promoting takes single lines, and warns of a database address', async () => {
  const yaml = (db: string, limit: number, debug: boolean) =>
    `shop:\n  url: jdbc:mysql://${db}/shop\n  limit: ${limit}\n  debug: ${String(debug)}\n`;
  const target = configIn('east', 'lines.yaml');
  await publish(configIn('west', 'lines.yaml'), { content: yaml('db1', 9, true), type: 'yaml' });
  await publish(target, { content: yaml('db2', 5, false), type: 'yaml', desc: 'kept' });
  const page = await open('compare?namespaceId=west&target=east');
  await page.getByRole('row', { name: 'lines.yaml' }).getByRole('checkbox').check();
  await button(page, 'Promote to east …').click();
  await page.getByText('1 selected line looks specific to an environment').waitFor();
  await look(page, 'promote-lines');
  await answer(page, 'Cancel');

  await button(page, '中文').click();
  await button(page, '同步到 east…').click();
  await button(page, '排除这些行').press('Enter');
  await page.getByRole('checkbox', { name: 'debug' }).press('Space');
  await look(page, 'promote-lines-zh');
  await answer(page, '发布');
  await expect
    .poll(() => read(target), WAIT)
    .toMatchObject({ content: yaml('db2', 9, false), type: 'yaml', desc: 'kept' });
});

test('the history shows requests and rollbacks, and admits an ambiguous match', async () => {
  const config = configIn('east', 'story.txt');
  await publish(config, { content: 'one' });
  const id = await propose('For the sale', 'two', [config]);
  await data('POST', `${OPS}/request/approve`, { id, revision: '1' });
  await data('POST', `${OPS}/request/publish`, { id });
  await data('POST', `${OPS}/request/rollback`, { id });
  await data('PUT', `${OPS}/config/gray`, { ...config, percent: '5', content: 'three' });
  await data('POST', `${OPS}/config/gray/promote`, { ...config, name: 'beta' });
  // The same user makes the same change twice: with a request, and then directly.
  const repeated = await propose('Repeated', 'four', [config]);
  await data('POST', `${OPS}/request/publish`, { id: repeated });
  for (const content of ['three', 'four']) await publish(config, { content });

  const page = await open(`${pathOf(config)}&tab=history`);
  const row = (name: string) => page.getByRole('row', { name });
  await row(`Request #${id} Approved by nacos Rolled back For the sale`).waitFor();
  await row(`Rollback of #${id} Restores the content of`).waitFor();
  await row('Gray release ended').waitFor();
  expect(await row('Deleted').count()).toBe(0);
  expect(await row(`Possibly request #${repeated}`).count()).toBe(2);
  await look(page, 'history-story');

  const chinese = await open(`${pathOf(config)}&tab=history`, CHINESE);
  await chinese.setViewportSize({ width: 420, height: 800 });
  await chinese.getByText('审批人 nacos').waitFor();
  await look(chinese, 'history-story-zh');
  await chinese.getByRole('link', { name: `变更单 #${id}` }).press('Enter');
  await chinese.waitForURL(/requests\/detail/);
});

test('deleting, rolling back and promoting name the affected applications', async () => {
  const config = configIn('east', 'apps.txt');
  for (const content of ['old', 'new']) await publish(config, { content });
  await publish(config, { content: 'gray' }, { betaIps: '127.0.8.3' });
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  for (const [index, app] of ['till', 'till', 'canary'].entries()) {
    void listen(config, `127.0.8.${index + 1}`, stop.signal, { 'Client-AppName': app });
  }
  const listeners = () => data('GET', `${OPS}/config/listeners`, config);
  await expect.poll(listeners, WAIT).toMatchObject({ totalCount: 3, grayCount: 1 });

  const page = await open(`${pathOf(config)}&tab=history`);
  // The listener of the gray release keeps its content in each case.
  const expectApps = async (close: string) => {
    await dialog(page).getByText('till × 2').waitFor();
    expect(await dialog(page).getByText('canary').count()).toBe(0);
    await answer(page, close);
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
  };
  await button(page, 'Compare and roll back').last().click();
  await expectApps('Close');
  await button(page, 'Delete').click();
  await expectApps('Cancel');
  await page.getByRole('tab', { name: 'Gray releases' }).click();
  await button(page, 'Publish to all').click();
  await expectApps('Cancel');

  await page.goto(`${url}#/configs?namespaceId=east`);
  await page.getByRole('row', { name: 'apps.txt' }).getByRole('checkbox').check();
  await button(page, 'Delete').click();
  await expectApps('Cancel');
});
