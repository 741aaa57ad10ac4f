import { call } from './http';
import type { Query, Schema } from './requests';

const SEARCH = '/v3/console/ops/config/search';

export type MatchingLine = Schema<'MatchingLine'>;

export type TextHit = Schema<'TextHit'>;

export const searchText = (query: Query<'GET', typeof SEARCH>, signal: AbortSignal): Promise<Schema<'TextSearch'>> =>
  call('GET', SEARCH, { query, signal });
