import { ARCHIVE_SILENCE_MILLIS, archiveOf, type ImportPolicy } from './configs';
import { call } from './http';
import type { Form, Query } from './requests';
import type { ConfigFields, ConfigKey, GrayClients, ImportRemarks, Page, Stamp } from './types';

const REQUEST = '/v3/console/ops/request';

export type Status = NonNullable<Query<'GET', `${typeof REQUEST}/list`>['status']>;

export type Operation =
  'COMMENT' | 'REVISE' | 'APPROVE' | 'REJECT' | 'WITHDRAW' | 'PUBLISH' | 'ROLL_BACK';

export interface RequestSummary {
  id: number;
  namespaceId: string;
  status: Status;
  revision: number;
  note: string;
  author: string;
  createTime: number;
  modifyTime: number;
  changeCount: number;
  /** Whether a later change keeps it from being published. */
  outdated: boolean;
  /** Of the first few changes. */
  dataIds: string[];
  /** Operations that the user can do now. */
  operations: Operation[];
  /** Id of the request that it rolls back. */
  reverts?: number;
  /** Rule of the gray release that has its contents. */
  gray?: string;
}

export interface ChangeRequest extends RequestSummary {
  changes: Change[];
  events: RequestEvent[];
}

export type ConfigName = Pick<ConfigKey, 'groupName' | 'dataId'>;

export interface Change extends ConfigName {
  /** Whether the configuration is no longer what the change is based on. */
  outdated: boolean;
  /** Absent for a new configuration. */
  before?: ConfigFields & { md5: string };
  /** Absent for a removal. */
  after?: ConfigFields & { md5: string };
  problem?: { format: string; line: number; column: number; reason: string };
}

export interface RequestEvent extends Stamp {
  kind:
    | 'CREATED'
    | 'REVISED'
    | 'COMMENTED'
    | 'APPROVED'
    | 'REJECTED'
    | 'WITHDRAWN'
    | 'RELEASED'
    | 'PUBLISHED'
    | 'NOT_PUBLISHED'
    | 'ROLLED_BACK';
  text: string;
  /** `GROUP/DATA_ID` or `GROUP/DATA_ID:LINE`; empty for the whole request. */
  place: string;
}

/** Edit of a configuration; `baseMd5` is the one that was seen, and empty for none. */
export type Edit = ConfigName & { baseMd5?: string } & (
    Partial<ConfigFields> | { from: string; fromMd5?: string } | { remove: true } | { keep: true }
  );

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
    const page: Page<RequestSummary> = await call('GET', `${REQUEST}/list`, { query });
    page.pageItems.forEach((one) => found.set(one.id, one));
    if (pageNo >= page.pagesAvailable) return [...found.values()];
  }
}

export async function countPending(): Promise<number> {
  const query = { pending: true, pageSize: 1 };
  const page: Page<RequestSummary> = await call('GET', `${REQUEST}/list`, { query });
  return page.totalCount;
}

export const readRequest = (id: number): Promise<ChangeRequest> =>
  call('GET', REQUEST, { query: { id } });

/** Returns nothing if it was to be published at once, and nothing differed. */
export const createRequest = (
  query: Query<'POST', typeof REQUEST>,
  note: string,
  changes: Edit[],
): Promise<RequestSummary | null | undefined> =>
  call('POST', REQUEST, { query, json: { note, changes } });

export const importAsRequest = (
  file: File,
  query: { namespaceId: string; policy: ImportPolicy; note: string; force: boolean },
): Promise<RequestSummary & ImportRemarks> =>
  call('POST', `${REQUEST}/import`, {
    query,
    body: archiveOf(file),
    silenceMillis: ARCHIVE_SILENCE_MILLIS,
  });

export const reviseRequest = (
  id: number,
  json: { note?: string; changes: Edit[] },
  force = false,
): Promise<RequestSummary> => call('PUT', REQUEST, { query: { id, force }, json });

export const comment = (id: number, text: string, place: string): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/comment`, { form: { id, text, place } });

export const approve = ({ id, revision }: RequestSummary, text: string): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/approve`, { form: { id, revision, text } });

export const reject = ({ id }: RequestSummary, text: string): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/reject`, { form: { id, text } });

export const withdraw = ({ id }: RequestSummary): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/withdraw`, { form: { id } });

export const publishRequest = ({ id, revision }: RequestSummary): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/publish`, { form: { id, revision } });

/** Returns the request that undoes it, which is published unless it needs an approval. */
export const rollBack = ({ id }: RequestSummary): Promise<RequestSummary> =>
  call('POST', `${REQUEST}/rollback`, { form: { id } });

export const releaseRequest = (
  { id, revision }: RequestSummary,
  { addresses, percent }: GrayClients,
): Promise<RequestSummary> =>
  call('PUT', `${REQUEST}/gray`, {
    form: { id, revision, addresses: addresses.join(','), percent },
  });

export const endRequestRelease = ({ id }: RequestSummary): Promise<RequestSummary> =>
  call('DELETE', `${REQUEST}/gray`, { query: { id } });

const PROTECTION = '/v3/console/ops/namespace/protection';

export type Color = NonNullable<Form<'PUT', typeof PROTECTION>['color']>;

export interface Protection {
  namespaceId: string;
  color: Color;
  exemptRoles: string[];
  /** Whether the user has one of those roles. */
  exempt: boolean;
}

export const listProtections = (): Promise<Protection[]> => call('GET', PROTECTION);

export const protect = (namespaceId: string, color: Color, roles: string[]): Promise<unknown> =>
  call('PUT', PROTECTION, { form: { namespaceId, color, exemptRoles: roles.join(',') } });

export const unprotect = (namespaceId: string): Promise<boolean> =>
  call('DELETE', PROTECTION, { query: { namespaceId } });

/** How many listeners, over all nodes, have the content that is meant for them. */
export interface Delivery {
  listeners: number;
  upToDate: number;
  onGray: number;
  /** Listeners whose gray release differs from the formal version. Release 0.3.0 does not send it. */
  heldByGray?: number;
  /** The first hundred; one that is `away` was told of the change, and has not polled again. */
  lagging: (ConfigName & { ip: string; port: number; app: string; away: boolean })[];
  silentNodes: string[];
}

/** Takes a configuration, or the id of a request. */
export const readDelivery = (subject: ConfigKey | number): Promise<Delivery> =>
  typeof subject === 'number'
    ? call('GET', `${REQUEST}/delivery`, { query: { id: subject } })
    : call('GET', '/v3/console/ops/config/delivery', { query: subject });
