import { call } from './http';
import type { Overview } from './types';

export const readOverview = (namespaceId: string): Promise<Overview> =>
  call('GET', '/v3/console/ops/overview', { query: { namespaceId } });
