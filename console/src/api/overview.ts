import { call } from './http';
import type { ConfigKey, Overview, ServiceKey } from './types';

export const readOverview = (namespaceId: string): Promise<Overview> =>
  call('GET', '/v3/console/ops/overview', { query: { namespaceId } });

/** One minute of the cluster. The rates are per second. */
export interface TrendMinute {
  at: number;
  /** The number of nodes that remember this minute. */
  nodes: number;
  /** The Raft term, or 0 without a leader. */
  term: number;
  publications: number;
  connections: number;
  requests: number;
  pushes: number;
  missedPushes: number;
  /** Only administrators get this number. */
  instances?: number;
}

export const readTrends = (
  minutes: number,
): Promise<{ minutes: TrendMinute[]; silentNodes: string[] }> =>
  call('GET', '/v3/console/ops/overview/trends', { query: { minutes } });

export interface RecentChange extends ConfigKey {
  id: string;
  operation: 'INSERT' | 'UPDATE' | 'DELETE';
  isGray: boolean;
  user: string;
  at: number;
}

export interface RecentChanges {
  configs: RecentChange[];
  lossCount: number;
  losses: (ServiceKey & { peak: number; peakAt: number; now: number })[];
}

export const readRecentChanges = (): Promise<RecentChanges> =>
  call('GET', '/v3/console/ops/overview/changes');
