import type { Version } from '../../api/types';
import type { ConfigRequest } from './requestsOf';

/** Allows for a slow publication, and for a database whose clock differs from the node's clock. */
export const TOLERANCE_MILLIS = 60_000;

/** The origin of a version: its change request, or the earlier version that it restores. */
export interface Story {
  /** The requests whose publication matches the version. */
  requests: ConfigRequest[];
  /** Whether the version and one request match only each other, and their contents were compared. */
  isUnique: boolean;
  /** The earlier version whose content this version has brought back. */
  restored: Version | undefined;
}

export const keyOf = ({ at, operation, row, gray }: Version): string =>
  `${at} ${operation} ${row ?? ''} ${gray?.name ?? ''}`;

/** Returns the user whose approval was valid when the request was published. */
export function approverOf({ events }: ConfigRequest): string | undefined {
  const last = events.filter((one) => ['APPROVED', 'REVISED'].includes(one.kind)).at(-1);
  return last?.kind === 'APPROVED' ? last.user : undefined;
}

/** Returns whether a version may have left this content behind. A deletion has no md5. */
const leaves = (version: Version, md5: string | undefined): boolean =>
  version.operation === 'DELETE' ? md5 === undefined : md5 !== undefined && (version.md5 ?? md5) === md5;

function matches({ change, events }: ConfigRequest, version: Version, previous: Version | undefined): boolean {
  const published = events.find((one) => one.kind === 'PUBLISHED');
  return (
    published?.user === version.user &&
    published.ip === version.ip &&
    Math.abs(published.at - version.at) <= TOLERANCE_MILLIS &&
    (version.operation === 'INSERT') === (change.before === undefined) &&
    leaves(version, change.after?.md5) &&
    (!previous || leaves(previous, change.before?.md5))
  );
}

/**
 * Returns the story of each main version by its key. The history does not store request numbers, so
 * a request is matched by its publisher, its time, and the contents before and after the change.
 *
 * @param versions the versions, newest first
 */
export function storiesOf(versions: Version[], published: ConfigRequest[]) {
  const main = versions.filter((one) => !one.gray);
  const versionsOf = (request: ConfigRequest) =>
    main.filter((version, index) => matches(request, version, main[index + 1]));
  return new Map(
    main.map((version, index): [string, Story] => {
      const { md5, operation } = version;
      const previous = main[index + 1];
      const requests = published.filter((one) => matches(one, version, previous));
      const isUnique =
        md5 !== undefined &&
        requests.every(({ change }) => change.before?.md5 !== change.after?.md5) &&
        requests.flatMap(versionsOf).length === 1;
      const hasNewContent = md5 !== undefined && operation !== 'DELETE' && previous && !leaves(previous, md5);
      const restored = hasNewContent ? main.find((one, other) => other > index && leaves(one, md5)) : undefined;
      return [keyOf(version), { requests, isUnique, restored }];
    }),
  );
}
