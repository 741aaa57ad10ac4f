import { call } from './http';
import type { ServiceKey } from './types';

interface Subscriptions {
  clients: number;
  /** Whether only an IP address connects the clients with the service. */
  byAddress: boolean;
}

export interface Dependencies {
  callers: (Subscriptions & { name: string; services: ServiceKey[] })[];
  callees: (Subscriptions & ServiceKey)[];
  silentNodes: string[];
}

export const readDependencies = (query: ServiceKey): Promise<Dependencies> =>
  call('GET', '/v3/console/ops/service/dependencies', { query });
