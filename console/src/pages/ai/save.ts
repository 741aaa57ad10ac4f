import { text, type Kind } from '../../api/ai';
import { createEntry, putVersion, readVersion, type Key, type Stored } from '../../api/aiEditing';
import { NO_DIGEST, type Subject } from '../../api/versions';
import { agentForm, type AgentValues } from './agentValues';
import { storedFields, toJson } from './documents';
import { serverForm, type ServerValues } from './serverValues';

/** The version from which an edit starts, as it was when the dialog opened. */
export interface Base extends Stored {
  key: Key;
  /** Whether the edit is saved as a new version. */
  isCopy: boolean;
}

export type Values = ServerValues & AgentValues & { makeLatest?: boolean };

interface Target {
  kind: Kind;
  namespaceId: string;
  base: Base | undefined;
}

/** Saves the form. Creates the MCP server or agent if there is no base. */
export function save({ kind, namespaceId, base }: Target, typed: Values) {
  const name = base ? typed.name : typed.name.trim();
  // An edit must keep the exact version, or it would add another version.
  const version = base && !base.isCopy ? typed.version : typed.version.trim();
  const values = { ...typed, name, version };
  const toForm = kind === 'mcp' ? serverForm : agentForm;
  const form = { ...toForm(base?.document ?? {}, values), namespaceId };
  if (!base) return createEntry(form);
  return putVersion(base.key, form, values.makeLatest ?? false, base.isCopy ? NO_DIGEST : base.digest);
}

export const versionSubject = (base: Base): Subject<Base> => ({
  read: async () => ({ ...base, ...(await readVersion(base.key, text(base.document['version']))) }),
  describe: ({ document }) => JSON.parse(toJson(storedFields(document))) as unknown,
});
