import { useSyncExternalStore } from 'react';
import type { ConfigFields, ConfigKey } from '../api/types';
import { isSecret } from './secrets';

/** Typed changes of a configuration that are not published yet. */
export interface Draft {
  /** The fields that were changed; the others follow the server. */
  edits: Partial<ConfigFields>;
  /** The version that the editing began with; its md5 is empty if there was none. */
  base: ConfigFields & { md5: string };
  /** Names of a new configuration. Its format follows the data ID until the user chooses a format. */
  names?: { dataId: string; groupName: string; hasFormat?: boolean };
}

/** With `request`, the draft is of what that request proposes for the configuration. */
export type DraftKey = ConfigKey & { request?: number | undefined };

const STORED = 'pharos.drafts';
const STORED_TEXTS = 'pharos.texts';

function load<T>(name: string): Record<string, T> {
  try {
    return JSON.parse(sessionStorage.getItem(name) ?? '{}') as Record<string, T>;
  } catch {
    return {};
  }
}

/** Drafts belong to the tab, and outlive its pages, reloads and logins. */
let drafts = load<Draft>(STORED);
let texts = load<string>(STORED_TEXTS);
const listeners = new Set<() => void>();

const idOf = ({ namespaceId, groupName, dataId, request }: DraftKey) =>
  JSON.stringify([namespaceId, groupName, dataId, ...(request === undefined ? [] : [request])]);

function store(name: string, value: object): void {
  try {
    sessionStorage.removeItem(name);
    sessionStorage.setItem(name, JSON.stringify(value));
  } catch {
    // Too large, or forbidden: the question before the page is left still protects it.
  }
  listeners.forEach((listener) => listener());
}

function replace(next: Record<string, Draft>): void {
  drafts = next;
  // Browsers write their session storage to disk.
  const harmless = Object.entries(next).filter(([id, { names }]) => {
    const [, groupName = '', dataId = ''] = JSON.parse(id) as string[];
    return !isSecret(names ?? { groupName, dataId });
  });
  store(STORED, Object.fromEntries(harmless));
}

function replaceTexts(next: Record<string, string>): void {
  texts = next;
  store(STORED_TEXTS, next);
}

/** Keeps a draft; undefined discards it. */
export function setDraft(key: DraftKey, draft: Draft | undefined): void {
  const others = Object.entries(drafts).filter(([id]) => id !== idOf(key));
  replace(Object.fromEntries(draft ? [...others, [idOf(key), draft]] : others));
}

export function discardDrafts(): void {
  replace({});
  replaceTexts({});
}

export const draftOf = (key: DraftKey): Draft | undefined => drafts[idOf(key)];

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useDraft = (key: DraftKey): Draft | undefined => useSyncExternalStore(subscribe, () => draftOf(key));

/** Returns the configurations that have a draft; a new one has no data id. */
export function useDraftKeys(): DraftKey[] {
  const ids = useSyncExternalStore(subscribe, () => `[${Object.keys(drafts).join()}]`);
  return (JSON.parse(ids) as [string, string, string, number?][]).map(([namespaceId, groupName, dataId, request]) => ({
    namespaceId,
    groupName,
    dataId,
    request,
  }));
}

/** A note or comment that is not sent yet. Like a draft, it outlives pages, reloads and logins. */
export function useTypedText(name: string): [string, (text: string) => void] {
  const set = (text: string) => {
    const entries = Object.entries({ ...texts, [name]: text });
    replaceTexts(Object.fromEntries(entries.filter(([, one]) => one !== '')));
  };
  return [useSyncExternalStore(subscribe, () => texts[name] ?? ''), set];
}

addEventListener('beforeunload', (event) => {
  if (Object.keys(drafts).length > 0) event.preventDefault();
});
