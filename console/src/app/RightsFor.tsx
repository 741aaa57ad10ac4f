import { useMemo, type ReactNode } from 'react';
import { SessionContext, useSession } from './session';

interface Props {
  /** The resource that the page is about. */
  resource: string;
  children: ReactNode;
}

/** Limits the session to what the user may do with one resource. */
export function RightsFor({ resource, children }: Props) {
  const session = useSession();
  const limited = useMemo(() => ({ ...session, canWrite: session.mayWrite(resource) }), [session, resource]);
  return <SessionContext value={limited}>{children}</SessionContext>;
}
