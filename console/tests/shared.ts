import { createHash } from 'node:crypto';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { nodes, openBrowser, openPage, screenshotFailure } from './browser';

/** Of the administrator of the node that several files of tests share. */
export const PASSWORD = 'first-password';

/** For what arrives by itself; a busy machine may take long. */
export const WAIT = { timeout: 60_000, interval: 100 };

export const url = nodes()[0]?.url ?? '';

type Form = Record<string, string>;

let adminToken = '';

/** Calls the node as a program of the administrator would. */
export async function call(method: string, path: string, form: Form = {}, headers: Form = {}) {
  const response = await fetch(`${url}${path}?${new URLSearchParams(form).toString()}`, {
    method,
    headers: { Authorization: `Bearer ${adminToken}`, ...headers },
  });
  return response.text();
}

/** Calls an API with envelopes, and returns the data of an answer that must be a success. */
export async function data<T>(method: string, path: string, form: Form, headers: Form = {}) {
  const text = await call(method, path, form, headers);
  expect(text).toContain('"code":0');
  return (JSON.parse(text) as { data: T }).data;
}

async function post<T>(method: string, path: string, query: Form, body: string | FormData, token: string) {
  const type = typeof body === 'string' ? { 'Content-Type': 'application/json' } : {};
  const headers = { Authorization: `Bearer ${token}`, ...type };
  const response = await fetch(`${url}${path}?${new URLSearchParams(query).toString()}`, { method, headers, body });
  const text = await response.text();
  expect(text).toContain('"code":0');
  return (JSON.parse(text) as { data: T }).data;
}

export const sendJson = <T>(method: string, path: string, query: Form, json: object, token = adminToken) =>
  post<T>(method, path, query, JSON.stringify(json), token);

export function upload(path: string, query: Form, zip: Buffer) {
  const body = new FormData();
  body.set('file', new Blob([new Uint8Array(zip)]), 'file.zip');
  return post('POST', path, query, body, adminToken);
}

export async function tokenOf(username: string, password: string): Promise<string> {
  const body = new URLSearchParams({ username, password });
  const response = await fetch(`${url}v3/auth/user/login`, { method: 'POST', body });
  return response.ok ? ((await response.json()) as { accessToken: string }).accessToken : '';
}

/** Makes a user with one permission, and returns its token. Its password is `pw-of-` and its name. */
export async function createUser(username: string, resource: string, action: string) {
  await data('POST', 'v3/auth/user', { username, password: `pw-of-${username}` });
  await data('POST', 'v3/auth/role', { role: `role-of-${username}`, username });
  await data('POST', 'v3/auth/permission', { role: `role-of-${username}`, resource, action });
  return tokenOf(username, `pw-of-${username}`);
}

export const createNamespace = (id: string) =>
  data('POST', 'v3/console/core/namespace', { customNamespaceId: id, namespaceName: id });

export interface Config extends Form {
  namespaceId: string;
  groupName: string;
  dataId: string;
}

export const configIn = (namespaceId: string, dataId: string): Config => ({
  namespaceId,
  groupName: 'DEFAULT_GROUP',
  dataId,
});

export const publish = (config: Config, fields: Form, headers: Form = {}) =>
  data('POST', 'v3/console/cs/config', { ...config, ...fields }, headers);

export const read = (config: Config) => data<Form | null>('GET', 'v3/console/cs/config', config);

/** Long-polls as a client at an address, which nothing is sent to, until the signal aborts. */
export async function listen(config: Config, ip: string, signal: AbortSignal, more: Form = {}) {
  const { dataId, groupName: group, namespaceId: tenant } = config;
  const headers = { 'X-Forwarded-For': ip, 'Long-Pulling-Timeout': '600000', ...more };
  const query = new URLSearchParams({ dataId, group, tenant }).toString();
  while (!signal.aborted) {
    const content = await (await fetch(`${url}v1/cs/configs?${query}`, { headers })).text();
    const md5 = createHash('md5').update(content).digest('hex');
    const body = new URLSearchParams({
      'Listening-Configs': `${[dataId, group, md5, tenant].join('\x02')}\x01`,
    });
    await fetch(`${url}v1/cs/configs/listener`, { method: 'POST', headers, body, signal }).catch(() => undefined);
  }
}

export const pathOf = (config: Config) => `configs/edit?${new URLSearchParams(config).toString()}`;

/** A button that was busy may keep the name of its spinner before its own. */
const buttonName = (name: string) => new RegExp(`^(loading )?${name}$`);

export const button = (page: Page, name: string) => page.getByRole('button', { name: buttonName(name) });

export const dialog = (page: Page) => page.getByRole('dialog').last();

/** Presses a button of the dialog. */
export const answer = (page: Page, name: string) =>
  dialog(page)
    .getByRole('button', { name: buttonName(name) })
    .last()
    .click();

/** Waits for a message below a field of the dialog. */
export const errorAt = (page: Page, label: string, message: string) =>
  dialog(page)
    .locator('.ant-form-item', { has: page.getByLabel(label, { exact: true }) })
    .getByText(message)
    .waitFor();

/** Types at the end of the editor. */
export async function append(page: Page, text: string): Promise<void> {
  await page.locator('.content-tab .cm-content').click();
  await page.keyboard.press('Control+End');
  await page.keyboard.insertText(text);
  await page.getByText(/Not published yet|尚未发布/).waitFor();
}

/** Publishes what the editor has to all clients. */
export async function publishDraft(page: Page): Promise<void> {
  await button(page, 'Publish …').click();
  await answer(page, 'Publish');
  await page.getByText('Not published yet').waitFor({ state: 'detached' });
}

interface Visit {
  /** Empty for none; the administrator's if absent. */
  token?: string;
  locale?: string;
}

/**
 * Sets up a browser for the tests of a file, and returns the function that opens a page in a
 * profile of its own. A test fails if one of its pages has thrown an error.
 */
export function withBrowser(): (path: string, visit?: Visit) => Promise<Page> {
  let browser: Browser;
  let problems: string[][] = [];
  beforeAll(async () => {
    // Refused if there is an administrator already.
    await call('POST', 'v3/auth/user/admin', { password: PASSWORD });
    adminToken = await tokenOf('nacos', PASSWORD);
    browser = await openBrowser();
  });
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') await screenshotFailure(browser, task.name);
    await Promise.all(browser.contexts().map((context) => context.close()));
    const found = problems.flat();
    problems = [];
    expect(found).toEqual([]);
  });
  afterAll(() => browser.close());
  return async (path, { token = adminToken, locale } = {}) => {
    const [page, own] = await openPage(browser, locale);
    problems.push(own);
    await page.addInitScript((first) => {
      if (localStorage.getItem('pharos.token') === null) localStorage.setItem('pharos.token', first);
    }, token);
    await page.goto(`${url}#/${path}`);
    return page;
  };
}
