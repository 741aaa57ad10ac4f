import { createServer, request as forward } from 'node:http';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findBarriers, nodes, screenshot } from './browser';
import { look } from './look';
import { answer, button, configIn, data, dialog, publish, url, WAIT, withBrowser } from './shared';

const open = withBrowser();

/** The provider knows only the redirect address behind the proxy. */
const PROXY_PORT = Number(process.env['PHAROS_PROXY_PORT']);
const PROXY = `http://127.0.0.1:${PROXY_PORT}/tools/pharos/`;
const SIGN_IN = 'Sign in with Example Corp';

/** Changes the host and the path, and finishes a login on another node than it began on. */
const proxy = createServer((request, response) => {
  const path = (request.url ?? '').replace('/tools/pharos/', '');
  const node = nodes().at(path.endsWith('oidc/login') ? -1 : 0);
  const { method, headers } = request;
  delete headers.host;
  const onward = forward(`${node?.url ?? ''}${path}`, { method, headers }, (reply) => {
    response.writeHead(reply.statusCode ?? 502, reply.headers);
    reply.pipe(response);
  });
  onward.on('error', () => response.destroy());
  response.on('close', () => onward.destroy());
  request.pipe(onward);
});

beforeAll(() => new Promise<void>((done) => proxy.listen(PROXY_PORT, '127.0.0.1', done)));
afterAll(() => proxy.close().closeAllConnections());

async function signIn(page: Page, path: string, user: string): Promise<void> {
  await page.goto(`${PROXY}#/${path}`);
  await button(page, SIGN_IN).click();
  await page.locator('input[name=username]').fill(user);
  await page.locator('input[name=password]').fill(`pw-of-${user}`);
  await button(page, 'Sign In').click();
  await button(page, `OIDC_${user}`).waitFor();
}

test('a person signs in behind a proxy, and has only the rights of the roles', async () => {
  await publish(configIn('public', 'seen.txt'), { content: 'hello' });
  const page = await open('', { token: '' });
  await button(page, SIGN_IN).click();
  await page.getByText('has refused the redirect address').waitFor();
  await page.getByText(`${url}v1/auth/oidc/callback`).waitFor();
  await screenshot(page, 'sign-on-refused');

  await signIn(page, 'configs?namespaceId=public', 'ann');
  await page.getByText('You may not see this').waitFor();
  await data('POST', 'v3/auth/permission', { role: 'developers', resource: ':*:*', action: 'rw' });
  await page.reload();
  await page.getByRole('link', { name: 'seen.txt' }).waitFor();

  await data('DELETE', 'v3/auth/user', { username: 'OIDC_ann' });
  await publish(configIn('public', 'later.txt'), { content: 'hello' });
  await dialog(page).getByRole('link', { name: SIGN_IN }).click();
  await page.getByText('Your login has ended').waitFor({ state: 'detached' });
  await page.getByRole('link', { name: 'later.txt' }).waitFor();
});

test('an administrator creates a token, finds its missing right, and revokes it', async () => {
  const page = await open('', { token: '' });
  await signIn(page, 'access?tab=tokens', 'olga');
  await button(page, 'New token').click();
  await dialog(page).getByLabel('Name').fill('deploy');
  await dialog(page).getByLabel('Roles').fill('pipelines');
  await answer(page, 'Create');
  const secret = await page.locator('.token-secret').innerText();
  await page.getByRole('cell', { name: 'OIDC_olga' }).waitFor();
  await screenshot(page, 'tokens');
  expect(await findBarriers(page, 'main')).toEqual([]);

  const headers = { Authorization: `Bearer ${secret}`, 'Client-AppName': 'deployer' };
  await fetch(`${url}v1/cs/configs?dataId=seen.txt&group=DEFAULT_GROUP`, { headers });
  await page.getByRole('tab', { name: 'Login report' }).click();
  await page.getByRole('row', { name: /deployer.*token:deploy.*Read.*seen\.txt/ }).waitFor();
  await look(page, 'login-report');

  const status = async () => (await fetch(`${url}v3/console/ops/rights`, { headers })).status;
  expect(await status()).toBe(200);
  await page.getByRole('tab', { name: 'API tokens' }).click();
  await button(page, 'Revoke the token').click();
  await answer(page, 'Revoke the token');
  await expect.poll(status, WAIT).toBe(403);
});
