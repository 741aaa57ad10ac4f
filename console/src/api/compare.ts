import { call } from './http';
import type { Query, Schema } from './requests';

const COMPARE = '/v3/console/ops/config/compare';

export type PairState = Pair['state'];

export type Pair = Schema<'ConfigPair'>;

export const compareNamespaces = (query: Query<'GET', typeof COMPARE>): Promise<Schema<'Comparison'>> =>
  call('GET', COMPARE, { query });
