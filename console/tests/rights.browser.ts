import { expect, test } from 'vitest';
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
  tokenOf,
  WAIT,
  withBrowser,
} from './shared';

const open = withBrowser();

test('one dialog gives a team the rights for a group', async () => {
  await createNamespace('granted');
  const other = configIn('granted', 'a.txt');
  const own = { ...other, groupName: 'till' };
  await Promise.all([own, other].map((one) => publish(one, { content: 'visible' })));
  for (const username of ['gina', 'gus']) {
    await data('POST', 'v3/auth/user', { username, password: 'a-password' });
  }
  const headers = { Authorization: `Bearer ${await tokenOf('gus', 'a-password')}` };
  const mayRead = async (config: typeof other) =>
    (await call('GET', 'v3/console/cs/config', config, headers)).includes('visible');

  const page = await open('access?tab=roles&namespaceId=granted');
  const field = (name: string) => dialog(page).getByRole('combobox', { name });
  await button(page, 'Grant access').press('Enter');
  await field('Role').fill('cashiers');
  await field('Add users').fill('gina');
  await page.getByTitle('gina').waitFor();
  await page.keyboard.press('Enter');
  await field('Group').fill('ti');
  await page.getByTitle('till').waitFor();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.getByRole('radio', { name: 'Configurations', exact: true }).press('Space');
  await look(page, 'grant');
  await button(page, 'Save').press('Enter');
  await page.getByRole('row', { name: /gina.*granted · till · Configurations · Read/ }).waitFor();
  await look(page, 'roles');

  // A user who joins an existing role does not widen that role.
  await page.getByRole('tab', { name: 'Users' }).click();
  await page.getByRole('row', { name: 'gus' }).getByText('Grant access').click();
  await field('Role').fill('cashiers');
  await page.getByText('Current members: gina').waitFor();
  await button(page, 'Save').press('Enter');
  await page.getByRole('row', { name: 'gus cashiers' }).waitFor();
  expect([await mayRead(own), await mayRead(other)]).toEqual([true, false]);

  await button(page, '中文').click();
  await look(page, 'users-zh');
  await page.getByRole('tab', { name: '角色与权限' }).click();
  await page.getByRole('button', { name: /撤销.*granted · till/ }).click();
  await answer(page, '撤销');
  await expect.poll(() => mayRead(own), WAIT).toBe(false);
});

test('an open page follows the rights of its user', async () => {
  const token = await createUser('ivy', 'public:*:*', 'r');
  const page = await open('configs?namespaceId=granted', { token });
  await page.getByText('You may not see this').waitFor();
  const permission = { role: 'role-of-ivy', resource: 'granted:*:*', action: 'rw' };
  await data('POST', 'v3/auth/permission', permission);
  await page.getByText('New configuration').waitFor();
  await page.getByRole('link', { name: 'a.txt' }).first().waitFor();
  await data('DELETE', 'v3/auth/permission', permission);
  await page.getByText('New configuration').waitFor({ state: 'detached' });
});

test('a grant that fails halfway names the saved steps, and can be repeated', async () => {
  await data('POST', 'v3/auth/user', { username: 'hana', password: 'a-password' });
  const page = await open('access?tab=roles&namespaceId=public');
  const isPermission = ({ pathname }: URL) => pathname.endsWith('/v3/auth/permission');
  await page.route(isPermission, (route) => route.fulfill({ status: 503 }));
  const field = (name: string) => dialog(page).getByRole('combobox', { name });
  await button(page, 'Grant access').press('Enter');
  await field('Role').fill('halfway');
  await field('Add users').fill('hana');
  await page.getByTitle('hana').waitFor();
  await page.keyboard.press('Enter');
  await button(page, 'Save').press('Enter');
  await dialog(page).getByText('Saved: the role halfway for hana').waitFor();
  await dialog(page).getByText('Still to do: the permission public · All groups').waitFor();

  await page.unroute(isPermission);
  await button(page, 'Save').press('Enter');
  await page.getByRole('row', { name: /hana.*public · All groups/ }).waitFor();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
});
