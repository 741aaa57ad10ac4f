import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { findBarriers, LASTING, screenshot } from './browser';
import {
  answer,
  button,
  call,
  createNamespace,
  createUser,
  data,
  dialog,
  errorAt,
  publish,
  url,
  withBrowser,
} from './shared';

const open = withBrowser();

const namespaceId = 'ai';
const MARKUP = '<img src=x onerror=alert(1)>';

const publishServer = (method: string, version: string, tool: string) =>
  data(method, 'v3/console/ai/mcp', {
    namespaceId,
    serverSpecification: JSON.stringify({
      name: 'weather(eu)',
      description: 'Forecasts for harbours',
      protocol: 'mcp-sse',
      versionDetail: { version },
      remoteServerConfig: { exportPath: '/sse' },
    }),
    toolSpecification: JSON.stringify({
      tools: [{ name: tool, description: { odd: 1 }, inputSchema: { properties: { city: { type: 'string' } } } }],
    }),
    endpointSpecification: '{"type":"DIRECT","data":{"address":"127.0.0.1","port":"7001"}}',
  });

const publishAgent = (name: string) =>
  data('POST', 'v3/console/ai/a2a', {
    namespaceId,
    registrationType: 'SERVICE',
    agentCard: JSON.stringify({
      name,
      version: '1.0',
      description: MARKUP,
      url: 'javascript:alert(1)',
      iconUrl: `${url}icon-of-card`,
      preferredTransport: 'JSONRPC',
      protocolVersion: '0.3.0',
      skills: [{ id: 'route', name: 'Plan a route', description: 'From port to port' }],
    }),
  });

test('lists MCP servers with the tools and endpoints of each version', async () => {
  await createNamespace(namespaceId);
  const page = await open(`ai?namespaceId=${namespaceId}&name=r(e`);
  await page.getByText('No name fits.').waitFor();
  await publishServer('POST', '1.0', 'forecast');
  await publishServer('PUT', '2.0', 'tides');
  await page.getByText('weather(eu)').click();
  await page.getByText('tides').waitFor();
  await page.getByText('Parameters: city: string').waitFor();
  await page.getByText('http://127.0.0.1:7001/sse').waitFor();
  await page.locator('.offer').getByText('1.0', { exact: true }).click();
  await page.getByText('forecast', { exact: true }).waitFor();
  await screenshot(page, 'mcp-servers');
  expect(await findBarriers(page, 'main')).toEqual([]);
});

test('shows a card as text, and follows its endpoints', async () => {
  await publishAgent('planner');
  await publishAgent('航线助手 2');
  const page = await open(`ai?namespaceId=${namespaceId}&tab=agents`, { locale: 'zh-CN' });
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await page.getByText('航线助手 2').waitFor();
  await page.getByText('planner').click();
  await page.getByRole('heading', { name: '技能' }).waitFor();
  await page.getByText('Plan a route').waitFor();
  await page.getByText('javascript:alert(1)').waitFor();
  await page.locator('.offer').getByText(MARKUP).waitFor();
  expect(await page.locator('main table :is(a, img)').count()).toBe(0);

  await data('POST', 'v3/admin/ns/instance', {
    namespaceId,
    groupName: 'agent-endpoints',
    serviceName: 'planner::1.0',
    ip: '127.0.0.1',
    port: '7002',
    ephemeral: 'true',
    metadata: JSON.stringify(LASTING),
  });
  await page.getByText('http://127.0.0.1:7002').waitFor();
  await screenshot(page, 'agents-zh');
  await button(page, '编辑').click();
  await dialog(page).getByLabel('技能 (JSON)').fill('[');
  await page.getByText(/^不是有效的 JSON：[^a-z]+$/).waitFor();
  expect(requested.filter((one) => one.includes('icon-of-card'))).toEqual([]);
});

const MCP = 'v3/console/ai/mcp';
const A2A = 'v3/console/ai/a2a';

const fill = (page: Page, label: string, value: string) => dialog(page).getByLabel(label, { exact: true }).fill(value);

async function finish(page: Page, name: string) {
  await answer(page, name);
  await dialog(page).waitFor({ state: 'hidden' });
}

test('edits and copies an MCP server without losing fields or moving the latest version', async () => {
  const read = (version: string) => call('GET', MCP, { namespaceId, mcpName: 'rich', version });
  await data('POST', MCP, {
    namespaceId,
    serverSpecification: '{"name":"rich","protocol":"http","version":"1","custom":[7]}',
    toolSpecification: '{"tools":[{"name":"a","max":9223372036854775807}],"toolsMeta":{"a":{}}}',
    resourceSpecification: '{"resources":[{"name":"chart"}]}',
    endpointSpecification: '{"type":"DIRECT","data":{"address":"127.0.0.1","port":"7003"}}',
  });
  const page = await open(`ai?namespaceId=${namespaceId}&name=rich`);
  await page.locator('td button').press('Enter');
  await button(page, 'New version').press('Enter');
  await fill(page, 'Version', '1');
  await page.getByText('The old version has: 127.0.0.1:7003').waitFor();
  await page.getByLabel('Fixed address').press('Space');
  await screenshot(page, 'mcp-new-version');
  expect(await findBarriers(page, '[role=dialog]')).toEqual([]);
  await answer(page, 'Create');
  await errorAt(page, 'Version', 'This version already exists.');
  await fill(page, 'Version', '2');
  await finish(page, 'Create');
  expect(await read('')).toContain('rich::1');

  await button(page, 'Delete this version').click();
  await page.getByText('Version 2 becomes the latest version.').waitFor();
  await finish(page, 'Delete');
  await button(page, 'Edit').click();
  await fill(page, 'Description', 'Edited');
  await finish(page, 'Save');
  const saved = await read('2');
  for (const part of ['Edited', '[7]', '9223372036854775807', 'toolsMeta', 'chart', ':7003']) {
    expect(saved).toContain(part);
  }
});

test('keeps a referenced service in a new version', async () => {
  await data('POST', MCP, {
    namespaceId,
    serverSpecification: '{"name":"referring","protocol":"mcp-sse","version":"1"}',
    endpointSpecification: '{"type":"REF","data":{"serviceName":"harbour"}}',
  });
  const page = await open(`ai?namespaceId=${namespaceId}`);
  await page.getByText('referring').click();
  await button(page, 'New version').click();
  // The empty version is invalid, so its field gets the focus.
  await answer(page, 'Create');
  await page.locator('[aria-invalid=true]:focus').fill('2');
  await page.getByLabel('Make this the latest version').check();
  await finish(page, 'Create');
  expect(await data('GET', MCP, { namespaceId, mcpName: 'referring' })).toMatchObject({
    version: '2',
    remoteServerConfig: { serviceRef: { serviceName: 'harbour' } },
  });
});

test('keeps the stored addresses of an agent, and notices a concurrent edit', async () => {
  const key = { namespaceId, agentName: 'planner', registrationType: 'URL' };
  const page = await open(`ai?namespaceId=${namespaceId}&tab=agents`);
  await page.getByText('planner').click();
  await button(page, 'Edit').click();
  await fill(page, 'Description', 'Mine');
  const card = { ...(await data<object>('GET', A2A, key)), provider: { organization: 'Port' } };
  await data('PUT', A2A, { namespaceId, agentCard: JSON.stringify(card) });
  await answer(page, 'Save');
  await page.getByText('Nothing was saved').filter({ visible: true }).waitFor();
  await answer(page, 'Close');
  await finish(page, 'Cancel');
  await button(page, 'New version').click();
  await fill(page, 'Version', '2.0');
  await page.getByLabel('Make this the latest version').check();
  await finish(page, 'Create');
  expect(await data('GET', A2A, key)).toMatchObject({ ...card, version: '2.0' });
  await button(page, 'Delete all versions').click();
  await finish(page, 'Delete');
  await page.getByText('planner', { exact: true }).waitFor({ state: 'detached' });
});

test('creates an MCP server and an agent, and hides their configurations', async () => {
  await createNamespace('ai-new');
  await publish({ namespaceId: 'ai-new', groupName: 'agent', dataId: 'mine' }, { content: 'x' });
  const token = await createUser('ai-writer', 'ai-new:*:*', 'rw');
  const page = await open('ai?namespaceId=ai-new', { token });
  await button(page, 'New MCP server').press('Enter');
  await fill(page, 'Name', 'tides');
  await page.getByLabel('Registered by clients').check();
  await fill(page, 'Tools (JSON)', '{}');
  await page.getByText('Enter a JSON list of objects.').waitFor();
  await fill(page, 'Tools (JSON)', '[{"name":"high"}]');
  await finish(page, 'Create');
  await page.getByRole('tab', { name: 'Agents' }).click();
  await button(page, 'New agent').click();
  await fill(page, 'Name', 'pilot');
  await fill(page, 'URL', 'http://127.0.0.1:7004');
  await screenshot(page, 'agent-new');
  expect(await findBarriers(page, '[role=dialog]')).toEqual([]);
  await page.keyboard.press('Enter');
  await page.getByRole('cell', { name: 'pilot' }).waitFor();

  await page.goto(`${url}#/configs?namespaceId=ai-new`);
  await page.getByRole('link', { name: 'mine' }).waitFor();
  expect(await page.locator('.ant-table-row').count()).toBe(1);
  await page.getByLabel('skills and prompts (5)').click();
  await page.getByRole('link', { name: 'pilot-1.0.0' }).waitFor();
  await screenshot(page, 'configs-internal');

  await page.goto(`${url}#/namespaces`);
  const row = page.getByRole('row', { name: 'ai-new' });
  await row.getByRole('cell', { name: '1', exact: true }).waitFor();
});

test('offers no changes to a reader, or in a protected namespace', async () => {
  const expectReadOnly = async (token: string) => {
    const page = await open(`ai?namespaceId=${namespaceId}`, { token });
    await page.getByText('weather(eu)').click();
    await page.getByText('tides').waitFor();
    expect(await button(page, '(New|Edit|Delete).*').count()).toBe(0);
    return page;
  };
  await expectReadOnly(await createUser('ai-reader', 'ai:*:*', 'r'));
  await data('PUT', 'v3/console/ops/namespace/protection', { namespaceId });
  const page = await expectReadOnly(await createUser('ai-reviewed', 'ai:*:*', 'rw'));
  await page.getByText('you need a role that is exempt').waitFor();
  await data('DELETE', 'v3/console/ops/namespace/protection', { namespaceId });
});
