import { useSyncExternalStore } from 'react';

const INTERVAL_MILLIS = 20_000;

const listeners = new Set<() => void>();
let now = Date.now();
let timer: ReturnType<typeof setInterval> | undefined;

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  timer ??= setInterval(() => {
    now = Date.now();
    listeners.forEach((one) => one());
  }, INTERVAL_MILLIS);
  return () => {
    listeners.delete(listener);
  };
}

/** Returns the time in milliseconds, and a new one a few times a minute. */
export const useNow = (): number => useSyncExternalStore(subscribe, () => now);
