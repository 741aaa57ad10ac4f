import { call } from './http';
import type { Schema } from './requests';
import type { Overview } from './types';

export const readOverview = (namespaceId: string): Promise<Overview> =>
  call('GET', '/v3/console/ops/overview', { query: { namespaceId } });

export type TrendMinute = Schema<'TrendMinute'>;

export const readTrends = (minutes: number): Promise<Schema<'Trends'>> =>
  call('GET', '/v3/console/ops/overview/trends', { query: { minutes } });

export type RecentChange = Schema<'RecentChange'>;

export type RecentChanges = Schema<'RecentChanges'>;

export const readRecentChanges = (): Promise<RecentChanges> => call('GET', '/v3/console/ops/overview/changes');
