import { call } from './http';
import type { Query } from './requests';
import type { Page } from './types';

export interface Lock {
  key: string;
  type: string;
  waiters: number;
  /** Missing if the lock is free. Empty if the client has sent no owner id. */
  owner?: string;
  leaseMillis?: number;
}

export const listLocks = (query: Query<'GET', '/v3/console/ops/lock/list'>): Promise<Page<Lock>> =>
  call('GET', '/v3/console/ops/lock/list', { query });
