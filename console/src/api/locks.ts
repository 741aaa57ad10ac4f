import { call } from './http';
import type { Query, Schema } from './requests';
import type { Page } from './types';

export type Lock = Schema<'Lock'>;

export const listLocks = (query: Query<'GET', '/v3/console/ops/lock/list'>): Promise<Page<Lock>> =>
  call('GET', '/v3/console/ops/lock/list', { query });
