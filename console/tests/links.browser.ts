import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { findBarriers, LASTING, nodes, screenshot } from './browser';
import {
  answer,
  button,
  configIn,
  createUser,
  data,
  dialog,
  errorAt,
  publish,
  read,
  url,
  WAIT,
  withBrowser,
} from './shared';

const open = withBrowser();

/** The other side of the link, which is a second Pharos. */
const other = nodes()[1] ?? { url: '', pid: NaN };
const OTHER_PASSWORD = 'password-of-the-other-side';
const MARKUP = '<b>bold</b>';

let otherToken = '';

/** Calls the other side as its administrator. */
async function there(method: string, path: string, form: Record<string, string>) {
  const response = await fetch(`${other.url}${path}?${new URLSearchParams(form).toString()}`, {
    method,
    headers: { Authorization: `Bearer ${otherToken}` },
  });
  const text = await response.text();
  expect(response.ok, text).toBe(true);
  return text;
}

const instance = (serviceName: string, ip: string) => ({
  serviceName,
  ip,
  port: '8080',
  metadata: JSON.stringify(LASTING),
});

const orders = instance('orders', '127.0.0.21');
const marked = instance(MARKUP, '127.0.0.22');
const config = (dataId: string) => configIn('public', dataId);

/** Takes a picture in each language. It also works while a dialog covers the switch. */
async function screenshots(page: Page, name: string) {
  await screenshot(page, name);
  await page.locator('button', { hasText: '中文' }).dispatchEvent('click');
  await screenshot(page, `${name}-zh`);
  await page.locator('button', { hasText: /^(English|EN)$/ }).dispatchEvent('click');
}

test('an administrator previews and adds a link, and resolves its conflicts', async () => {
  await there('POST', 'v3/auth/user/admin', { password: OTHER_PASSWORD });
  const login = await there('POST', 'v3/auth/user/login', {
    username: 'nacos',
    password: OTHER_PASSWORD,
  });
  otherToken = (JSON.parse(login) as { accessToken: string }).accessToken;
  await there('POST', 'v1/ns/instance', orders);
  await there('POST', 'v1/ns/instance', marked);
  await there('POST', 'v3/console/cs/config', { ...config('new.txt'), content: 'theirs' });
  for (const dataId of ['a.txt', 'b.txt', 'c.txt']) {
    await there('POST', 'v3/console/cs/config', { ...config(dataId), content: 'theirs' });
    await publish(config(dataId), { content: 'ours' });
  }
  await publish(config('only-here.txt'), { content: 'ours' });
  await data('POST', 'v3/admin/ns/instance', instance('billing', '127.0.0.23'));

  const page = await open('links');
  await button(page, 'New link').click();
  await dialog(page).getByLabel('Name', { exact: true }).fill('old');
  await dialog(page).getByLabel('Addresses of the other side').fill(new URL(other.url).host);
  await dialog(page).getByLabel('User on the other side').fill('nacos');
  await dialog(page).getByLabel('Password').fill('not-its-password');
  await answer(page, 'Preview');
  await dialog(page).getByText('refuses the login of nacos').waitFor();
  await screenshots(page, 'link-form');
  await dialog(page).getByLabel('Password').fill(OTHER_PASSWORD);
  await answer(page, 'Preview');
  await dialog(page).getByText('2 instances of 2 services').waitFor();
  await dialog(page).getByText('1 instance of 1 service').waitFor();
  await dialog(page).getByText('appears after the link has started').waitFor();
  await screenshots(page, 'link-preview');
  expect(await data('GET', 'v3/console/ops/link', {})).toEqual([]);

  await answer(page, 'Back');
  await dialog(page).getByText('More options').click();
  await dialog(page).getByLabel('Grace period in seconds').fill('600');
  await screenshots(page, 'link-options');
  const services = dialog(page).getByLabel('Services', { exact: true });
  await services.fill('orders；billing、pay*');
  const [preview] = await Promise.all([page.waitForRequest(/link\/preview/), answer(page, 'Preview')]);
  expect(preview.postDataJSON()).toMatchObject({ services: 'orders,billing,pay*' });
  await answer(page, 'Back');
  await services.clear();
  await answer(page, 'Preview');
  await dialog(page).getByRole('button', { name: 'Start the link' }).dblclick();
  await page.getByText('2 copied from the other side, 1 copied to the other side').waitFor();
  expect(await page.locator('main').innerText()).not.toContain('pharos link');
  await button(page, 'Check the move').click();
  await page.getByText('2 services still have instances at old').waitFor();
  await page.getByText(MARKUP).waitFor();
  await screenshots(page, 'links');
  expect(await findBarriers(page, 'main')).toEqual([]);
  expect(await data('GET', 'v3/console/ops/link', {})).toMatchObject([{ graceSeconds: 600 }]);

  const conflict = page.getByRole('row', { name: /a\.txt/ });
  await conflict.getByText('click "Overwrite"').waitFor();
  await conflict.getByRole('button').click();
  await dialog(page).getByText('replaces the version of this cluster').waitFor();
  await answer(page, 'Overwrite');
  await page.getByText('2 problems').waitFor();
  expect(await read(config('a.txt'))).toMatchObject({ content: 'theirs' });
  expect(await read(config('b.txt'))).toMatchObject({ content: 'ours' });
  await button(page, 'Overwrite all').click();
  await screenshot(page, 'link-overwrite');
  await answer(page, 'Overwrite');
  await page.getByText('In sync', { exact: true }).waitFor();
  expect(await read(config('c.txt'))).toMatchObject({ content: 'theirs' });

  await button(page, 'New link').click();
  await dialog(page).getByLabel('Name', { exact: true }).fill('old');
  await answer(page, 'Preview');
  await errorAt(page, 'Name', 'is already in use');
});

test('a note offers a button for a different description', async () => {
  await there('POST', 'v3/console/cs/config', { ...config('d.txt'), content: 'same', desc: 'theirs' });
  await expect.poll(() => read(config('d.txt')), WAIT).toMatchObject({ desc: 'theirs' });
  await publish(config('d.txt'), { content: 'same', desc: 'ours' });
  const page = await open('links');
  await page.getByText('To copy them too, click "Overwrite"').waitFor();
  expect(await page.locator('main').innerText()).not.toContain('pharos link');
  await screenshots(page, 'link-details');
  await button(page, 'Overwrite').click();
  await dialog(page).getByText('replaces the version of this cluster').waitFor();
  await answer(page, 'Overwrite');
  await expect.poll(() => read(config('d.txt')), WAIT).toMatchObject({ desc: 'theirs' });
});

test('a copy names its original, and cannot be edited', async () => {
  const page = await open('services/detail?serviceName=orders');
  await page.getByText('copy from old', { exact: true }).waitFor();
  expect(await page.getByText('gRPC client').count()).toBe(0);
  await screenshots(page, 'link-copy');
  const row = page.getByRole('row', { name: /127\.0\.0\.21/ });
  await row.getByText('Change the original on old').waitFor();
  expect(await row.getByRole('button', { name: 'Delete' }).count()).toBe(0);
  expect(await row.getByRole('button', { name: 'Edit' }).count()).toBe(0);
  expect(await row.getByRole('switch').isDisabled()).toBe(true);

  await page.getByRole('tab', { name: 'Events' }).click();
  await page.getByText('The link old has updated its copies').waitFor();
  await screenshot(page, 'link-events');
  await page.goto(`${url}#/services?address=127.0.0.21`);
  await page.getByText('Instances at this address').waitFor();
  await page.getByText('copy from old', { exact: true }).waitFor();
});

test('an administrator reverses the configurations, and sees the move finish', async () => {
  const page = await open('links');
  let searches = 0;
  page.on('request', (request) => (searches += Number(request.url().includes('clients=true'))));
  await button(page, 'Check the move').click();
  await page.getByText('0 clients still listen there').waitFor();
  expect(await page.getByText('The move is finished').count()).toBe(0);

  await button(page, 'Edit').click();
  expect(await dialog(page).getByLabel('Password').inputValue()).toBe('');
  await dialog(page).getByLabel('User on the other side').fill('somebody');
  await answer(page, 'Save');
  await dialog(page).getByText('A new address or user needs the password again.').waitFor();
  await dialog(page).getByLabel('User on the other side').fill('nacos');
  await dialog(page).getByLabel('Configurations', { exact: true }).click();
  await page.getByTitle('Copy to the other side').click();
  await dialog(page).getByText('edit configurations only in this cluster').waitFor();
  await publish(config('a.txt'), { content: 'ours again' });
  await button(page, 'Save').click();
  await page.getByText('would overwrite public/').waitFor();
  await screenshot(page, 'link-turn');
  await button(page, 'Go on').click();
  await expect
    .poll(() => there('GET', 'v3/console/cs/config/list', { pageNo: '1', pageSize: '9' }), WAIT)
    .toContain('only-here.txt');

  await button(page, 'Remove').click();
  await dialog(page).getByText('2 services still have instances on the other side.').waitFor();
  await screenshot(page, 'link-remove');
  await answer(page, 'Cancel');
  await there('DELETE', 'v1/ns/instance', orders);
  await there('DELETE', 'v1/ns/instance', marked);
  await page.getByText('0 copied from the other side').waitFor();
  await page.getByText('In sync', { exact: true }).waitFor();
  expect(searches).toBe(1);
  await button(page, 'Check the move').click();
  await page.getByText('The move is finished').waitFor();
  await screenshots(page, 'link-finished');
});

test('a link shows an outage, and its removal warns about remaining copies', async () => {
  await there('POST', 'v1/ns/instance', orders);
  const page = await open('links', { locale: 'zh-CN' });
  await page.getByText('已从对端复制 1 个').waitFor();
  process.kill(other.pid, 'SIGSTOP');
  onTestFinished(() => void process.kill(other.pid, 'SIGCONT'));
  await page.getByText('对端不可达').waitFor();
  await page.getByText('1 个实例副本未得到确认').waitFor();
  await screenshot(page, 'link-unreachable-zh');
  const service = await open('services/detail?serviceName=orders');
  await service.getByText('Unconfirmed, because the link has lost contact with old.').waitFor();
  expect(await service.locator('.instance .ant-badge-status-success').count()).toBe(0);
  await button(page, '移除').click();
  await dialog(page).getByText('同步任务没有最新数据').waitFor();
  await answer(page, '移除');
  await page.getByText('对端可能仍留有副本').waitFor();
  await page.getByText('还没有同步任务。').waitFor();
  await screenshot(page, 'link-removed-zh');

  await page.goto(`${url}#/access?tab=audit&text=old`);
  await page.getByText(/^添加同步任务 old：.*对端用户 nacos，实例双向复制，配置从对端复制$/).waitFor();
  await page.getByText(/^修改同步任务 old：.*配置复制到对端$/).waitFor();
  await page.getByText(/^通过同步任务 old 覆盖 .*b\.txt 等 2 个配置$/).waitFor();
  await page.getByText('移除同步任务 old').waitFor();
  await screenshot(page, 'link-audit-zh');
});

test('other users do not get the page', async () => {
  const page = await open('links', { token: await createUser('lina', 'public:*:*', 'rw') });
  await page.getByText('You may not see this').waitFor();
  expect(await page.getByRole('link', { name: 'Links' }).count()).toBe(0);
  expect(await button(page, 'New link').count()).toBe(0);
});
