import { call } from './http';
import type { Form } from './requests';

const PATH = '/v3/console/ops/link';

/** These requests wait for the other side, so they may take longer than other requests. */
const silenceMillis = 120_000;

/** An absent value stays as it is, or gets its default in a new link. */
export type LinkValues = Form<'POST', typeof PATH>;

/** The direction of copying, as seen from this cluster. */
export type Direction = 'both' | 'from' | 'to' | 'none';

/** A number of things, with the first names. */
export interface Names {
  count: number;
  names: string[];
}

/** Something that a link does not copy. */
export interface Problem {
  code: string;
  item: string;
  reason: string;
  reasonZh: string;
  needsAction: boolean;
  canOverwrite: boolean;
}

export interface Problems {
  /** Counts only the problems that need action, including those that are not listed. */
  problemCount: number;
  problems: Problem[];
}

export interface LinkOptions {
  name: string;
  site: string;
  to: string[];
  user: string;
  hasTrust: boolean;
  protocol: 'auto' | 'http';
  grpcOffset: number;
  grpcTls: boolean;
  /** Empty for all namespaces. */
  namespaces: string[];
  /** Empty for all services. */
  services: string[];
  instances: Direction;
  fallback: boolean;
  graceSeconds: number;
  configurations: Direction;
  localUser: string;
  sendSecrets: boolean;
}

export interface LinkStatus extends Problems {
  state: 'syncing' | 'in-sync' | 'not-in-sync' | 'unreachable';
  failure: string;
  node: string;
  /** The product and its address. It is empty before the first connection. */
  server: string;
  importedInstances: number;
  exportedInstances: number;
  equalConfigurations: number;
  sharesDatabase: boolean;
  /** The copies in this cluster that the other side no longer confirms. */
  stale: { instances: number; ageSeconds: number; leftSeconds: number };
  /** The services that still have their own instances on the other side. */
  servicesThere: Names;
  /** It can be true only in the answer of `findClients`. */
  moveFinished: boolean;
  /** It is present only in the answer of `findClients`, and only if the link could ask. */
  clientsThere?: Names & { checked: number; total: number; failure: string };
}

/** The state is unknown if the node that runs the link has not answered. */
export type Link = LinkOptions & (LinkStatus | { state: 'unknown'; failure: string });

/** What a new link would copy in one direction. */
export interface Flow {
  namespaces: Names;
  services: Names;
  instances: number;
  configurations: Names;
}

export interface Preview extends Problems {
  server: string;
  from: Flow;
  to: Flow;
  equalConfigurations: number;
  mayShareDatabase: boolean;
}

export const listLinks = (): Promise<Link[]> => call('GET', PATH);

/** Asks the other side for its clients. This is expensive for the other side, so never poll it. */
export async function findClients(name: string): Promise<Link | undefined> {
  const links: Link[] = await call('GET', PATH, { query: { name, clients: true } });
  return links[0];
}

export const previewLink = (form: LinkValues): Promise<Preview> =>
  call('POST', `${PATH}/preview`, { form, silenceMillis });

export const addLink = (form: LinkValues): Promise<boolean> =>
  call('POST', PATH, { form, silenceMillis });

export const changeLink = (form: LinkValues): Promise<boolean> =>
  call('PUT', PATH, { form, silenceMillis });

/** `clean` is false if copies may remain on the other side. */
export const removeLink = (name: string): Promise<{ clean: boolean }> =>
  call('DELETE', PATH, { query: { name }, silenceMillis });

/** Returns the configurations that the link will overwrite. The item `*` selects all of them. */
export const overwrite = (name: string, items: string[]): Promise<{ configurations: string[] }> =>
  call('POST', `${PATH}/overwrite`, { form: { name, configurations: items.join(',') } });
