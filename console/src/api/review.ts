import { isSecret } from '../app/secrets';
import { ARCHIVE_SILENCE_MILLIS, archiveOf, type ImportPolicy } from './configs';
import { call } from './http';
import type { Form, Query, Schema } from './requests';
import type { ConfigKey, GrayClients } from './types';
import { NO_DIGEST, type Subject } from './versions';

const REQUEST = '/v3/console/ops/request';

export type Status = NonNullable<Query<'GET', `${typeof REQUEST}/list`>['status']>;

export type Operation = Schema<'RequestSummary'>['operations'][number];

export type RequestSummary = Schema<'RequestSummary'>;

export type ChangeRequest = Schema<'ChangeRequest'>;

export type ConfigName = Pick<Schema<'ConfigSummary'>, 'groupName' | 'dataId'>;

export type Change = Schema<'Change'>;

export type RequestEvent = Schema<'RequestEvent'>;

export type Edit = Schema<'Edit'>;

export const isPending = ({ status }: RequestSummary): boolean =>
  status === 'OPEN' || status === 'APPROVED' || status === 'PUBLISHING';

const PAGE_SIZE = 500;

/** Returns all requests that fit, newest first. A cluster keeps a thousand at most. */
export async function listRequests(
  filter: Omit<Query<'GET', `${typeof REQUEST}/list`>, 'pageNo' | 'pageSize'>,
): Promise<RequestSummary[]> {
  const found = new Map<number, RequestSummary>();
  for (let pageNo = 1; ; pageNo++) {
    const query = { ...filter, pageNo, pageSize: PAGE_SIZE };
    const page = await call('GET', `${REQUEST}/list`, { query });
    page.pageItems.forEach((one) => found.set(one.id, one));
    if (pageNo >= page.pagesAvailable) return [...found.values()];
  }
}

export async function countPending(): Promise<number> {
  const query = { pending: true, pageSize: 1 };
  const page = await call('GET', `${REQUEST}/list`, { query });
  return page.totalCount;
}

export const readRequest = (id: number): Promise<ChangeRequest> => call('GET', REQUEST, { query: { id } });

export const requestSubject = ({ id }: RequestSummary): Subject<ChangeRequest> => ({
  read: () => readRequest(id),
  describe: ({ status, revision, note, gray, changes }) => ({
    status,
    revision,
    note,
    gray,
    ...Object.fromEntries(
      changes.map((one) => [`${one.groupName}/${one.dataId}`, isSecret(one) ? '***' : (one.after?.content ?? null)]),
    ),
  }),
});

/** Returns null if it was to be published at once, and nothing differed. */
export const createRequest = (
  query: Query<'POST', typeof REQUEST>,
  note: string,
  changes: Edit[],
): Promise<RequestSummary | null> => call('POST', REQUEST, { query, json: { note, changes } });

export const importAsRequest = (
  file: File,
  query: {
    namespaceId: string;
    policy: ImportPolicy;
    note: string;
    force: boolean;
    expectedDigest: string | undefined;
  },
): Promise<Schema<'ImportedRequest'>> =>
  call('POST', `${REQUEST}/import`, {
    query,
    body: archiveOf(file),
    silenceMillis: ARCHIVE_SILENCE_MILLIS,
  });

export const reviseRequest = (
  { id, digest }: RequestSummary,
  json: { note?: string; changes: Edit[] },
  force = false,
): Promise<RequestSummary> => call('PUT', REQUEST, { query: { id, force, expectedDigest: digest }, json });

export const comment = (id: number, text: string, place: string): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/comment`, { form: { id, text, place } });

export const approve = ({ id, revision }: RequestSummary, text: string): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/approve`, { form: { id, revision, text } });

export const reject = ({ id, digest }: RequestSummary, text: string): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/reject`, { form: { id, text, expectedDigest: digest } });

export const withdraw = ({ id, digest }: RequestSummary): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/withdraw`, { form: { id, expectedDigest: digest } });

export const publishRequest = ({ id, revision }: RequestSummary): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/publish`, { form: { id, revision } });

/** Returns the request that undoes it, which is published unless it needs an approval. */
export const rollBack = ({ id }: RequestSummary): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/rollback`, { form: { id } });

export const releaseRequest = (
  { id, revision, digest }: RequestSummary,
  { addresses, percent }: GrayClients,
): Promise<RequestSummary> =>
  call('PUT', `${REQUEST}/gray`, {
    form: { id, revision, addresses: addresses.join(','), percent, expectedDigest: digest },
  });

export const endRequestRelease = ({ id, digest }: RequestSummary): Promise<RequestSummary> =>
  call('DELETE', `${REQUEST}/gray`, { query: { id, expectedDigest: digest } });

const PROTECTION = '/v3/console/ops/namespace/protection';

export type Color = NonNullable<Form<'PUT', typeof PROTECTION>['color']>;

export type Protection = Schema<'Protection'> & { color: Color };

export const listProtections = (): Promise<Protection[]> => call('GET', PROTECTION) as Promise<Protection[]>;

/** Its version is undefined while the namespace is not protected. */
export const protectionSubject = (namespaceId: string): Subject<Protection | undefined> => ({
  read: async () => (await listProtections()).find((one) => one.namespaceId === namespaceId),
  describe: (one) => ({ protected: one !== undefined, color: one?.color, exemptRoles: one?.exemptRoles }),
});

export const protect = (namespaceId: string, color: Color, roles: string[], seen?: Protection): Promise<unknown> =>
  call('PUT', PROTECTION, {
    form: { namespaceId, color, exemptRoles: roles.join(','), expectedDigest: seen?.digest ?? NO_DIGEST },
  });

export const unprotect = (namespaceId: string, seen?: Protection): Promise<boolean> =>
  call('DELETE', PROTECTION, { query: { namespaceId, expectedDigest: seen?.digest } });

export type Delivery = Schema<'Delivery'>;

export type GrayState = Schema<'GrayState'>;

export type Effect = Schema<'Effect'>;

export type Effects = Schema<'Effects'>;

export const readEffects = (place: ConfigKey): Promise<Effects> =>
  call('GET', '/v3/console/ops/config/effect', { query: place });

/** Takes a configuration, or the id of a request. */
export const readDelivery = (subject: ConfigKey | number): Promise<Delivery> =>
  typeof subject === 'number'
    ? call('GET', `${REQUEST}/delivery`, { query: { id: subject } })
    : call('GET', '/v3/console/ops/config/delivery', { query: subject });
