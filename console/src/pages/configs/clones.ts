import { previewClone, readStored, type Cloning, type ImportPolicy } from '../../api/configs';
import type { Edit } from '../../api/review';
import type { ConfigDetail, ConfigKey, StoredConfig } from '../../api/types';
import type { Translate } from '../../i18n';
import { placeOf } from '../requests/places';
import { fieldsOf } from './fields';

/** A configuration to clone, and what its target has now. */
export interface Clone {
  source: ConfigDetail;
  sourceDigest: string;
  target: ConfigKey;
  there: StoredConfig;
}

const TYPING_MILLIS = 250;

/** Returns the server's preview, and both sides of each clone. A source that was deleted meanwhile is left out. */
export async function readClones(cloning: Cloning, sources: ConfigKey[], targets: ConfigKey[], signal: AbortSignal) {
  // Waits a moment, because the next keystroke changes the targets again.
  await new Promise((resolve) => setTimeout(resolve, TYPING_MILLIS));
  signal.throwIfAborted();
  // The preview comes first, so that its digest is never newer than the contents that the user sees.
  const preview = await previewClone(cloning, signal);
  const read = (keys: ConfigKey[]) => Promise.all(keys.map(readStored));
  // The server adds the other files of a skill or an MCP server. They keep their names.
  const added = preview.items.filter((one) => !targets.some((target) => placeOf(target) === placeOf(one)));
  const addedIn = (namespaceId = '') => added.map(({ groupName, dataId }) => ({ namespaceId, groupName, dataId }));
  const allTargets = [...targets, ...addedIn(cloning.namespaceId)];
  const [found, existing] = await Promise.all([
    read([...sources, ...addedIn(sources[0]?.namespaceId)]),
    read(allTargets),
  ]);
  const clones = allTargets.flatMap((target, i): Clone[] => {
    const [from, there] = [found[i], existing[i]];
    return from?.current && there ? [{ source: from.current, sourceDigest: from.digest, target, there }] : [];
  });
  return { ...preview, clones };
}

/** Returns the edits of a change request that clones the configurations. */
export function editsOf(clones: Clone[], policy: ImportPolicy, t: Translate): Edit[] {
  const written = clones.filter((one) => !one.there.current || policy !== 'SKIP');
  if (written.length === 0) throw new Error(t('All of them exist there already.'));
  return written.map(({ source, sourceDigest, target: { groupName, dataId }, there }) => ({
    groupName,
    dataId,
    baseDigest: there.digest,
    // The server can copy only a configuration with the same name.
    ...(source.groupName === groupName && source.dataId === dataId
      ? { from: source.namespaceId || 'public', fromDigest: sourceDigest }
      : { ...fieldsOf(source), encryptedDataKey: source.encryptedDataKey }),
  }));
}
