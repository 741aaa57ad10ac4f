import { list, text, type Members } from '../../api/ai';
import type { AgentForm } from '../../api/aiEditing';
import { parseList, parseObject, storedFields, toJson, without } from './documents';

const SUPPORTED = 'supportedInterfaces';
const ADDITIONAL = 'additionalInterfaces';
const HANDLED = ['name', 'version', 'description', 'registrationType', 'skills', SUPPORTED];

/** The server copies these fields from the first interface. */
const COPIED = ['url', 'preferredTransport', 'protocolVersion'];

export type AgentValues = ReturnType<typeof agentValues>;

/** Compares two lists of interfaces. An older card omits the fields that the server fills in. */
const isCopyOf = (older: Members[], complete: Members[]) =>
  older.length === complete.length &&
  older.every((one, index) => toJson({ ...complete[index], ...one }) === toJson(complete[index]));

/** Returns the values of the form for a card. `card` is empty for a new agent. */
export function agentValues(card: Members) {
  const [first = {}, ...more] = list(card[SUPPORTED]);
  // If the list for older clients is only a copy, the server builds it again after the edit.
  const rebuilt = isCopyOf(list(card[ADDITIONAL]), more) ? [ADDITIONAL] : [];
  return {
    name: text(card['name']),
    version: text(card['version']),
    description: text(card['description']),
    registrationType: text(card['registrationType'] ?? 'URL'),
    url: text(first['url']),
    transport: text(first['protocolBinding'] ?? 'JSONRPC'),
    protocolVersion: text(first['protocolVersion'] ?? '0.3.0'),
    interfaces: toJson(more),
    skills: toJson(card['skills'] ?? []),
    other: toJson(without(storedFields(card), [...HANDLED, ...COPIED, ...rebuilt])),
  };
}

/** Applies the values of the form to a card, and keeps the fields that the form lacks. */
export function agentForm(card: Members, values: AgentValues): AgentForm {
  const { name, version, description, url } = values;
  const transport = values.transport.trim();
  const protocolVersion = values.protocolVersion.trim();
  const [stored = {}] = list(card[SUPPORTED]);
  const first = {
    ...stored,
    ...(transport !== stored['protocolBinding'] && { transport, protocolBinding: transport }),
    url: url.trim(),
    protocolVersion,
  };
  return {
    registrationType: values.registrationType,
    agentCard: JSON.stringify({
      ...parseObject(values.other),
      name,
      version,
      description,
      protocolVersion,
      preferredTransport: transport,
      skills: parseList(values.skills),
      [SUPPORTED]: [first, ...parseList(values.interfaces)],
    }),
  };
}
