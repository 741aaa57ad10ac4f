import { useState } from 'react';
import { ApiError } from '../../api/http';
import { useShowChange } from '../../components/changes/useShowChange';

export type Attempt = ReturnType<typeof useAttempt>;

export const isUnparsed = (error: unknown): error is ApiError =>
  error instanceof ApiError && error.coded?.values['topic'] === 'syntax';

/** Runs a change that the server refuses if a content does not parse, unless it is forced. */
export function useAttempt() {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<unknown>(null);
  const [force, setForce] = useState(false);

  const showChange = useShowChange();

  const run = async (change: () => Promise<void>): Promise<boolean> => {
    setBusy(true);
    try {
      await change();
      setError(null);
      return true;
    } catch (failure) {
      setError(showChange(failure) ? null : failure);
      return false;
    } finally {
      setBusy(false);
    }
  };
  return { isBusy, error, mayForce: force || isUnparsed(error), force, setForce, run };
}
