import { useQuery } from '@tanstack/react-query';
import { listVersions } from '../../api/configs';
import { listRequests, type RequestSummary } from '../../api/review';
import type { ConfigKey, Version } from '../../api/types';
import { requestsOf } from './requestsOf';
import { storiesOf, TOLERANCE_MILLIS } from './stories';

const PAGE_SIZE = 500;

async function listVersionsSince(place: ConfigKey, since: number): Promise<Version[]> {
  const versions: Version[] = [];
  for (let pageNo = 1; ; pageNo++) {
    const page = await listVersions(place, pageNo, PAGE_SIZE);
    versions.push(...page.pageItems);
    if (pageNo >= page.pagesAvailable || (versions.at(-1)?.at ?? 0) < since) return versions;
  }
}

/** Loads the stories of the versions on one page of the history. */
export function useStories(place: ConfigKey, shown: Version[]) {
  const times = shown.map((one) => one.at);
  const isCandidate = ({ status, createTime, modifyTime }: RequestSummary) =>
    (status === 'PUBLISHED' || status === 'ROLLED_BACK') &&
    times.some((at) => at >= createTime - TOLERANCE_MILLIS && at <= modifyTime + TOLERANCE_MILLIS);
  return useQuery({
    queryKey: ['requests', 'stories', place, shown],
    enabled: shown.length > 0,
    queryFn: async ({ client }) => {
      const [versions, requests] = await Promise.all([
        // A version on another page can make a match ambiguous.
        listVersionsSince(place, Math.min(...times) - 2 * TOLERANCE_MILLIS),
        listRequests({ namespaceId: place.namespaceId }),
      ]);
      return storiesOf(versions, await requestsOf(client, place, requests.filter(isCandidate)));
    },
  });
}
