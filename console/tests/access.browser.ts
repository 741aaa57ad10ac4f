import { beforeAll, expect, test } from 'vitest';
import { screenshot } from './browser';
import { look } from './look';
import {
  answer,
  append,
  button,
  configIn,
  createNamespace,
  createUser,
  data,
  dialog,
  pathOf,
  publish,
  tokenOf,
  url,
  WAIT,
  withBrowser,
} from './shared';

const open = withBrowser();
const CONFIG = configIn('audited', 'watched.txt');
let reader = '';

beforeAll(async () => {
  await createNamespace('audited');
  const lines = Array.from({ length: 20 }, (_, index) => `line ${index}`).join('\n');
  await publish(CONFIG, { content: 'first', srcUser: 'kim' });
  await publish(CONFIG, { content: lines, srcUser: 'lee' });
  reader = await createUser('rita', 'audited:*:*', 'r');
});

test('a user starts in a namespace that it may read, and changes its password', async () => {
  const page = await open('configs', { token: reader });
  await page.getByRole('link', { name: 'watched.txt' }).waitFor();
  await page.goto(`${url}#/configs?namespaceId=public`);
  await page.getByText('You may not see this').waitFor();
  expect(await button(page, 'Export').count()).toBe(0);

  await button(page, 'rita').click();
  await page.getByText('Change my password').click();
  await page.getByLabel('Current password').fill('wrong');
  await page.getByLabel('The new password').fill('her-new-one');
  await page.getByLabel('Type it again').fill('her-new-one');
  await answer(page, 'Save');
  await page.getByText('Old password is invalid').waitFor();
  await page.getByLabel('Current password').fill('pw-of-rita');
  await answer(page, 'Save');
  await page.getByText('Saved').waitFor();
  expect(await tokenOf('rita', 'her-new-one')).not.toBe('');
  await page.goto(`${url}#/configs?namespaceId=audited`);
  await page.getByRole('link', { name: 'watched.txt' }).click();
  await page.getByText('line 19').waitFor();
});

test('no password is offered for a user of a directory', async () => {
  await createUser('dora', 'audited:*:*', 'r');
  const page = await open('configs');
  // This node has no directory, so its answers rename two of its accounts.
  await page.route(/ops\/rights|user\/list/, async (route) => {
    const body = await (await route.fetch()).text();
    await route.fulfill({ body: body.replace(/"username":"(dora|nacos)"/g, '"username":"LDAP_$1"') });
  });
  await page.goto(`${url}#/access`);
  await page.reload();
  const change = (row: string) => page.getByRole('row', { name: row }).getByRole('button', { name: 'New password' });
  await change('rita').waitFor();
  await page.getByRole('row', { name: 'LDAP_dora' }).waitFor();
  expect(await change('LDAP_dora').count()).toBe(0);

  await button(page, 'LDAP_nacos').click();
  await page.getByText('Log out').waitFor();
  expect(await page.getByText('Change my password').count()).toBe(0);
});

test('nothing is offered for deletion that would stay', async () => {
  await createNamespace('vacant');
  const page = await open('access');
  const remove = (row: string) => page.getByRole('row', { name: row }).getByRole('button', { name: 'Delete' });
  await remove('rita').waitFor();
  await page.getByRole('row', { name: 'nacos Administrator' }).waitFor();
  expect(await remove('nacos').count()).toBe(0);
  await page.getByRole('tab', { name: 'Roles' }).click();
  await page.getByRole('row', { name: 'role-of-rita' }).getByRole('button', { name: 'Revoke' }).waitFor();

  await page.getByRole('link', { name: 'Namespaces' }).click();
  await remove('audited').click();
  await page.getByText('It still has 1 configuration and 0 services').waitFor();
  await answer(page, 'Close');
  await remove('vacant').click();
  await answer(page, 'Delete');
  await remove('vacant').waitFor({ state: 'detached' });
  expect(await data('GET', 'v3/console/core/namespace/list', {})).not.toContainEqual(
    expect.objectContaining({ namespace: 'vacant' }),
  );
});

test('the audit has the changes of configurations, and filters', async () => {
  const page = await open('access?tab=audit');
  const changes = () => page.locator('tbody .breaking').allInnerTexts();
  await page.getByLabel('Name of what was changed').fill('AUDITED');
  await page.getByText('create-namespace id=audited').waitFor();
  await page.getByTitle('Configurations').click();
  const config = 'config=audited/DEFAULT_GROUP/watched.txt';
  await expect.poll(changes, WAIT).toEqual([`change ${config}`, `create ${config}`]);
  await look(page, 'audit');
  await page.getByLabel('User or address').fill('kim');
  await expect.poll(changes, WAIT).toEqual([`create ${config}`]);
});

test('audit, editor and refusals speak Chinese', async () => {
  const page = await open('access?tab=audit&text=audited', { locale: 'zh-CN' });
  await page.getByText('修改配置 audited/DEFAULT_GROUP/watched.txt').waitFor();
  await page.getByText('创建命名空间 audited').waitFor();
  await screenshot(page, 'audit-zh');

  await page.getByRole('link', { name: '命名空间' }).click();
  await page.getByRole('button', { name: '新建命名空间' }).click();
  await dialog(page).getByLabel('名称').fill('again');
  await dialog(page).getByLabel('ID').fill('audited');
  await answer(page, '创建');
  await dialog(page).getByText('该 ID 已存在').waitFor();
  await answer(page, '取消');

  await page.goto(`${url}#/access`);
  await page.getByRole('button', { name: '新建用户' }).waitFor();
  await page.goto(`${url}#/services`);
  await page.getByRole('button', { name: '新建服务' }).waitFor();

  await page.goto(`${url}#/${pathOf(CONFIG)}`);
  await append(page, '!');
  await page.keyboard.press('Control+f');
  await button(page, '全部替换').waitFor();
  await button(page, '发布…').click();
  await page
    .getByText(/\d+ 行未改动/)
    .first()
    .waitFor();
  await screenshot(page, 'publish-zh');
});
