import type { Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { nodes } from '../browser';
import { cacheOverGrpc } from '../grpc';
import { button, call, configIn, createUser, data, dialog, PASSWORD, publish } from '../shared';
import { choose, click, field, FRAME, inRow, NO_WRITE, REFUSED, type Race, type Races } from './race';

const WEBHOOK = 'v3/console/ops/webhook';
const PROTECTION = 'v3/console/ops/namespace/protection';
const LINK = 'v3/console/ops/link';

const at = (path: string) => () => Promise.resolve(path);

/** Clicks a button in the row that has the name of the race's namespace. */
const inOwnRow = (name: string) => (page: Page, _: string, namespaceId: string) => inRow(page, namespaceId, name);

async function withWebhook(name: string) {
  await data('POST', WEBHOOK, { name, url: 'http://127.0.0.1:9/', events: 'finding' });
  onTestFinished(async () => {
    await call('DELETE', WEBHOOK, { name });
  });
  return 'webhooks';
}

const withUser = (tab: string) => async (name: string) => {
  await createUser(name, `${name}:*:*`, 'r');
  return `access?tab=${tab}`;
};

/** Links the node to a second node, which has another version of one configuration. */
async function withLink(namespaceId: string) {
  const other = nodes()[1]?.url ?? '';
  const there = (path: string, form: Record<string, string>) =>
    fetch(other + path, { method: 'POST', body: new URLSearchParams(form) });
  await there('v3/console/core/namespace', { customNamespaceId: namespaceId, namespaceName: namespaceId });
  await there('v3/console/cs/config', { ...configIn(namespaceId, 'a.txt'), content: 'theirs' });
  await publish(configIn(namespaceId, 'a.txt'), { content: 'ours' });
  await data('POST', LINK, { name: 'old', to: other.slice(0, -1), namespaces: namespaceId });
  onTestFinished(async () => {
    await call('DELETE', LINK, { name: 'old' });
  });
  return 'links';
}

async function withHold(namespaceId: string) {
  const cached = configIn(namespaceId, 'lost.txt');
  onTestFinished(await cacheOverGrpc('127.0.2.1', 'Nacos-Java-Client:v2.3.0', [[cached, namespaceId]]));
  return 'recovery';
}

async function typePassword(page: Page, label: string, password: string) {
  await field(page, label).fill(password);
  await field(page, 'Type it again').fill(password);
}

/** A race in which both users take the same thing away. */
const removal = (name: string, setUp: Race['setUp'], opener: string, press = opener): Race => ({
  name,
  setUp,
  open: inOwnRow(opener),
  press,
  sees: [/^Deleted$|^Saved$|not found/],
  isRepeatable: true,
});

const encryption = (press: string): Race => ({
  name: `"${press}" for secrets`,
  setUp: at('encryption'),
  open: click(press),
  press,
  sees: [/has started|not found|is off|is not/],
  isRepeatable: true,
});

export const ADMINISTRATION_RACES: Races = {
  'pages/RecoveryPage.tsx': [
    {
      name: 'a recovery',
      setUp: withHold,
      open: click('Recover 1 …'),
      press: 'Recover',
      interfere: (namespaceId) => publish(configIn(namespaceId, 'lost.txt'), { content: 'of the colleague' }),
      sees: [/Not recovered in|no longer|not held/],
    },
    {
      name: 'discarding the copies of applications',
      setUp: withHold,
      open: click('Discard …'),
      press: 'Discard the copies',
      sees: [/follow the store|not found|not held/],
      isRepeatable: true,
    },
  ],
  'pages/recovery/Versions.tsx': [NO_WRITE],
  'pages/NamespacesPage.tsx': [
    NO_WRITE,
    {
      name: 'a namespace',
      setUp: at('namespaces'),
      open: async (page, who, namespaceId) => {
        await inRow(page, namespaceId, 'Edit');
        await field(page, 'Description').fill(`of the ${who}`);
      },
      press: 'Save',
      sees: [REFUSED, 'desc: of the colleague'],
    },
    {
      name: 'the deletion of a namespace',
      setUp: at('namespaces'),
      open: async (page, _, namespaceId) => {
        await inRow(page, namespaceId, 'Delete');
        await dialog(page).waitFor();
      },
      press: 'Delete',
      interfere: (namespaceId) => publish(configIn(namespaceId, 'a.txt'), { content: 'new' }),
      sees: [REFUSED, 'configCount: 1'],
    },
    {
      name: 'the end of a protection',
      setUp: (namespaceId) => data('PUT', PROTECTION, { namespaceId }).then(at('namespaces')),
      open: inOwnRow('Unprotect'),
      press: 'Unprotect',
      interfere: (namespaceId) => data('PUT', PROTECTION, { namespaceId, color: 'purple' }),
      sees: [REFUSED, 'color: purple'],
    },
  ],
  'pages/namespaces/ProtectionDialog.tsx': [
    {
      name: 'a protection',
      setUp: at('namespaces'),
      open: inOwnRow('Protect …'),
      press: 'Protect',
      sees: [REFUSED, 'protected: true'],
    },
  ],
  'pages/webhooks/WebhookDialog.tsx': [
    {
      name: 'a webhook',
      setUp: withWebhook,
      open: async (page, who, name) => {
        await inRow(page, name, 'Edit');
        await choose(page, 'Format', who === 'user' ? 'Slack' : 'DingTalk');
      },
      press: 'Save',
      sees: [REFUSED, 'DINGTALK'],
    },
  ],
  'pages/WebhooksPage.tsx': [
    {
      name: 'the deletion of a webhook',
      setUp: withWebhook,
      open: inOwnRow('Delete'),
      press: 'Delete',
      interfere: (name) => data('PUT', WEBHOOK, { name, format: 'SLACK' }),
      sees: [REFUSED, 'format: SLACK'],
    },
  ],
  'pages/webhooks/TestButton.tsx': [NO_WRITE],
  'pages/links/LinkDialog.tsx': [
    {
      name: 'a link',
      setUp: withLink,
      open: click('Edit'),
      press: 'Save',
      interfere: () => data('PUT', LINK, { name: 'old', graceSeconds: '77' }),
      sees: [REFUSED, 'graceSeconds: 77'],
    },
  ],
  'pages/LinksPage.tsx': [
    {
      name: 'the removal of a link',
      setUp: withLink,
      open: click('Remove'),
      press: 'Remove',
      interfere: () => data('PUT', LINK, { name: 'old', graceSeconds: '77' }),
      sees: [REFUSED, 'graceSeconds: 77'],
    },
  ],
  'pages/links/useOverwrite.ts': [
    {
      name: 'letting a link overwrite',
      setUp: withLink,
      open: click('Overwrite'),
      press: 'Overwrite',
      sees: [/no longer reports this conflict|has started to overwrite/],
      isRepeatable: true,
    },
  ],
  'pages/access/UsersTab.tsx': [
    removal('the deletion of a user', withUser('users'), 'Delete'),
    {
      name: 'a new user',
      setUp: at('access?tab=users'),
      open: async (page, who, name) => {
        await button(page, 'New user').click();
        await field(page, 'User').fill(name);
        await typePassword(page, 'Password', `password-of-${who}`);
      },
      press: 'Create',
      sees: ['This name is already in use.'],
    },
  ],
  'pages/access/RolesTab.tsx': [
    removal('revoking a role', withUser('roles'), 'Remove', 'Revoke'),
    removal('revoking a permission', withUser('roles'), 'Revoke'),
  ],
  'pages/access/GrantDialog.tsx': [
    {
      name: 'a grant',
      setUp: withUser('roles'),
      open: inOwnRow('New permission'),
      press: 'Save',
      sees: [/^Saved$|already/],
      isRepeatable: true,
    },
  ],
  'pages/access/TokensTab.tsx': [
    removal(
      'revoking a token',
      (name) => data('POST', 'v3/auth/token', { name, roles: 'readers' }).then(at('access?tab=tokens')),
      'Revoke the token',
    ),
    {
      name: 'a new token',
      setUp: at('access?tab=tokens'),
      open: async (page, _, name) => {
        await button(page, 'New token').click();
        await field(page, 'Name').fill(name);
        await field(page, 'Roles').fill('readers');
      },
      press: 'Create',
      sees: ['This name is already in use.'],
    },
  ],
  'pages/access/LoginReportTab.tsx': [
    {
      name: 'clearing the login report',
      setUp: at('access?tab=login-report'),
      open: click('Clear the report'),
      press: 'Clear the report',
      sees: ['Saved'],
      isRepeatable: true,
    },
  ],
  'pages/EncryptionPage.tsx': [encryption('Encrypt'), encryption('Decrypt')],
  'app/UserMenu.tsx': [
    NO_WRITE,
    'It ends only the login of its own window.',
    {
      name: 'the own password',
      setUp: at('overview'),
      open: async (page) => {
        await button(page, 'nacos').click();
        await page.getByText('Change my password').click();
        await field(page, 'Current password').fill('not the current password');
        await typePassword(page, 'The new password', PASSWORD);
      },
      press: 'Save',
      interfere: () => Promise.resolve(),
      sees: [/password/i],
    },
  ],
  'app/Frame.tsx': [NO_WRITE],
  'app/Gate.tsx': [NO_WRITE],
  'pages/ConfigsPage.tsx': [NO_WRITE],
  'components/navigation/QuickOpen.tsx': [NO_WRITE],
  'components/changes/useShowChange.tsx': [NO_WRITE],
  'components/actions/Dialog.tsx': [FRAME, NO_WRITE],
  'components/forms/FormDialog.tsx': [FRAME],
  'components/actions/useConfirm.tsx': [FRAME],
  'components/actions/useRiskyChange.ts': [FRAME],
};
