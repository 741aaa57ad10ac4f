import { readConfig, type ImportPolicy } from '../../api/configs';
import type { Edit } from '../../api/review';
import type { ConfigDetail, ConfigKey, ImportAction, ImportPreview } from '../../api/types';
import type { Translate } from '../../i18n';
import { differing, fieldsOf } from './fields';

/** A configuration to clone, and what its target has now. */
export interface Clone {
  source: ConfigDetail;
  target: ConfigKey;
  there: ConfigDetail | null;
}

const TYPING_MILLIS = 250;

const keyOf = ({ namespaceId, groupName, dataId }: ConfigKey) => ({ namespaceId, groupName, dataId });

/** Reads both sides. A source that has been deleted meanwhile is left out. */
export async function readClones(sources: ConfigKey[], targets: ConfigKey[], signal: AbortSignal): Promise<Clone[]> {
  // Waits a moment, because the next keystroke changes the targets again.
  await new Promise((resolve) => setTimeout(resolve, TYPING_MILLIS));
  signal.throwIfAborted();
  const read = (keys: ConfigKey[]) => Promise.all(keys.map((key) => readConfig(keyOf(key))));
  const [found, existing] = await Promise.all([read(sources), read(targets)]);
  return targets.flatMap((target, i) => {
    const source = found[i];
    return source ? [{ source, target: keyOf(target), there: existing[i] ?? null }] : [];
  });
}

/** Returns what cloning would do, in the form of an import's preview. */
export function previewOf(clones: Clone[], policy: ImportPolicy): ImportPreview {
  const stop = policy === 'ABORT' ? clones.findIndex((one) => one.there) : -1;
  const actionOf = ({ source, there }: Clone, index: number): ImportAction => {
    if (stop >= 0 && index >= stop) return index === stop ? 'stop' : 'unreached';
    if (!there) return 'create';
    if (policy === 'SKIP') return 'skip';
    const isEqual = Object.keys(differing(fieldsOf(there), fieldsOf(source))).length === 0;
    return isEqual ? 'unchanged' : 'overwrite';
  };
  const counts = { create: 0, overwrite: 0, unchanged: 0, skip: 0, stop: 0, unreached: 0, refuse: 0 };
  const items = clones.map((one, index) => ({ ...one.target, action: actionOf(one, index) }));
  for (const { action } of items) counts[action]++;
  return { counts, items };
}

/** Returns the edits of a change request that clones the configurations. */
export function editsOf(clones: Clone[], policy: ImportPolicy, t: Translate): Edit[] {
  const name = clones.find((one) => one.there)?.target.dataId;
  if (name !== undefined && policy === 'ABORT') {
    throw new Error(t('{name} exists there already. Choose to keep or replace those that exist.', { name }));
  }
  const written = clones.filter((one) => !one.there || policy !== 'SKIP');
  if (written.length === 0) throw new Error(t('All of them exist there already.'));
  return written.map(({ source, target: { groupName, dataId }, there }) => ({
    groupName,
    dataId,
    baseMd5: there?.md5 ?? '',
    // The server can copy only a configuration with the same name.
    ...(source.groupName === groupName && source.dataId === dataId
      ? { from: source.namespaceId || 'public' }
      : { ...fieldsOf(source), encryptedDataKey: source.encryptedDataKey ?? '' }),
  }));
}
