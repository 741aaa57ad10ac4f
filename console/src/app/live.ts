import { useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useEffect, useState, useSyncExternalStore } from 'react';
import { joinStream } from './sharedStream';

/**
 * The subjects of events. The same words begin the keys of the queries that they make stale; a
 * query names a second subject in `meta.alsoFollows`.
 */
const SUBJECTS = new Set(['services', 'configs', 'requests', 'cluster']);

/** Queries whose key starts with one of these words are polled, because no event reports them. */
const POLLED = new Set(['access']);
const POLL_MILLIS = 5_000;

/** Returns how often a query is repeated unless it names its own interval. */
export const pollInterval = ({ queryKey }: { queryKey: readonly unknown[] }) =>
  POLLED.has(String(queryKey[0])) && POLL_MILLIS;

const PAUSE_FACTOR = 4;
const PAUSE_MAX_MILLIS = 1000;

export type Connection = 'connecting' | 'live' | 'lost';

/**
 * Returns a function that renews what an event makes stale. While changes go on, each subject is
 * read again after a pause that grows with the time that reading took, so that a long list does
 * not keep the server busy.
 */
function refresher(client: QueryClient): (event: string) => void {
  const stale = new Set<string>();
  const busy = new Set<string>();
  const renew = async (subject: string) => {
    busy.add(subject);
    while (stale.delete(subject)) {
      const start = performance.now();
      await client.invalidateQueries({
        predicate: ({ queryKey, meta }) => queryKey[0] === subject || meta?.['alsoFollows'] === subject,
      });
      const pause = Math.min(PAUSE_FACTOR * (performance.now() - start), PAUSE_MAX_MILLIS);
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
    busy.delete(subject);
  };
  return (event) => {
    for (const subject of event.split(' ').filter((one) => SUBJECTS.has(one))) {
      stale.add(subject);
      if (!busy.has(subject)) void renew(subject);
    }
  };
}

function onVisibilityChange(listener: () => void): () => void {
  document.addEventListener('visibilitychange', listener);
  return () => document.removeEventListener('visibilitychange', listener);
}

/**
 * Keeps what is shown current, and returns whether changes arrive. A hidden tab takes no part,
 * because the browser may freeze it; it reads everything again when it is shown.
 */
export function useLiveUpdates(): Connection {
  const client = useQueryClient();
  const [connection, setConnection] = useState<Connection>('connecting');
  const isHidden = useSyncExternalStore(onVisibilityChange, () => document.hidden);

  useEffect(() => {
    if (isHidden) return undefined;
    const refresh = refresher(client);
    let wasLost = false;
    return joinStream((news) => {
      setConnection(news.kind === 'lost' ? 'lost' : 'live');
      if (news.kind === 'event') refresh(news.event);
      // Finds out at once whether the node is gone, or only the stream.
      if (news.kind === 'lost' && !wasLost) refresh('cluster');
      // Changes between two streams have no event.
      if (news.kind === 'open') {
        if (wasLost) void client.invalidateQueries();
        else refresh([...SUBJECTS].join(' '));
      }
      wasLost = news.kind === 'lost';
    });
  }, [client, isHidden]);

  return connection;
}
