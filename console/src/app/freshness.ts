import { useQuery } from '@tanstack/react-query';
import { readCluster } from '../api/cluster';
import { ApiError } from '../api/http';

/** Since when the shown data may be out of date, by cause. Times are by the browser's clock. */
export interface Freshness {
  /** Time of the last answer of a node that no longer answers. */
  offlineSince: number | undefined;
  noLeaderSince: number | undefined;
  noDatabaseSince: number | undefined;
}

/** Derives the freshness from the status of the cluster, which `StatusBanner` keeps reading. */
export function useFreshness(): Freshness {
  const { data, dataUpdatedAt, error } = useQuery({
    queryKey: ['cluster'],
    queryFn: readCluster,
    enabled: false,
  });
  const since = (millis: number | undefined) => (millis === undefined ? undefined : dataUpdatedAt - millis);
  // A node that refuses an ended login has answered.
  const isOffline = error !== null && !(error instanceof ApiError && error.isDenied);
  return {
    offlineSince: isOffline && data ? dataUpdatedAt : undefined,
    noLeaderSince: since(data?.noLeaderMillis),
    noDatabaseSince: since(data?.noDatabaseMillis),
  };
}
