import { call } from './http';
import type { Query } from './requests';
import type { Page } from './types';

/** Program at an address. `app` is empty if it does not say its name; versions are joined by commas. */
export interface Client {
  ip: string;
  app: string;
  agent: string;
  /** Whether this is no program, but the instances at an address that were registered without gRPC. */
  byAddress: boolean;
  /** The client's ports of its gRPC connections. */
  grpcPorts: string[];
  registered: ClientService[];
  subscribed: ClientService[];
  listened: ClientConfig[];
}

export interface ClientService {
  namespaceId: string;
  groupName: string;
  serviceName: string;
}

export interface ClientConfig {
  namespaceId: string;
  groupName: string;
  dataId: string;
  md5: string;
}

export type ClientFilter = Query<'GET', '/v3/console/ops/clients'>;

export const listClients = (filter: ClientFilter): Promise<Page<Client>> =>
  call('GET', '/v3/console/ops/clients', { query: filter });
