import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findBarriers, LASTING, nodes, openBrowser, openPage, screenshot, settle, tabTo } from './browser';
import { look } from './look';

const HOSTILE = '<img src=x onerror="document.title=\'hacked\'">';
const PASSWORD = 'first-password';
const YAML = 'server:\n  port: 8080\nname: shop\ntimeout: 3s';

const url = nodes()[0]?.url ?? '';
let browser: Browser;
let page: Page;
let problems: string[];
let token = '';

beforeAll(async () => {
  browser = await openBrowser();
  [page, problems] = await openPage(browser);
});

afterAll(() => browser.close());

/** Calls the node as a program would. */
async function call(method: string, path: string, form: Record<string, string>): Promise<string> {
  const query = new URLSearchParams(form).toString();
  const response = await fetch(`${url}${path}?${query}`, {
    method,
    headers: { Authorization: `Bearer ${token}` },
  });
  return response.text();
}

const open = (path: string) => page.goto(`${url}#/${path}`);
const button = (name: string | RegExp) => page.getByRole('button', { name });
const CONFIG = 'configs/edit?namespaceId=public&groupName=DEFAULT_GROUP&dataId=shop.yaml';

async function write(text: string): Promise<void> {
  await page.locator('.content-tab .cm-content').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(text);
}

test('the first visitor chooses the password', async () => {
  await page.goto(url);
  await page.getByLabel('Password').fill(PASSWORD);
  await page.getByLabel('Type it again').fill(PASSWORD);
  await look(page, 'login');
  await button('Set the password and log in').click();
  await page.getByRole('heading', { name: 'Overview' }).waitFor();
  token = await page.evaluate(() => localStorage.getItem('pharos.token') ?? '');
  expect(token).not.toBe('');
});

test('a registered service appears without a reload', async () => {
  await open('services');
  await page.getByText('No services here yet').waitFor();
  await page.locator('[data-connection=live]').waitFor();
  const metadata = JSON.stringify({ version: '1.4', note: HOSTILE, ...LASTING });
  const instance = { serviceName: 'shop', ip: '20.18.7.10', port: '8080' };
  expect(await call('PUT', 'v1/ns/instance', { ...instance, metadata })).toBe('ok');
  await page.getByRole('link', { name: 'shop' }).click();
  await page.getByText('20.18.7.10:8080').waitFor();
  await page.getByText('version=1.4').waitFor();
});

test('an instance is taken offline and online', async () => {
  const takesCalls = page.getByRole('switch', { name: 'Takes calls' });
  await takesCalls.click();
  await button('Switch off').click();
  await page.getByText('The instance is switched off').waitFor();
  const list = () => call('GET', 'v1/ns/instance/list', { serviceName: 'shop' });
  expect(await list()).not.toContain('20.18.7.10');
  await screenshot(page, 'service');
  await takesCalls.click();
  await page.getByText('The instance is switched on').waitFor();
  expect(await list()).toContain('20.18.7.10');
});

test('a configuration is published after a look at its differences', async () => {
  await open('configs');
  await button('New configuration').click();
  await page.getByPlaceholder('application.yaml').fill('shop.yaml');
  await write(YAML);
  await button('Publish …').click();
  await button(/^Publish$/).click();
  await page.getByRole('heading', { name: 'shop.yaml' }).waitFor();
  await write(YAML.replace('8080', '8081'));
  await button('Publish …').click();
  await page.locator('.diff .cm-changedLine').first().waitFor();
  await screenshot(page, 'publish');
  await button(/^Publish$/).click();
  await page.getByText('Not published yet').waitFor({ state: 'detached' });
  const config = { dataId: 'shop.yaml', group: 'DEFAULT_GROUP' };
  expect(await call('GET', 'v1/cs/configs', config)).toContain('port: 8081');
});

test('two people’s changes are joined', async () => {
  await write(YAML.replace('8080', '8082'));
  const content = YAML.replace('8080', '8083').replace('3s', '5s');
  const config = { dataId: 'shop.yaml', group: 'DEFAULT_GROUP', type: 'yaml', content };
  expect(await call('POST', 'v1/cs/configs', config)).toBe('true');
  await button('Compare and join').click();
  await page.getByText('the same lines in 1 place.').waitFor();
  await page.getByText('Keep mine').click();
  await screenshot(page, 'conflict');
  await button('Put the result into the editor').click();
  await button('Publish …').click();
  await button(/^Publish$/).click();
  await page.getByText('Not published yet').waitFor({ state: 'detached' });
  const joined = await call('GET', 'v1/cs/configs', config);
  expect(joined).toBe(YAML.replace('8080', '8082').replace('3s', '5s'));
});

test('a content reaches some addresses first', async () => {
  await write(`${YAML}\n# ${HOSTILE}`);
  await button('Publish …').click();
  await page.getByText('Gray release (Beta)').click();
  await page.getByRole('textbox', { name: 'Addresses', exact: true }).fill('10.0.0.5');
  await button(/^Start the gray release$/).click();
  await page.locator('.card').getByText('10.0.0.5').waitFor();
  await page.getByText('onerror').first().waitFor();
  await look(page, 'gray');
  await button('End it').click();
  await page.getByRole('dialog').getByRole('button', { name: 'End it' }).click();
  await page.getByText('All clients receive the same content').waitFor();
});

test('a former content comes back', async () => {
  await page.getByRole('tab', { name: 'History' }).click();
  await button('Compare and roll back').last().click();
  await screenshot(page, 'history');
  await button('Roll back to this version').click();
  await page.getByText('Rolled back').waitFor();
  const config = { dataId: 'shop.yaml', group: 'DEFAULT_GROUP' };
  expect(await call('GET', 'v1/cs/configs', config)).toBe(YAML);
});

test('an export is imported again', async () => {
  await open('configs');
  const [download] = await Promise.all([page.waitForEvent('download'), button('Export').click()]);
  const file = await download.path();
  await page.getByRole('checkbox').first().check();
  await button('Delete').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await page.getByText('No configurations here yet').waitFor();
  await button('Import').click();
  await page.locator('input[type=file]').setInputFiles({
    name: 'export.zip',
    mimeType: 'application/zip',
    buffer: await import('node:fs/promises').then((fs) => fs.readFile(file)),
  });
  const [progress] = await Promise.all([
    page.waitForResponse(/config\/import\?/),
    page.getByRole('dialog').getByRole('button', { name: 'Import' }).click(),
  ]);
  // Without it, nginx holds the progress back until the end.
  expect(progress.headers()['x-accel-buffering']).toBe('no');
  await page.getByText('1 written').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).last().click();
  await page.getByRole('link', { name: 'shop.yaml' }).waitFor();
});

test('a reader sees no buttons that would fail', async () => {
  const user = { username: 'ann', password: 'pw-of-ann' };
  await call('POST', 'v3/auth/user', user);
  await call('POST', 'v3/auth/role', { role: 'readers', username: 'ann' });
  const permission = { role: 'readers', resource: 'public:*:*', action: 'r' };
  expect(await call('POST', 'v3/auth/permission', permission)).toContain('"code":0');
  const [reader, complaints] = await openPage(browser);
  await reader.goto(`${url}#/configs`);
  await reader.getByLabel('User').fill(user.username);
  await reader.getByLabel('Password').fill(user.password);
  await reader.getByRole('button', { name: 'Log in' }).click();
  await reader.getByRole('link', { name: 'shop.yaml' }).click();
  await reader.getByText('timeout').waitFor();
  for (const name of ['Publish …', 'Delete', 'New configuration']) {
    expect(await reader.getByRole('button', { name }).count()).toBe(0);
  }
  await screenshot(reader, 'reader');
  await reader.goto(`${url}#/access`);
  await reader.getByText('You may not see this').waitFor();
  expect(await reader.locator('main button').count()).toBe(0);
  expect(complaints).toEqual([]);
  await reader.context().close();
});

test('the keyboard is enough', async () => {
  await open('services');
  await page.getByRole('link', { name: 'shop' }).waitFor();
  await page.keyboard.press('Tab');
  await tabTo(page, 'main .actions button');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor();
  await page.keyboard.type('by-keyboard');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'by-keyboard' }).waitFor();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await page.evaluate(() => document.activeElement?.textContent)).toBe('New service');

  await open(CONFIG);
  await page.locator('.cm-content').waitFor();
  await tabTo(page, '.cm-content');
  await page.keyboard.press('Tab');
  await page.getByText('Not published yet').waitFor();
  await page.keyboard.press('Escape');
  await tabTo(page, '.editor-foot button');
  await page.keyboard.press('Enter');
  await page.getByText('Not published yet').waitFor({ state: 'detached' });

  await open('configs');
  await page.getByRole('link', { name: 'shop.yaml' }).waitFor();
  await tabTo(page, 'td .row-menu');
  await page.keyboard.press('Enter');
  await page.locator('[role=menuitem]:focus').waitFor();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor();
  // Escape goes to the menu until it has gone.
  await page.locator('.ant-dropdown').waitFor({ state: 'hidden' });
  await settle(page);
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await page.evaluate(() => document.activeElement?.ariaLabel)).toBe('More');
});

const LONG_NAME = 'payments-of-the-european-region.production.application-with-a-long-name';
const PAGES = {
  overview: 'overview',
  configs: 'configs',
  config: CONFIG,
  'long-config': `configs/edit?namespaceId=public&groupName=${LONG_NAME}&dataId=${LONG_NAME}.yaml`,
  services: 'services',
  'long-service': `services/detail?namespaceId=public&groupName=${LONG_NAME}&serviceName=${LONG_NAME}`,
  clients: 'clients',
  cluster: 'cluster',
  namespaces: 'namespaces',
  access: 'access',
};

async function fill(): Promise<void> {
  const metadata = JSON.stringify({ region: 'eu-central', ...LASTING });
  for (const [index, serviceName] of ['gateway', 'orders', 'users', LONG_NAME].entries()) {
    const groupName = serviceName === LONG_NAME ? LONG_NAME : 'DEFAULT_GROUP';
    const place = { serviceName, groupName, ip: `20.18.8.${index}`, port: '8080' };
    expect(await call('POST', 'v1/ns/instance', { ...place, metadata })).toBe('ok');
    const config = { dataId: `${serviceName}.yaml`, group: groupName, type: 'yaml', content: YAML };
    expect(await call('POST', 'v1/cs/configs', config)).toBe('true');
  }
}

/** Fails if a part of the page is out of sight. */
async function expectAllInSight(name: string): Promise<void> {
  const hidden = await page.evaluate(() =>
    [document.documentElement, ...document.querySelectorAll('.ant-table-content')].map(
      (one) => one.scrollWidth - one.clientWidth,
    ),
  );
  expect(Math.max(...hidden), `${name} is wider than its place`).toBeLessThanOrEqual(0);
}

test('a link has enough contrast under the pointer', async () => {
  await open('overview');
  await page.locator('.figure', { hasText: 'Configurations' }).hover();
  await settle(page);
  expect(await findBarriers(page, '.figures')).toEqual([]);
});

test('every page is there in both languages, in the dark, and in a narrow window', async () => {
  await fill();
  const wide = { width: 1280, height: 800 };
  const narrow = { width: 360, height: 740 };
  let isFirstPage = true;
  for (const [name, path] of Object.entries(PAGES)) {
    await open(path);
    await screenshot(page, name);
    await expectAllInSight(name);
    // The menu and the head are the same on all pages.
    expect(await findBarriers(page, isFirstPage ? ':root' : 'main'), name).toEqual([]);
    isFirstPage = false;
    await page.setViewportSize(narrow);
    await screenshot(page, `${name}-narrow`);
    await expectAllInSight(`${name}-narrow`);
    await page.setViewportSize(wide);
  }
  await button('中文').click();
  await page.getByRole('link', { name: '命名空间' }).waitFor();
  await button('深色').click();
  for (const [name, path] of Object.entries(PAGES)) {
    await open(path);
    await screenshot(page, `${name}-zh-dark`);
    await expectAllInSight(`${name}-zh-dark`);
    expect(await findBarriers(page, 'main'), `${name}-zh-dark`).toEqual([]);
  }
  await button('浅色').click();
  await button('English').click();
});

test('text of users stayed text', async () => {
  expect(await page.title()).toBe('Access · Pharos');
  expect(problems).toEqual([]);
});
