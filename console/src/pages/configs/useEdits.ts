import { useEffect } from 'react';
import type { ConfigDetail, ConfigFields, ConfigKey } from '../../api/types';
import { draftOf, setDraft, useDraft, type Draft } from '../../app/drafts';
import { formatOf } from '../../editor/names';
import { differing, fieldsOf } from './fields';

const NO_NAMES: NonNullable<Draft['names']> = { dataId: '', groupName: 'DEFAULT_GROUP' };

/**
 * Returns a configuration as the server has it, with what was typed over it.
 *
 * @param place has no data id for a new configuration
 */
export function useEdits(place: ConfigKey, current: ConfigDetail | null) {
  const draft = useDraft(place);
  const empty = {
    content: '',
    type: formatOf(place.dataId),
    desc: '',
    appName: '',
    configTags: '',
  };
  const stored: Draft['base'] = current
    ? { ...fieldsOf(current), md5: current.md5 }
    : { ...(draft?.base ?? empty), md5: '' };
  const edits = differing(stored, draft?.edits ?? {});
  const isChanged = Object.keys(edits).length > 0 || (draft?.names?.dataId ?? '') !== '';
  // Only an edited field has to be joined with the changes of others. Any other field follows the server.
  const edited = Object.keys(edits) as (keyof ConfigFields)[];
  const base = { ...stored, ...Object.fromEntries(edited.map((field) => [field, draft?.base[field]])) };
  const isDeleted = current === null && isChanged && (draft?.base.md5 ?? '') !== '';
  if (isDeleted) base.md5 = draft?.base.md5 ?? '';

  // Nothing is left of a draft that was undone, or whose publication has arrived after all.
  const isSpent = draft !== undefined && !isChanged && draft.names === undefined;
  useEffect(() => {
    if (isSpent) setDraft(place, undefined);
  }, [isSpent, place]);

  const change = (fields: Partial<ConfigFields>, rest: Partial<Omit<Draft, 'edits'>> = {}) => {
    const before = draftOf(place);
    setDraft(place, {
      ...before,
      base,
      ...rest,
      edits: differing(stored, { ...before?.edits, ...fields }),
    });
  };
  const { content, type, desc, appName, configTags } = { ...stored, ...edits };
  return {
    shown: { content, type, desc, appName, configTags },
    names: draft?.names ?? NO_NAMES,
    edits,
    base,
    stored,
    isChanged,
    /** Whether somebody has changed an edited field, or deleted the configuration, since the editing began. */
    hasConflict: isDeleted || edited.some((field) => base[field] !== stored[field]),
    change,
    discard: () => setDraft(place, undefined),
  };
}
