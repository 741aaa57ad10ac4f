import { useCallback, useMemo } from 'react';
import { useSearchParams } from 'react-router';

type State = Record<string, string | number | boolean>;

function parse(text: string, like: string | number | boolean): string | number | boolean {
  if (typeof like === 'number') return Number(text) || like;
  return typeof like === 'boolean' ? text === 'true' : text;
}

/**
 * State in the address of the page, so that links, reloads and the way back keep it. A change of
 * anything else leads back to the first page of a list.
 */
export function useUrlState<T extends State>(initial: T): [T, (change: Partial<T>) => void] {
  const [parameters, setParameters] = useSearchParams();
  const state = useMemo(() => {
    const entries = Object.entries(initial).map(([name, value]) => {
      const text = parameters.get(name);
      return [name, text === null ? value : parse(text, value)];
    });
    return Object.fromEntries(entries) as T;
    // The initial values are constants of a page.
    // eslint-disable-next-line react-hooks/exhaustive-deps
  }, [parameters]);

  const change = useCallback(
    (changed: Partial<T>) => {
      setParameters(
        () => {
          // The router's parameters lack a change that it has not drawn yet.
          const next = new URLSearchParams(location.hash.split('?')[1]);
          if (!('pageNo' in changed)) next.delete('pageNo');
          for (const [name, value] of Object.entries(changed)) {
            if (value === undefined || value === initial[name]) next.delete(name);
            else next.set(name, String(value));
          }
          return next;
        },
        { replace: true },
      );
    },
    // eslint-disable-next-line react-hooks/exhaustive-deps
    [setParameters],
  );
  return [state, change];
}
