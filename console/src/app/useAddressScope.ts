import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import { useLocation, useNavigate } from 'react-router';
import type { Rights } from '../api/access';
import { listNamespaces } from '../api/cluster';
import { listProtections } from '../api/review';
import type { Namespace } from '../api/types';
import { plain } from '../components/text';
import { fromNacos } from './nacosBookmarks';
import { keep, read } from './preferences';
import { mayReadIn } from './rights';
import type { Scope } from './session';

/** Returns the name of a namespace, and its id where that is another word. */
export function labelOf(namespaces: Namespace[], id: string): string {
  const name = namespaces.find((one) => one.namespace === id)?.namespaceShowName ?? id;
  return plain(name === id ? id : `${name} (${id})`);
}

/** Returns the same list in another namespace; the page of one thing leads to its list. */
function inNamespace(pathname: string, search: string, namespaceId: string): string {
  const list = pathname.replace(/\/(edit|detail)$/, '');
  const parameters = new URLSearchParams(list === pathname ? search : '');
  parameters.delete('pageNo');
  parameters.set('namespaceId', namespaceId);
  return `${list}?${parameters.toString()}`;
}

/**
 * Returns the namespace that the address names, which is the only place that has it. An address
 * without one gets that of the page before, or else the last one used in this browser.
 */
export function useAddressScope(rights: Rights): Scope | undefined {
  const { pathname, search } = useLocation();
  const navigate = useNavigate();
  const listed = useQuery({ queryKey: ['configs', 'namespaces'], queryFn: listNamespaces });
  // Pages wait for the protections, so that they offer no write that would be refused.
  const { data: protections, isFetched: knowsProtections } = useQuery({
    queryKey: ['requests', 'protections'],
    queryFn: listProtections,
  });
  const namespaces = useMemo(
    () =>
      (listed.data ?? [])
        .map((one) => ({ ...one, namespace: one.namespace || 'public' }))
        .filter((one) => mayReadIn(rights, one.namespace)),
    [listed.data, rights],
  );

  const bookmark = fromNacos(pathname, search);
  const named = new URLSearchParams(search).get('namespaceId')?.replace(/^$/, 'public');
  const [before, setBefore] = useState<string>();
  if (named !== undefined && named !== before) setBefore(named);
  const usual = namespaces.find((one) => one.namespace === read('namespace')) ?? namespaces[0];
  const namespaceId = named ?? before ?? (listed.isPending ? undefined : (usual?.namespace ?? 'public'));

  useEffect(() => {
    if (bookmark !== undefined) {
      void navigate(bookmark, { replace: true });
    } else if (named !== undefined) {
      keep('namespace', named);
    } else if (namespaceId !== undefined) {
      const parameters = new URLSearchParams(search);
      parameters.set('namespaceId', namespaceId);
      void navigate(`${pathname}?${parameters.toString()}`, { replace: true });
    }
  }, [bookmark, named, namespaceId, pathname, search, navigate]);

  return useMemo(
    () =>
      namespaceId === undefined || bookmark !== undefined || !knowsProtections
        ? undefined
        : {
            namespaceId,
            namespaces,
            protections: protections ?? [],
            choose: (next) => void navigate(inNamespace(pathname, search, next)),
          },
    [namespaceId, bookmark, namespaces, protections, knowsProtections, pathname, search, navigate],
  );
}
