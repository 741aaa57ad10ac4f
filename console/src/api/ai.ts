import { call } from './http';
import type { Page } from './types';

export type Kind = 'mcp' | 'agents';

/** A row of the lists of the AI registry. */
export interface Row {
  /** Unique in its list, which the name of an MCP server need not be. */
  id: string;
  name: string;
  description: string;
  latest: string;
  onlineCount: number;
  /** Why the entry cannot be read. */
  problem?: string;
}

/** An MCP server or an agent in a list. */
export interface Entry extends Row {
  /** Oldest first. */
  versions: string[];
}

/** What a version offers, and where. */
export interface Offer {
  description: string;
  /** Tools or skills. */
  abilities: { name: string; description: string; parameters: string[] }[];
  endpoints: { url: string; transport: string }[];
}

export interface Filter {
  namespaceId: string;
  name: string;
  pageNo: number;
  pageSize: number;
}

export type Members = Record<string, unknown>;

// The server keeps documents as their publishers sent them, so a member may have any type.
export const text = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value ?? '').replace(/^""$/, '');
export const members = (value: unknown) => (value ?? {}) as Members;
export const list = (value: unknown): Members[] => (Array.isArray(value) ? value.map(members) : []);

const ability = (one: Members) => ({
  name: text(one['name'] ?? one['id']),
  description: text(one['description']),
  parameters: Object.entries(members(members(one['inputSchema'])['properties'])).map(([name, schema]) =>
    [name, text(members(schema)['type'])].filter(Boolean).join(': '),
  ),
});

/** MCP servers are searched by a regular expression. */
const literal = (name: string) => name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

export async function listEntries(kind: Kind, { name, ...filter }: Filter): Promise<Page<Entry>> {
  const query = { ...filter, search: 'blur' } as const;
  const page: Page<Members> = await (kind === 'mcp'
    ? call('GET', '/v3/console/ai/mcp/list', { query: { ...query, mcpName: literal(name) } })
    : call('GET', '/v3/console/ai/a2a/list', { query: { ...query, agentName: name } }));
  const pageItems = page.pageItems.map((one) => ({
    id: text(one[kind === 'mcp' ? 'id' : 'name']),
    name: text(one['name']),
    description: text(one['description']),
    latest: text(one['latestPublishedVersion']),
    onlineCount: list(one['versionDetails']).length,
    versions: list(one['versionDetails']).map((detail) => text(detail['version'])),
  }));
  return { ...page, pageItems };
}

export const readOffer = (kind: Kind, namespaceId: string, id: string, version: string) =>
  (kind === 'mcp' ? readServer : readAgent)(namespaceId, id, version);

async function readServer(namespaceId: string, mcpId: string, version: string): Promise<Offer> {
  const query = { namespaceId, mcpId, version };
  const server: Members = await call('GET', '/v3/console/ai/mcp', { query });
  const urls = [...list(server['frontendEndpoints']), ...list(server['backendEndpoints'])].map(
    ({ protocol, address, port, path }) => `${text(protocol)}://${text(address)}:${text(port)}${text(path)}`,
  );
  return {
    description: text(server['description']),
    abilities: list(members(server['toolSpec'])['tools']).map(ability),
    endpoints: [...new Set(urls)].map((url) => ({ url, transport: text(server['protocol']) })),
  };
}

async function readAgent(namespaceId: string, agentName: string, version: string): Promise<Offer> {
  const query = { namespaceId, agentName, version };
  const card: Members = await call('GET', '/v3/console/ai/a2a', { query });
  return {
    description: text(card['description']),
    abilities: list(card['skills']).map(ability),
    endpoints: list(card['supportedInterfaces']).map((one) => ({
      url: text(one['url']),
      transport: text(one['protocolBinding']),
    })),
  };
}
