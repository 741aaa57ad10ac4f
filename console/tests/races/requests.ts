import type { Page } from 'playwright-core';
import { answer, button, createUser, data, dialog, sendJson } from '../shared';
import { click, field, FRAME, REFUSED, type Race, type Races } from './race';

const REQUEST = 'v3/console/ops/request';

/** The id of the request in each namespace, and the token of its author if that is not the administrator. */
const requests = new Map<string, { id: string; token?: string | undefined }>();

const idIn = (namespaceId: string) => requests.get(namespaceId)?.id ?? '';

async function proposed(namespaceId: string, token?: string) {
  const changes = ['a.txt', 'b.txt'].map((dataId) => ({ dataId, content: 'proposed' }));
  const { id } = await sendJson<{ id: number }>('POST', REQUEST, { namespaceId }, { changes }, token);
  requests.set(namespaceId, { id: String(id), token });
  return `requests/detail?namespaceId=${namespaceId}&id=${id}`;
}

const ofAnother = async (namespaceId: string) =>
  proposed(namespaceId, await createUser(`author-${namespaceId}`, `${namespaceId}:*:*`, 'rw'));

const release = (namespaceId: string, addresses: string) =>
  data('PUT', `${REQUEST}/gray`, { id: idIn(namespaceId), addresses });

async function released(namespaceId: string) {
  const path = await proposed(namespaceId);
  await release(namespaceId, '127.0.0.5');
  return path;
}

function revise(namespaceId: string) {
  const changes = [{ dataId: 'a.txt', content: 'of the colleague' }];
  return sendJson('PUT', REQUEST, { id: idIn(namespaceId) }, { changes }, requests.get(namespaceId)?.token);
}

/** A race in which the author revises the request while the dialog is open. */
const againstRevision = (opener: string, press: string, rest: Partial<Race> = {}): Race => ({
  name: `"${opener}" at a revised request`,
  setUp: proposed,
  open: click(opener),
  press,
  interfere: revise,
  sees: [REFUSED, 'of the colleague'],
  ...rest,
});

const OLD_REVISION = { sees: ['revision 2'] };

const chooseClients = (opener: string) => async (page: Page, who: string) => {
  await button(page, opener).click();
  await field(page, 'Addresses').fill(who === 'user' ? '127.0.0.6' : '127.0.0.7');
};

export const REQUEST_RACES: Races = {
  'pages/requests/TextDialog.tsx': [FRAME],
  'pages/requests/RequestActions.tsx': [
    againstRevision('Publish …', 'Publish', OLD_REVISION),
    againstRevision('Withdraw', 'Withdraw'),
    againstRevision('Approve', 'Approve', { setUp: ofAnother, ...OLD_REVISION }),
    againstRevision('Reject', 'Reject', { setUp: ofAnother }),
    {
      name: 'the note of a request',
      setUp: proposed,
      open: async (page, who) => {
        await button(page, 'Edit the note').click();
        await field(page, 'Note').fill(`of the ${who}`);
      },
      press: 'Save',
      sees: [REFUSED, 'of the colleague'],
      then: async (page) => {
        await answer(page, 'Close');
        await answer(page, 'Save');
        await page.getByRole('heading', { name: 'of the user' }).waitFor();
      },
    },
    {
      name: 'the rollback of a request',
      setUp: async (namespaceId) => {
        const path = await proposed(namespaceId);
        await data('POST', `${REQUEST}/publish`, { id: idIn(namespaceId) });
        return path;
      },
      open: click('Roll back …'),
      press: 'Roll back',
      sees: ['not published'],
    },
  ],
  'pages/requests/ChangeCard.tsx': [againstRevision('Take out', 'Take out')],
  'pages/requests/ChangeDialog.tsx': [
    {
      name: 'a content in a request',
      setUp: proposed,
      open: async (page, who) => {
        await button(page, 'Edit').first().click();
        await dialog(page).locator('.cm-content').fill(`of the ${who}`);
      },
      press: 'Save in the request',
      sees: [REFUSED, 'of the colleague'],
    },
  ],
  'pages/requests/PublishAllDialog.tsx': [
    againstRevision('Publish to all', 'Publish', { setUp: released, ...OLD_REVISION }),
  ],
  'pages/requests/ReleaseDialog.tsx': [
    {
      name: 'the gray release of a request',
      setUp: released,
      open: chooseClients('Widen …'),
      press: 'Publish to these clients',
      sees: [REFUSED, '127.0.0.7'],
    },
  ],
  'pages/requests/RequestDelivery.tsx': [
    {
      name: 'the end of the gray release of a request',
      setUp: released,
      open: click('End it'),
      press: 'End it',
      interfere: (namespaceId) => release(namespaceId, '127.0.0.7'),
      sees: [REFUSED, '127.0.0.7'],
    },
  ],
};
