import { useQuery } from '@tanstack/react-query';
import { readRecentChanges } from '../../api/overview';

const POLL_MILLIS = 10_000;

/** Loads the latest changes of configurations, and the services that have lost instances. */
export const useRecent = () =>
  useQuery({ queryKey: ['recent'], queryFn: readRecentChanges, refetchInterval: POLL_MILLIS });
