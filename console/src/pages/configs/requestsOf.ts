import type { QueryClient } from '@tanstack/react-query';
import { readRequest, type Change, type RequestEvent, type RequestSummary } from '../../api/review';
import type { ConfigKey } from '../../api/types';

/** A change request, together with its change of one configuration. */
export interface ConfigRequest {
  request: RequestSummary;
  change: Change;
  events: RequestEvent[];
}

/**
 * Returns the requests that change a configuration. A summary names only a few data ids and no
 * groups, so this function reads each candidate, once for each revision and status.
 */
export async function requestsOf(
  queries: QueryClient,
  { groupName, dataId }: ConfigKey,
  among: RequestSummary[],
): Promise<ConfigRequest[]> {
  const candidates = among.filter((one) => one.dataIds.includes(dataId) || one.changeCount > one.dataIds.length);
  const found = candidates.map(async (request) => {
    const { changes, events } = await queries.query({
      queryKey: ['request-revision', request.id, request.revision, request.status],
      queryFn: () => readRequest(request.id),
      staleTime: Infinity,
    });
    const change = changes.find((one) => one.groupName === groupName && one.dataId === dataId);
    return change ? [{ request, change, events }] : [];
  });
  return (await Promise.all(found)).flat();
}
