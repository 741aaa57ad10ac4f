import type { Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { registerOverGrpc } from '../grpc';
import { answer, button, data, WAIT } from '../shared';
import { addMetadata, choose, click, field, inRow, NO_WRITE, REFUSED, type Race, type Races } from './race';

const service = (namespaceId: string) => ({ namespaceId, serviceName: 'orders' });

const instance = (namespaceId: string) => ({ ...service(namespaceId), ip: '127.0.9.1', port: '80' });

const pathOf = (namespaceId: string) => `services/detail?namespaceId=${namespaceId}&serviceName=orders`;

async function empty(namespaceId: string) {
  await data('POST', 'v3/console/ns/service', service(namespaceId));
  return pathOf(namespaceId);
}

const override = (namespaceId: string, values: Record<string, string>) =>
  data('PATCH', 'v3/console/ops/instance', { ...instance(namespaceId), ...values });

async function withInstance(namespaceId: string) {
  await data('POST', 'v3/console/ops/instance', instance(namespaceId));
  await override(namespaceId, { weight: '2' });
  return pathOf(namespaceId);
}

const annotate = (namespaceId: string) => override(namespaceId, { metadata: '{"colleague":"1"}' });

const readService = (namespaceId: string) => data('GET', 'v3/console/ns/service', service(namespaceId));

/** Saves again after the refusal, and expects the changes of both users. */
const savesBoth = (read: (namespaceId: string) => Promise<unknown>, both: object): NonNullable<Race['then']> =>
  async function saveAgain(page, namespaceId) {
    await answer(page, 'Close');
    await answer(page, 'Save');
    await expect.poll(() => read(namespaceId), WAIT).toMatchObject(both);
  };

const ofInstance = (name: string, open: (page: Page) => Promise<unknown>, press: string): Race => ({
  name,
  setUp: withInstance,
  open,
  press,
  interfere: annotate,
  sees: [REFUSED, 'colleague'],
});

export const SERVICE_RACES: Races = {
  'pages/services/InstanceDialog.tsx': [
    {
      name: 'an instance',
      setUp: withInstance,
      open: async (page, who) => {
        await inRow(page, '127.0.9.1', 'Edit');
        await (who === 'user' ? field(page, 'Weight').fill('5') : addMetadata(page, who));
      },
      press: 'Save',
      sees: [REFUSED, 'colleague'],
      then: savesBoth((namespaceId) => data('GET', 'v3/console/ops/instance/list', service(namespaceId)), {
        pageItems: [{ weight: 5, metadata: { colleague: '1' } }],
      }),
    },
  ],
  'pages/services/ServiceDialog.tsx': [
    {
      name: 'a service',
      setUp: empty,
      open: async (page, who) => {
        await button(page, 'Edit').click();
        await (who === 'user' ? addMetadata(page, who) : field(page, 'Protection threshold').fill('0.5'));
      },
      press: 'Save',
      sees: [REFUSED, '0.5'],
      then: savesBoth(readService, { protectThreshold: 0.5, metadata: { user: '1' } }),
    },
  ],
  'pages/services/HealthCheckDialog.tsx': [
    {
      name: 'a health check',
      setUp: withInstance,
      open: async (page, who) => {
        await page.locator('.card header').getByRole('button', { name: 'Edit' }).click();
        await (who === 'user' ? addMetadata(page, who) : choose(page, 'Health check', 'HTTP'));
      },
      press: 'Save',
      sees: [REFUSED, 'HTTP'],
      then: savesBoth(readService, {
        clusterMap: { DEFAULT: { healthChecker: { type: 'HTTP' }, metadata: { user: '1' } } },
      }),
    },
  ],
  'pages/services/NewInstanceDialog.tsx': [
    {
      name: 'a new instance',
      setUp: empty,
      open: async (page) => {
        await button(page, 'Add a persistent instance').click();
        await field(page, 'Host or IP').fill('127.0.9.1');
        await field(page, 'Port').fill('80');
      },
      press: 'Create',
      sees: ['A cluster of this service already has an instance at this address.'],
    },
    {
      name: 'two new instances with different health checks',
      setUp: empty,
      open: async (page, who) => {
        await button(page, 'Add a persistent instance').click();
        await field(page, 'Host or IP').fill(who === 'user' ? '127.0.9.1' : '127.0.9.2');
        await field(page, 'Port').fill('80');
        if (who !== 'user') await choose(page, 'Health check', 'HTTP');
      },
      press: 'Create',
      sees: [REFUSED, 'type: HTTP'],
    },
  ],
  'pages/services/ClusterSection.tsx': [
    ofInstance('switching off the last instance', (page) => page.getByRole('switch').click(), 'Switch off'),
    ofInstance('the reset of an instance', (page) => inRow(page, '127.0.9.1', 'Reset'), 'Reset'),
    ofInstance('the deletion of an instance', (page) => inRow(page, '127.0.9.1', 'Delete'), 'Delete'),
  ],
  'pages/ServicePage.tsx': [
    {
      name: 'the deletion of a service',
      setUp: empty,
      open: click('Delete'),
      press: 'Delete',
      interfere: (namespaceId) =>
        data('PUT', 'v3/console/ns/service', { ...service(namespaceId), protectThreshold: '0.5' }),
      sees: [REFUSED, '0.5'],
    },
  ],
  'components/status/RemoveUnconfirmed.tsx': [
    NO_WRITE,
    {
      name: 'the removal of unconfirmed instances',
      setUp: async (namespaceId) => {
        const register = (ip: string) => registerOverGrpc(namespaceId, 'orders', 80, [], 'broken', ip);
        const clients = await Promise.all(['127.0.9.2', '127.0.9.3'].map(register));
        for (const disconnect of clients) {
          onTestFinished(disconnect);
          disconnect();
        }
        return pathOf(namespaceId);
      },
      open: click('Remove unconfirmed instances'),
      press: 'Remove',
      sees: ['The instances are removed'],
      isRepeatable: true,
    },
  ],
};
