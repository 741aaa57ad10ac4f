import { expect, test, vi } from 'vitest';
import { screenshot } from './browser';
import {
  answer,
  append,
  button,
  configIn,
  data,
  dialog,
  pathOf,
  publish,
  read,
  url,
  WAIT,
  withBrowser,
} from './shared';

const open = withBrowser();
const CONFIG = configIn('public', 'outage.txt');

/** Is deleted before the restart, so that its history has to come from the database. */
const DELETED = configIn('public', 'deleted.yaml');
const DESCRIBED = { appName: 'shop', configTags: 'a,b', desc: 'why' };

/** Has `ConsoleTest`, which owns the processes, kill or start one. */
async function order(what: 'kill-database' | 'start-database' | 'kill-node' | 'start-node') {
  const response = await fetch(`${process.env['PHAROS_CONTROL'] ?? ''}${what}`, { method: 'POST' });
  expect(response.status).toBe(204);
}

test('a database that is away is a banner on every page', async () => {
  // On a busy machine the database may be too slow for a moment.
  await vi.waitFor(() => publish(CONFIG, { content: 'before' }), WAIT);
  const page = await open('overview');
  await page.locator('[data-connection=live]').waitFor();
  await order('kill-database');
  const banner = page.locator('[data-refused=configs]');
  await page
    .locator('.findings')
    .getByText(/so configurations cannot be changed/)
    .waitFor();
  expect(await page.locator('.ant-alert-error').count()).toBe(1);
  await page.getByRole('link', { name: 'Services', exact: false }).first().click();
  await banner.getByText('cannot be changed now, because of the database').waitFor();
  await banner.getByText(/out of date since .* ago/).waitFor();
  await screenshot(page, 'database-away');
  await page.getByRole('button', { name: '中文' }).click();
  await banner.getByText('请在本节点能正常使用数据库后重试').waitFor();
  await screenshot(page, 'database-away-zh');
  await order('start-database');
  await banner.waitFor({ state: 'detached' });
});

test('a draft outlives a node that is away', async () => {
  for (const number of [1, 2]) {
    const fields = { content: `a: ${number}`, type: 'yaml', srcUser: `author${number}` };
    await vi.waitFor(() => publish(DELETED, { ...fields, ...DESCRIBED }), WAIT);
  }
  await vi.waitFor(() => data('DELETE', 'v3/console/cs/config', DELETED), WAIT);
  const cleared = { appName: '', configTags: '', desc: '' };
  for (const fields of [DESCRIBED, cleared]) {
    await vi.waitFor(() => data('PATCH', 'v3/console/ops/config', { ...CONFIG, ...fields }), WAIT);
  }
  const page = await open(pathOf(CONFIG));
  await page.clock.install();
  await append(page, ' and after');
  await order('kill-node');
  await page.locator('[data-connection=lost]').waitFor();
  // Coming back to the tab reads again all that is old by then.
  await page.clock.fastForward(120_000);
  await Promise.all([
    page.waitForEvent('requestfailed', (one) => one.url() === `${url}v3/console/server/state`),
    page.evaluate(() => document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))),
  ]);
  await button(page, 'Publish …').click();
  await answer(page, 'Publish');
  await page.getByText('The server does not answer').waitFor();

  await order('start-node');
  await page.locator('[data-connection=live]').waitFor();
  await vi.waitFor(async () => {
    if (await dialog(page).isVisible()) await answer(page, 'Publish');
    await page.getByText('Not published yet').waitFor({ state: 'detached', timeout: 20_000 });
  }, WAIT);
  const stored = await read(CONFIG);
  expect(stored?.['content']).toBe('before and after');
  expect(Object.keys(cleared).filter((field) => stored?.[field])).toEqual([]);
});

test('after the restart, a version comes back whole from the database', async () => {
  const page = await open(`${pathOf(DELETED)}&tab=history`);
  await page.getByRole('row', { name: 'author2' }).first().click();
  await dialog(page).getByText('a: 2').waitFor();
  await vi.waitFor(async () => {
    if (await dialog(page).isVisible()) await answer(page, 'Restore this version');
    await dialog(page).waitFor({ state: 'detached', timeout: 20_000 });
  }, WAIT);
  expect(await read(DELETED)).toMatchObject({ content: 'a: 2', type: 'yaml', ...DESCRIBED });
});
