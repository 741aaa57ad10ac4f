import { useState } from 'react';
import { unlessChanged, type Subject } from '../../api/versions';

/**
 * Keeps the version that a dialog shows, so that no live update swaps it between a look and a click.
 * A refused write shows the difference, and moves the dialog to the current version.
 */
export function useSeen<T>(initial: T, subject: Subject<T>) {
  const [seen, setSeen] = useState(initial);
  const save = <R>(write: (seen: T) => Promise<R>) => unlessChanged(subject, seen, write, setSeen);
  return [seen, save] as const;
}
