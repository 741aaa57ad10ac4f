import { useSyncExternalStore } from 'react';

export interface Names {
  groupName: string;
  dataId: string;
}

/** The groups of the skills and prompts named `cipher-*`, as in the server's `ConfigKey`. */
const SECRET_GROUP = /^(skill_cipher-|(skill_|prompt__)enc\.6369706865722d)/;

export const isSecret = ({ groupName, dataId }: Names): boolean =>
  dataId.startsWith('cipher-') || SECRET_GROUP.test(groupName);

const idOf = ({ groupName, dataId }: Names) => `${groupName}/${dataId}`;

/** Configurations whose contents the user has asked for, until the next page. */
const revealed = new Set<string>();
const listeners = new Set<() => void>();

export function reveal(names: Names): void {
  revealed.add(idOf(names));
  listeners.forEach((listener) => listener());
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) revealed.clear();
  };
}

export const useIsMasked = (names: Names): boolean =>
  useSyncExternalStore(subscribe, () => isSecret(names) && !revealed.has(idOf(names)));
