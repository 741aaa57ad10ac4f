import { list, members, text, type Kind, type Members } from './ai';
import { parseExact } from './exactJson';
import { call, DIGEST_HEADER, send } from './http';
import type { Form } from './requests';

const MCP = '/v3/console/ai/mcp';
const A2A = '/v3/console/ai/a2a';

/** Identifies an MCP server by its id, or an agent by its name. */
export interface Key {
  kind: Kind;
  namespaceId: string;
  id: string;
}

export type ServerForm = Form<'POST', typeof MCP>;
export type AgentForm = Form<'POST', typeof A2A>;

/** A stored version. */
export interface Stored {
  document: Members;
  digest: string | undefined;
  /** The digest of all versions, which a deletion expects. */
  wholeDigest: string | undefined;
}

const exactData = async (response: Response): Promise<Stored> => ({
  document: members(members(parseExact(await response.text()))['data']),
  digest: response.headers.get(DIGEST_HEADER) ?? undefined,
  wholeDigest: response.headers.get(`${DIGEST_HEADER}-All`) ?? undefined,
});

/** Reads all fields of a version. */
export function readVersion({ kind, namespaceId, id }: Key, version: string): Promise<Stored> {
  if (kind === 'mcp') {
    return send('GET', MCP, { query: { namespaceId, mcpId: id, version } }, exactData);
  }
  // Without the type URL, the registered endpoints would replace the addresses in the card.
  const query = { namespaceId, agentName: id, version, registrationType: 'URL' };
  return send('GET', A2A, { query }, exactData);
}

export async function listVersions({ kind, namespaceId, id }: Key): Promise<string[]> {
  const versions: unknown =
    kind === 'mcp'
      ? members(await call('GET', MCP, { query: { namespaceId, mcpId: id } }))['allVersions']
      : await call('GET', `${A2A}/version/list`, { query: { namespaceId, agentName: id } });
  return list(versions).map((one) => text(one['version']));
}

export const createEntry = (form: ServerForm | AgentForm): Promise<unknown> =>
  'agentCard' in form ? call('POST', A2A, { form }) : call('POST', MCP, { form });

/** Adds or replaces a version. If `makeLatest` is false, the latest version stays the same. */
export const putVersion = (
  { id }: Key,
  form: ServerForm | AgentForm,
  makeLatest: boolean,
  expectedDigest: string | undefined,
): Promise<unknown> =>
  'agentCard' in form
    ? call('PUT', A2A, { form: { ...form, setAsLatest: makeLatest, expectedDigest } })
    : call('PUT', MCP, { form: { ...form, mcpId: id, latest: makeLatest, expectedDigest } });

/** Deletes one version, or all versions if `version` is absent. */
export const deleteVersions = (
  { kind, namespaceId, id }: Key,
  { wholeDigest }: Stored,
  version?: string,
): Promise<unknown> =>
  kind === 'mcp'
    ? call('DELETE', MCP, { query: { namespaceId, mcpId: id, version, expectedDigest: wholeDigest } })
    : call('DELETE', A2A, { query: { namespaceId, agentName: id, version, expectedDigest: wholeDigest } });
