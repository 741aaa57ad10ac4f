import { useSyncExternalStore } from 'react';
import type { ConfigFields, ConfigKey } from '../api/types';

/** Typed changes of a configuration that are not published yet. */
export interface Draft {
  /** The fields that were changed; the others follow the server. */
  edits: Partial<ConfigFields>;
  /** The version that the editing began with; its md5 is empty if there was none. */
  base: ConfigFields & { md5: string };
  /** Names of a new configuration. */
  names?: { dataId: string; groupName: string };
}

const STORED = 'pharos.drafts';

function load(): Record<string, Draft> {
  try {
    return JSON.parse(sessionStorage.getItem(STORED) ?? '{}') as Record<string, Draft>;
  } catch {
    return {};
  }
}

/** Drafts belong to the tab, and outlive its pages, reloads and logins. */
let drafts = load();
const listeners = new Set<() => void>();

const idOf = ({ namespaceId, groupName, dataId }: ConfigKey) =>
  JSON.stringify([namespaceId, groupName, dataId]);

function replace(next: Record<string, Draft>): void {
  drafts = next;
  try {
    sessionStorage.removeItem(STORED);
    sessionStorage.setItem(STORED, JSON.stringify(next));
  } catch {
    // Too large, or forbidden: the question before the page is left still protects it.
  }
  listeners.forEach((listener) => listener());
}

/** Keeps a draft; undefined discards it. */
export function setDraft(key: ConfigKey, draft: Draft | undefined): void {
  const others = Object.entries(drafts).filter(([id]) => id !== idOf(key));
  replace(Object.fromEntries(draft ? [...others, [idOf(key), draft]] : others));
}

export const discardDrafts = (): void => replace({});

export const draftOf = (key: ConfigKey): Draft | undefined => drafts[idOf(key)];

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useDraft = (key: ConfigKey): Draft | undefined =>
  useSyncExternalStore(subscribe, () => draftOf(key));

/** Returns the configurations that have a draft; a new one has no data id. */
export function useDraftKeys(): ConfigKey[] {
  const ids = useSyncExternalStore(subscribe, () => `[${Object.keys(drafts).join()}]`);
  return (JSON.parse(ids) as [string, string, string][]).map(
    ([namespaceId, groupName, dataId]) => ({
      namespaceId,
      groupName,
      dataId,
    }),
  );
}

addEventListener('beforeunload', (event) => {
  if (Object.keys(drafts).length > 0) event.preventDefault();
});
