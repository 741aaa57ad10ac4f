// A write carries the digest of the version that its author saw. The server refuses it if the object has changed.
import type { Names } from '../app/secrets';
import { ApiError } from './http';

/** The digest of an object that does not exist. */
export const NO_DIGEST = 'none';

/** Something that a dialog writes. */
export interface Subject<T> {
  /** Returns the current version, or null if the object was deleted. */
  read: () => Promise<T | null>;
  /** Returns the values that a person compares. */
  describe: (version: T) => unknown;
  /** The configuration whose content must stay hidden if it is a secret. */
  names?: Names;
}

/** Adapts a subject to a dialog that also creates objects. A new object has the version null. */
export const orNew = <T>(subject: Subject<T>): Subject<T | null> => ({
  ...subject,
  describe: (version) => version && subject.describe(version),
});

/** A write that was refused, with what its author saw and what the server has now. */
export class ChangedError extends Error {
  constructor(
    readonly seen: unknown,
    readonly now: unknown,
    readonly names?: Names,
  ) {
    super('');
    this.name = 'ChangedError';
  }
}

export const isConflict = (error: unknown): boolean =>
  error instanceof ChangedError ||
  (error instanceof ApiError && (error.coded?.code === 'changed' || error.coded?.code === 'conflict'));

/**
 * Runs a write that is based on the version `seen`. Throws a `ChangedError` if the object has changed.
 *
 * @param onChange gets the current version, on which the next attempt can be based
 */
export async function unlessChanged<T, R>(
  { read, describe, names }: Subject<T>,
  seen: T,
  write: (seen: T) => Promise<R>,
  onChange?: (now: T) => void,
): Promise<R> {
  try {
    return await write(seen);
  } catch (error) {
    if (!isConflict(error)) throw error;
    const now = await read().catch(() => Promise.reject(error as Error));
    if (now !== null) onChange?.(now);
    throw new ChangedError(describe(seen), now === null ? null : describe(now), names);
  }
}
