import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import {
  answer,
  append,
  button,
  configIn,
  createNamespace,
  data,
  dialog,
  pathOf,
  publish,
  read,
  WAIT,
} from '../shared';
import { zipOf } from '../zip';
import { choose, click, field, FRAME, NO_WRITE, REFUSED, type Race, type Races } from './race';

const config = (namespaceId: string) => configIn(namespaceId, 'a.txt');

const JOIN = 'Two people changed this configuration';

async function stored(namespaceId: string, tab = 'content') {
  await publish(config(namespaceId), { content: 'one\ntwo\nthree\nfour' });
  return `${pathOf(config(namespaceId))}&tab=${tab}`;
}

async function withGray(namespaceId: string) {
  const path = await stored(namespaceId, 'gray');
  await release(namespaceId, 'gray');
  return path;
}

const release = (namespaceId: string, content: string) =>
  data('PUT', 'v3/console/ops/config/gray', { ...config(namespaceId), content, addresses: '127.0.0.5' });

const republish = (namespaceId: string) => publish(config(namespaceId), { content: 'of the colleague' });

async function listed(namespaceId: string) {
  await stored(namespaceId);
  return `configs?namespaceId=${namespaceId}`;
}

async function select(page: Page, name: string) {
  await page.getByRole('row').filter({ hasText: 'a.txt' }).getByRole('checkbox').check();
  await page.locator('.selection').getByRole('button', { name }).click();
}

async function edit(page: Page, who: string) {
  await append(page, ` ${who}`);
  await button(page, 'Publish …').click();
}

const publications: Race[] = [
  {
    name: 'a description and tags',
    setUp: stored,
    open: async (page, who) => {
      await page.getByLabel('Description').fill(`of the ${who}`);
      await page.getByLabel('Tags').pressSequentially(`${who},`);
      await button(page, 'Publish …').click();
    },
    press: 'Publish',
    sees: [JOIN, 'Keep the server’s: of the colleague'],
    then: async (page, namespaceId) => {
      await dialog(page).getByLabel('Keep the server’s: of the colleague').check();
      await dialog(page).getByLabel('Keep both').check();
      await answer(page, 'Put the result into the editor');
      await button(page, 'Publish …').click();
      await answer(page, 'Publish');
      const joined = { desc: 'of the colleague', configTags: 'colleague,user' };
      await expect.poll(() => read(config(namespaceId)), WAIT).toMatchObject(joined);
    },
  },
  {
    name: 'a gray release of an old draft',
    setUp: stored,
    open: async (page, who) => {
      await edit(page, who);
      await dialog(page).getByLabel('Gray release: clients with a tag').check();
      await field(page, 'Tag').fill('canary');
    },
    press: 'Start the gray release',
    interfere: republish,
    sees: [JOIN, 'of the colleague'],
  },
  {
    name: 'a publication after a deletion',
    setUp: stored,
    open: edit,
    press: 'Publish',
    interfere: (namespaceId) => data('DELETE', 'v3/console/cs/config', config(namespaceId)),
    sees: ['Somebody has deleted this configuration'],
    then: async (page, namespaceId) => {
      await answer(page, 'Keep my draft');
      await button(page, 'Publish …').click();
      await answer(page, 'Publish');
      await expect.poll(async () => (await read(config(namespaceId)))?.['content'], WAIT).toContain('four user');
    },
  },
];

export const CONFIG_RACES: Races = {
  'pages/configs/PublishDialog.tsx': publications,
  'pages/configs/JoinDialog.tsx': ['It changes only the draft. The races of a publication open it.'],
  'pages/configs/TransferDialog.tsx': [FRAME, NO_WRITE],
  'pages/configs/GrayDialog.tsx': [FRAME],
  'pages/configs/RemoveDialog.tsx': [
    {
      name: 'a deletion',
      setUp: stored,
      open: click('Delete'),
      press: 'Delete',
      interfere: republish,
      sees: [REFUSED, 'of the colleague'],
    },
  ],
  'pages/configs/DeleteDialog.tsx': [
    {
      name: 'a deletion in the list',
      setUp: listed,
      open: (page) => select(page, 'Delete'),
      press: 'Delete',
      interfere: (namespaceId) => publish(config(namespaceId), { content: 'new', desc: 'of the colleague' }),
      sees: [REFUSED, 'of the colleague'],
      then: async (page, namespaceId) => {
        await answer(page, 'Close');
        await answer(page, 'Delete');
        await expect.poll(() => read(config(namespaceId)), WAIT).toBeNull();
      },
    },
  ],
  'pages/configs/VersionDialog.tsx': [
    {
      name: 'a rollback',
      setUp: async (namespaceId) => {
        await publish(config(namespaceId), { content: 'first' });
        return stored(namespaceId, 'history');
      },
      open: async (page) => {
        await button(page, 'Compare and roll back').last().click();
        await dialog(page).getByText('first').waitFor();
      },
      press: 'Roll back to this version',
      interfere: republish,
      sees: [REFUSED, 'of the colleague'],
    },
  ],
  'pages/configs/PromoteDialog.tsx': [
    {
      name: 'a promotion of a gray release',
      setUp: withGray,
      open: click('Publish to all'),
      press: 'Publish to all',
      interfere: republish,
      sees: [REFUSED, 'of the colleague'],
    },
  ],
  'pages/configs/GrayTab.tsx': [
    {
      name: 'the end of a gray release',
      setUp: withGray,
      open: click('End it'),
      press: 'End it',
      interfere: (namespaceId) => release(namespaceId, 'of the colleague'),
      sees: [REFUSED, 'of the colleague'],
    },
    {
      name: 'more clients for a gray release',
      setUp: withGray,
      open: async (page, who) => {
        await button(page, 'Widen …').click();
        await field(page, 'Addresses').fill(who === 'user' ? '127.0.0.6' : '127.0.0.7');
      },
      press: 'Publish to these clients',
      sees: [REFUSED, '127.0.0.7'],
    },
  ],
  'pages/configs/ImportDialog.tsx': [
    {
      name: 'an import',
      setUp: (namespaceId) => Promise.resolve(`configs?namespaceId=${namespaceId}`),
      open: async (page) => {
        await button(page, 'Import').click();
        await choose(page, 'Configurations that exist already', 'Replace those that exist');
        const buffer = zipOf({ 'DEFAULT_GROUP/a.txt': 'imported' });
        await page.locator('input[type=file]').setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer });
        await dialog(page).getByText('New 1').waitFor();
      },
      press: 'Import',
      interfere: republish,
      sees: [REFUSED, 'overwrite', 'Replaced 1'],
    },
  ],
  'pages/configs/CloneDialog.tsx': [
    {
      name: 'a clone',
      setUp: listed,
      open: async (page) => {
        await select(page, 'Clone …');
        await field(page, 'Data ID').fill('b.txt');
        await dialog(page).getByText('New 1').waitFor();
      },
      press: 'Clone',
      interfere: republish,
      sees: [REFUSED],
    },
  ],
  'pages/compare/TransferPairsDialog.tsx': [
    {
      name: 'a promotion to another namespace',
      setUp: async (namespaceId) => {
        await createNamespace(`${namespaceId}-test`);
        await publish(config(`${namespaceId}-test`), { content: 'tested' });
        await stored(namespaceId);
        return `compare?namespaceId=${namespaceId}-test&target=${namespaceId}`;
      },
      open: async (page, _, namespaceId) => {
        await select(page, `Promote to ${namespaceId} …`);
        await dialog(page).getByText('tested').first().waitFor();
      },
      press: 'Publish',
      interfere: republish,
      sees: [REFUSED, 'of the colleague'],
    },
  ],
  'pages/rollback/RollbackDialog.tsx': [
    {
      name: 'going back to a time',
      setUp: async (namespaceId) => {
        await stored(namespaceId);
        await publish(config(namespaceId), { content: 'bad', srcUser: namespaceId });
        return `access?tab=audit&user=${namespaceId}`;
      },
      open: async (page) => {
        await button(page, 'Go back to before this change').click();
        await dialog(page).getByText('1 changed').waitFor();
      },
      press: 'Go back now',
      interfere: republish,
      sees: [REFUSED, 'of the colleague'],
    },
  ],
};
