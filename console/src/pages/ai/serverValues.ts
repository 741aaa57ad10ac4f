import { list, members, text, type Members } from '../../api/ai';
import type { ServerForm } from '../../api/aiEditing';
import { edited, parseList, parseObject, storedFields, toJson, without } from './documents';

const OWN_GROUP = 'mcp-endpoints';
const REMOTE = 'remoteServerConfig';
const HANDLED = ['id', 'namespaceId', 'name', 'version', 'description', 'protocol', 'toolSpec'];

export type ServerValues = ReturnType<typeof serverValues>;

export const isRemote = (protocol: string) => !['', 'stdio'].includes(protocol.toLowerCase());

const serviceOf = (server: Members) => members(members(server[REMOTE])['serviceRef']);

/** Returns whether the endpoints are in a service that is deleted together with this version. */
export const ownsService = (server: Members) =>
  serviceOf(server)['groupName'] === OWN_GROUP &&
  serviceOf(server)['serviceName'] === `${text(server['name'])}::${text(server['version'])}`;

/** A new version must not share a service that would be deleted with the old version. */
export const canKeepEndpoints = (server: Members, isCopy: boolean) =>
  isRemote(text(server['protocol'])) && !(isCopy && ownsService(server));

/** Returns the values of the form for a version. `server` is empty for a new MCP server. */
export function serverValues(server: Members, isCopy: boolean) {
  const service = serviceOf(server);
  const referred = ownsService(server) ? {} : service;
  const first = members(list(server['backendEndpoints'])[0]);
  const remote = without(members(server[REMOTE]), ['serviceRef', 'exportPath']);
  const newSource = ownsService(server) ? undefined : 'address';
  return {
    name: text(server['name']),
    version: text(server['version']),
    description: text(server['description']),
    protocol: text(server['protocol'] ?? ('id' in server ? 'stdio' : 'mcp-streamable')),
    source: canKeepEndpoints(server, isCopy) ? 'keep' : newSource,
    scheme: text(service['transportProtocol']) || 'http',
    address: text(first['address']),
    port: first['port'],
    groupName: text(referred['groupName'] ?? 'DEFAULT_GROUP'),
    serviceName: text(referred['serviceName']),
    path: text(members(server[REMOTE])['exportPath']),
    tools: toJson(members(server['toolSpec'])['tools'] ?? []),
    other: toJson({
      ...without(storedFields(server), [...HANDLED, 'resourceSpec']),
      [REMOTE]: Object.keys(remote).length > 0 ? remote : undefined,
    }),
  };
}

function endpointOf(values: ServerValues) {
  const { source, address, port, groupName, serviceName, scheme: transportProtocol } = values;
  if (source === 'address') {
    const data = { address: address.trim(), port: text(port).trim(), transportProtocol };
    return { type: 'DIRECT', data };
  }
  const own = { groupName: OWN_GROUP, serviceName: `${values.name}::${values.version}` };
  const service = source === 'service' ? { groupName: groupName.trim(), serviceName: serviceName.trim() } : own;
  return { type: 'REF', data: { ...service, transportProtocol } };
}

/** Applies the values of the form to a version, and keeps the fields that the form lacks. */
export function serverForm(server: Members, values: ServerValues): ServerForm {
  const { name, version, protocol } = values;
  const other = parseObject(values.other);
  const { serviceRef, exportPath } = members(server[REMOTE]);
  const path = isRemote(protocol) ? edited(exportPath, values.path) : exportPath;
  const remote = { ...members(other[REMOTE]), serviceRef, exportPath: path };
  const tools = parseList(values.tools);
  // Gateways read frontProtocol. It follows the protocol unless the two were different.
  const follows = other['frontProtocol'] === server['protocol'];
  return {
    serverSpecification: JSON.stringify({
      ...other,
      ...(follows && { frontProtocol: protocol }),
      name,
      protocol,
      description: edited(server['description'], values.description),
      versionDetail: { version },
      ...(Boolean(isRemote(protocol) || server[REMOTE]) && { [REMOTE]: remote }),
    }),
    toolSpecification:
      server['toolSpec'] || tools.length > 0 ? JSON.stringify({ ...members(server['toolSpec']), tools }) : undefined,
    resourceSpecification: JSON.stringify(server['resourceSpec']),
    endpointSpecification:
      isRemote(protocol) && values.source !== 'keep' ? JSON.stringify(endpointOf(values)) : undefined,
  };
}
