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
  listen,
  pathOf,
  publish,
  read,
  url,
  WAIT,
  withBrowser,
} from './shared';

const open = withBrowser();

beforeAll(() => createNamespace('versions'));

test('each row of the history is what its author published', async () => {
  const config = configIn('versions', 'four.txt');
  for (const number of [1, 2, 3, 4]) {
    await publish(config, { content: `v${number}`, srcUser: `author${number}` });
  }
  const page = await open(`${pathOf(config)}&tab=history`);
  await page.getByRole('row', { name: /Published now.*author4/ }).waitFor();
  expect(await page.locator('tbody tr').count()).toBe(4);
  await screenshot(page, 'versions');
  for (const number of [4, 3, 1, 2]) {
    await page.getByRole('row', { name: `author${number}` }).click();
    await expect.poll(() => dialog(page).locator('.cm-merge-b .cm-content').innerText(), WAIT).toBe(`v${number}`);
    if (number !== 2) await answer(page, 'Close');
  }
  await answer(page, 'Roll back to this version');
  await page.getByText('Rolled back').waitFor();
  expect((await read(config))?.['content']).toBe('v2');
});

test('a deleted configuration is found, and restored whole', async () => {
  const config = configIn('versions', 'gone.yaml');
  const fields = { content: 'a: 1', type: 'yaml', appName: 'shop', configTags: 'a,b', desc: 'why' };
  await publish(config, fields);
  await data('DELETE', 'v3/console/cs/config', config);
  const page = await open('configs?namespaceId=versions');
  await page.getByTitle('Deleted').click();
  await page.getByRole('link', { name: 'gone.yaml' }).waitFor();
  await look(page, 'deleted');
  await page.getByRole('link', { name: 'gone.yaml' }).click();
  await page.getByRole('row', { name: /Deleted.*Compare/ }).click();
  await dialog(page).getByText('Tags a,b').waitFor();
  await screenshot(page, 'restore');
  await answer(page, 'Restore this version');
  await page.getByText('Restored').waitFor();
  expect(await read(config)).toMatchObject(fields);

  const stranger = await createUser('sam', 'public:*:*', 'r');
  const refused = await fetch(`${url}v3/console/ops/config/deleted?namespaceId=versions`, {
    headers: { Authorization: `Bearer ${stranger}` },
  });
  expect(refused.status).toBe(403);
});

test('a gray release shows in the list, the editor and the dialogs', async () => {
  const config = configIn('versions', 'gray.txt');
  await publish(config, { content: 'base' });
  const stop = new AbortController();
  const listening = Promise.all([1, 2, 3, 10].map((last) => listen(config, `127.0.1.${last}`, stop.signal)));
  const onGray = async () => {
    const found = await data<{ totalCount: number; grayCount: number }>(
      'GET',
      'v3/console/ops/config/listeners',
      config,
    );
    return `${found.grayCount} of ${found.totalCount}`;
  };

  const page = await open(pathOf(config));
  await append(page, ' trial');
  await button(page, 'Publish …').click();
  await page.getByText('Gray release (Beta)').click();
  await page.getByRole('textbox', { name: 'Addresses', exact: true }).fill('127.0.1.1');
  await answer(page, 'Start the gray release');
  await page.getByRole('tab', { name: 'Gray releases 1', selected: true }).waitFor();
  await page.getByRole('link', { name: 'Back' }).click();
  await page.getByRole('row', { name: 'gray.txt Gray' }).locator('a.name').click();
  await page.getByText('A gray release gives these clients another content').waitFor();

  await append(page, ' hotfix');
  await expect.poll(onGray, WAIT).toBe('1 of 4');
  await screenshot(page, 'editor-with-gray');
  await button(page, 'Publish …').click();
  await page.getByText('To all clients outside of gray releases (3 listen now)').waitFor();
  await page.getByText('Clients of gray releases do not receive this (1 listens now)').waitFor();
  await screenshot(page, 'publish-with-gray');
  await answer(page, 'Publish');
  await page.getByText('Not published yet').waitFor({ state: 'detached' });

  await page.getByRole('tab', { name: 'Gray releases' }).click();
  await button(page, 'Publish to all').click();
  await dialog(page).getByText('Publishing this one to all undoes that change').waitFor();
  await dialog(page).getByText('hotfix').waitFor();
  await screenshot(page, 'promote');
  await answer(page, 'Publish to all');
  await page.getByText('All clients receive the same content').waitFor();
  expect((await read(config))?.['content']).toBe('base trial');

  await page.getByRole('tab', { name: 'Listeners' }).click();
  await expect
    .poll(() => page.locator('.address').allInnerTexts(), WAIT)
    .toEqual([1, 2, 3, 10].map((last): unknown => expect.stringMatching(`^127.0.1.${last}:\\d+$`)));
  await look(page, 'listeners');
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.getByRole('link', { name: 'Connected clients 4' }).waitFor();
  stop.abort();
  await listening;
});
