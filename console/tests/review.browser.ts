import { createHash } from 'node:crypto';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { findBarriers, screenshot, tabTo } from './browser';
import {
  answer,
  append,
  button,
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

const HOSTILE = '<img src=x onerror=alert(1)>';
const YAML = 'pool:\n  size: 10\nname: shop\nretries: 2\ntimeout: 3s';

const open = withBrowser();
const shop = configIn('live', 'shop.yaml');
const old = configIn('live', 'old.txt');
const author = { token: '' };
const reviewer = { token: '' };

beforeAll(async () => {
  await Promise.all(['live', 'trial'].map(createNamespace));
  await publish(shop, { content: YAML, type: 'yaml' });
  await publish(old, { content: 'unused' });
  [author.token, reviewer.token] = await Promise.all([
    createUser('amy', '*:*:*', 'rw'),
    createUser('rob', '*:*:*', 'rw'),
  ]);
});

const contentOf = async (config: Config) => (await read(config))?.['content'];

const sees = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

/** Takes a picture of a page or its dialog, and checks that everybody can use it. */
async function look(page: Page, name: string, part = 'main'): Promise<void> {
  await screenshot(page, name);
  expect(await findBarriers(page, part), name).toEqual([]);
}

async function lookAtDialog(page: Page, name: string): Promise<void> {
  await page.locator('[role=dialog]:not(.ant-zoom-appear)').waitFor();
  await look(page, name, '[role=dialog]');
}

/** Polls once, as a client that is told of a change and never fetches it. */
function lag({ dataId, groupName, namespaceId }: Config, content: string, signal: AbortSignal) {
  const md5 = createHash('md5').update(content).digest('hex');
  return fetch(`${url}v1/cs/configs/listener`, {
    method: 'POST',
    headers: { 'X-Forwarded-For': '127.0.2.99', 'Long-Pulling-Timeout': '600000' },
    body: new URLSearchParams({
      'Listening-Configs': `${[dataId, groupName, md5, namespaceId].join('\x02')}\x01`,
    }),
    signal,
  }).catch(() => undefined);
}

test('an administrator protects a namespace, and is told first what that means', async () => {
  const page = await open('namespaces?namespaceId=live');
  await page.getByRole('row', { name: /^live/ }).getByRole('button', { name: 'Protect' }).click();
  await sees(page, 'and so are all writes without a login');
  await sees(page, 'SQL or a Nacos on the same tables');
  await page.getByText('Purple').click();
  await page.getByLabel('Exempt roles').fill('ROLE_ADMIN,');
  await page.keyboard.press('Tab');
  await lookAtDialog(page, 'protect');
  await answer(page, 'Protect');
  await page.locator('header[data-color=purple]').getByText('Protected namespace').waitFor();
  await sees(page, 'Exempt: ROLE_ADMIN');
});

test('a request is discussed, brought up to date, approved, published in steps and rolled back', async () => {
  const stop = new AbortController();
  const listening = Promise.all([1, 2].map((last) => listen(shop, `127.0.2.${last}`, stop.signal)));
  const [amy, rob] = await Promise.all([open(pathOf(shop), author), open('requests', reviewer)]);

  await append(amy, '\nbroken: [');
  await button(amy, 'Request the change …').click();
  await amy.getByLabel('Note').fill(`Tune the shop ${HOSTILE}`);
  expect(await amy.getByText('Publish now').count()).toBe(0);
  await answer(amy, 'Make the request');
  await sees(amy, /shop.yaml is not valid YAML at line \d+, column \d+/);
  await amy.getByLabel('Accept contents that do not parse').check();
  await lookAtDialog(amy, 'request-forced');
  await answer(amy, 'Make the request');
  await sees(amy, 'It waits for the approval of a second user');
  await sees(amy, /This is not valid YAML: line \d+, column \d+/);
  expect(await amy.getByRole('button', { name: /Approve|Publish/ }).count()).toBe(0);

  await amy.goto(`${url}#/${pathOf(old)}`);
  await button(amy, 'Delete').click();
  await amy.getByText('Add to my open request').click();
  await answer(amy, 'Add to the request');
  await sees(amy, '2 configurations');

  await rob.getByRole('link', { name: 'Change requests 1' }).waitFor();
  await look(rob, 'requests');
  await rob.getByRole('link', { name: HOSTILE }).click();
  const card = rob.getByRole('region', { name: 'DEFAULT_GROUP/shop.yaml' });
  await card.locator('.cm-merge-b .cm-lineNumbers').getByText('6').click();
  await rob.keyboard.insertText(`Not closed ${HOSTILE}`);
  await rob.keyboard.press('Control+Enter');
  await card.getByText('Line 6', { exact: true }).waitFor();
  await tabTo(rob, '.heading .ant-btn-dangerous');
  await rob.keyboard.press('Enter');
  await rob.getByLabel('Reason').fill('It must parse');
  await answer(rob, 'Reject');
  await sees(amy, 'Rejected by rob');

  const hotfix = YAML.replace('size: 10', 'size: 20');
  await publish(shop, { content: hotfix, type: 'yaml', desc: 'by a colleague' });
  await sees(amy, 'Outdated');
  await look(amy, 'request-outdated');
  await button(amy, 'Bring up to date').click();
  await dialog(amy).getByText('by a colleague').waitFor();
  await answer(amy, 'Put the result into the editor');
  await dialog(amy).getByRole('textbox', { name: 'Content' }).click();
  await amy.keyboard.press('Control+End');
  await amy.keyboard.insertText('1]');
  await amy.reload();
  await answer(amy, 'Save in the request');
  await sees(rob, 'The author has revised the request');
  await button(rob, 'Approve').click();
  await sees(rob, 'You approve revision 3');
  await answer(rob, 'Approve');

  await button(amy, 'Gray release …').click();
  await amy.getByRole('checkbox', { name: '127.0.2.1' }).check();
  await lookAtDialog(amy, 'request-gray-start');
  await answer(amy, 'Publish to these clients');
  await sees(amy, /2 of 2 listeners .* 1 on a gray release/);
  await amy.locator('.timeline li', { hasText: /released it to some.*127.0.2.1/ }).waitFor();
  expect(await contentOf(shop)).toBe(hotfix);

  void lag(shop, hotfix, stop.signal);
  const count = () => data<{ listeners: number }>('GET', 'v3/console/ops/config/delivery', shop);
  await expect.poll(count, WAIT).toMatchObject({ listeners: 3 });
  await button(amy, 'Publish to all').click();
  await answer(amy, 'Publish');
  await sees(amy, '2 of 3 listeners have it');
  await amy.locator('.laggards li', { hasText: /127.0.2.99.*Was told/ }).waitFor();
  await look(amy, 'request-published');
  expect(await read(shop)).toMatchObject({
    content: `${hotfix}\nbroken: [1]`,
    desc: 'by a colleague',
  });
  expect(await read(old)).toBeNull();

  await button(rob, 'Roll back …').click();
  await sees(rob, 'this makes a new request that undoes it');
  await answer(rob, 'Make the request');
  await sees(rob, 'Undoes request');
  await amy.goto(rob.url());
  await button(amy, 'Approve').click();
  await answer(amy, 'Approve');
  await button(rob, 'Publish …').click();
  await answer(rob, 'Publish');
  await sees(rob, 'published it');
  expect([await contentOf(shop), await contentOf(old)]).toEqual([hotfix, 'unused']);
  expect(await rob.locator('main img').count()).toBe(0);
  stop.abort();
  await listening;
});

test('a gray release by percentage is widened by a colleague, and promoted', async () => {
  const config = configIn('trial', 'steps.txt');
  await publish(config, { content: 'base' });
  const stop = new AbortController();
  const listening = listen(config, '127.0.2.3', stop.signal);
  const [amy, rob] = await Promise.all([open(pathOf(config), author), open(`${pathOf(config)}&tab=gray`, reviewer)]);
  await append(amy, ' new');
  await button(amy, 'Publish …').click();
  await amy.getByText('or a percentage').click();
  await answer(amy, '5%');
  await answer(amy, 'Start the gray release');

  await sees(rob, '5% of all addresses');
  await button(rob, 'Widen …').click();
  await answer(rob, '100%');
  await answer(rob, 'Publish to these clients');
  await sees(amy, /1 of 1 listener .* 1 on a gray release/);
  await button(amy, 'Publish to all').click();
  await answer(amy, 'Publish to all');
  await sees(amy, '1 of 1 listener has it');
  expect(await contentOf(config)).toBe('base new');
  stop.abort();
  await listening;
});

test('differences are promoted, and a key is found in all namespaces', async () => {
  const content = YAML.replace('size: 10', 'size: 50');
  await publish(configIn('trial', 'shop.yaml'), { content, type: 'yaml' });
  const amy = await open('compare?namespaceId=trial&target=live', author);
  const row = (name: string | RegExp) => amy.getByRole('row', { name });
  await row(/shop.yaml.*Different/)
    .getByRole('button', { name: 'Compare' })
    .click();
  await sees(amy, 'size: 50');
  await row(/shop.yaml.*Different/)
    .getByRole('checkbox')
    .check();
  await row(/old.txt.*Only in the target/)
    .getByRole('checkbox')
    .check();
  await look(amy, 'compare');
  await button(amy, 'Promote to live …').click();
  await sees(amy, '1 is deleted, because trial does not have it');
  await answer(amy, 'Make the request');
  await amy.getByRole('button', { name: 'Take out' }).first().click();
  await answer(amy, 'Take out');
  await amy.getByRole('heading', { name: '1 configuration' }).waitFor();

  const admin = await open(amy.url().split('#/')[1] ?? '');
  await sees(admin, 'Your role is exempt');
  await button(admin, 'Publish …').click();
  await answer(admin, 'Publish');
  await sees(amy, 'published it');
  expect([await contentOf(shop), await contentOf(old)]).toEqual([content, 'unused']);

  await amy.keyboard.press('Control+k');
  await amy.getByRole('combobox', { name: 'Name of a service' }).fill('POOL.size');
  await amy.getByRole('option', { name: 'Search the contents' }).click();
  await expect.poll(() => amy.locator('.match mark').allInnerTexts(), WAIT).toEqual(['size', 'size']);
  await look(amy, 'search');
  await amy.locator('.match').last().click();
  await amy.getByRole('heading', { name: 'shop.yaml trial' }).waitFor();
});

test('an import shows what it will do; like a copy, it becomes a request where it must', async () => {
  const exported = await fetch(`${url}v3/console/ops/config/export?namespaceId=trial`, {
    headers: { Authorization: `Bearer ${author.token}` },
  });
  const buffer = Buffer.from(await exported.arrayBuffer());
  const amy = await open('configs?namespaceId=live', author);
  await button(amy, 'Import').click();
  await amy.locator('input[type=file]').setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer });
  await sees(amy, 'Conflict 1');
  await amy.getByLabel('Configurations that exist already').click();
  await amy.getByTitle('Keep those that exist').click();
  await sees(amy, 'New 1 · Kept 1');
  await answer(amy, 'Make the request');
  await amy.getByRole('region', { name: 'DEFAULT_GROUP/steps.txt' }).waitFor();

  await amy.goto(`${url}#/configs?namespaceId=trial&dataId=steps`);
  await amy.getByRole('row', { name: 'steps.txt' }).getByRole('checkbox').check();
  await button(amy, 'Clone …').click();
  await amy.getByLabel('Into the namespace').fill('live');
  await amy.keyboard.press('Enter');
  await amy.getByText('Add to my open request').click();
  await sees(amy, 'This replaces what the request proposes for steps.txt');
  await answer(amy, 'Add to the request');
  await sees(amy, 'Revision 2');
  await button(amy, 'Withdraw').click();
  await answer(amy, 'Withdraw');
  await sees(amy, 'withdrew it');
  expect(await read(configIn('live', 'steps.txt'))).toBeNull();
});

test('a publication warns of a listener that still gets a gray release', async () => {
  const config = configIn('trial', 'held.txt');
  await publish(config, { content: 'base' });
  await publish(config, { content: 'gray' }, { betaIps: '127.0.2.4' });
  const stop = new AbortController();
  const listening = listen(config, '127.0.2.4', stop.signal);
  const amy = await open(pathOf(config), author);
  await append(amy, ' new');
  await button(amy, 'Publish …').click();
  await answer(amy, 'Publish');
  await sees(amy, /0 of 1 listener .* 1 still gets a gray release/);
  stop.abort();
  await listening;
});
