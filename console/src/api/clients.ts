import { call } from './http';
import type { Query, Schema } from './requests';
import type { Page } from './types';

export type Client = Schema<'Client'>;

export type ClientService = Schema<'ServiceKey'>;

export type ClientConfig = Schema<'ListenedConfig'>;

export type ClientFilter = Query<'GET', '/v3/console/ops/clients'>;

export const listClients = (filter: ClientFilter): Promise<Page<Client>> =>
  call('GET', '/v3/console/ops/clients', { query: filter });
