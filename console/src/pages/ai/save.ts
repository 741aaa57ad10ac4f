import { text, type Kind } from '../../api/ai';
import { createEntry, listVersions, putVersion, readVersion, type Key, type Stored } from '../../api/aiEditing';
import type { Translate } from '../../i18n';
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
export async function save({ kind, namespaceId, base }: Target, typed: Values, t: Translate) {
  const name = base ? typed.name : typed.name.trim();
  // An edit must keep the exact version, or it would add another version.
  const version = base && !base.isCopy ? typed.version : typed.version.trim();
  const values = { ...typed, name, version };
  const toForm = kind === 'mcp' ? serverForm : agentForm;
  const form = { ...toForm(base?.document ?? {}, values), namespaceId };
  if (!base) return createEntry(form);
  await refuseOverwrite(base, values.version, t);
  return putVersion(base.key, form, values.makeLatest ?? false, base.isCopy ? 'none' : base.digest);
}

/**
 * Checks for a conflict just before the write, because a node of 0.5.0 ignores the digest. The rule
 * of the form is not enough, because it accepts the version if its lookup fails.
 */
async function refuseOverwrite({ key, document, isCopy }: Base, version: string, t: Translate) {
  if (isCopy) {
    if (!(await listVersions(key)).includes(version)) return;
    throw new Error(t('This version already exists. Enter another version.'));
  }
  const current = await readVersion(key, text(document['version']));
  if (toJson(storedFields(current.document)) === toJson(storedFields(document))) return;
  throw new Error(t('Somebody else has changed this version. Copy your edits, and open the dialog again.'));
}
