import { beforeAll, expect, test } from 'vitest';
import {
  answer,
  append,
  button,
  configIn,
  createNamespace,
  PASSWORD,
  pathOf,
  publish,
  publishDraft,
  read,
  url,
  withBrowser,
} from './shared';

const open = withBrowser();
const CONFIG = configIn('tabs', 'shared.txt');

beforeAll(async () => {
  await createNamespace('tabs');
  await publish(CONFIG, { content: 'one' });
});

test('twenty tabs work with one login', async () => {
  const first = await open(pathOf(CONFIG), { token: '' });
  await first.getByLabel('User').fill('nacos');
  await first.getByLabel('Password').fill(PASSWORD);
  await button(first, 'Log in').click();
  await append(first, ' two');
  const others = [];
  for (let count = 1; count < 20; count++) {
    const tab = await first.context().newPage();
    await tab.goto(`${url}#/namespaces`);
    await tab.locator('[data-connection=live]').waitFor();
    others.push(tab);
  }
  await publishDraft(first);
  expect((await read(CONFIG))?.['content']).toBe('one two');

  // The last tab reads the events for all; then another one has to.
  await publish(CONFIG, { content: 'three' });
  await first.getByText('three').waitFor();
  await others.pop()?.close({ runBeforeUnload: true });
  await publish(CONFIG, { content: 'four' });
  await first.getByText('four').waitFor();

  const headers = { Authorization: `Bearer ${await first.evaluate(() => localStorage.getItem('pharos.token') ?? '')}` };
  const rights = async () => (await fetch(new URL('v3/console/ops/rights', url), { headers })).status;
  expect(await rights()).toBe(200);
  await button(first, 'nacos').click();
  await first.getByText('Log out').click();
  await others[0]?.getByRole('button', { name: 'Log in' }).waitFor();
  expect(await rights()).toBe(403);
});

test('a request without an answer ends, and the text stays', async () => {
  const page = await open('namespaces');
  await page.clock.install();
  await page.goto(`${url}#/${pathOf(CONFIG)}`);
  await append(page, ' waits');
  const isPublication = (address: URL) => address.pathname.endsWith('/ops/config');
  await page.route(isPublication, () => undefined);
  await button(page, 'Publish …').click();
  await Promise.all([page.waitForRequest((one) => one.method() === 'PATCH'), answer(page, 'Publish')]);
  await page.clock.fastForward(31_000);
  await page.getByText('The server has not answered in 30 s').waitFor();
  await page.unroute(isPublication);
  await answer(page, 'Publish');
  await page.getByText('Not published yet').waitFor({ state: 'detached' });
  expect((await read(CONFIG))?.['content']).toMatch(/ waits$/);
});
