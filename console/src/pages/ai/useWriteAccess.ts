import type { Kind } from '../../api/ai';
import type { AssetKind } from '../../api/assets';
import { allAiOf, resourceOf } from '../../app/rights';
import { needsApproval, useScope, useSession } from '../../app/session';

const GROUPS: Record<Kind | AssetKind, string[]> = {
  mcp: ['mcp-server-versions', 'mcp-server', 'mcp-tools'],
  agents: ['agent', 'agent-version'],
  // A permission may cover a single skill or prompt, so the server decides.
  skills: [],
  prompts: [],
};

/** Returns whether the user may change the entries of one kind in the namespace. */
export function useWriteAccess(kind: Kind | AssetKind): 'allowed' | 'protected' | 'denied' {
  const scope = useScope();
  const { namespaceId } = scope;
  const { canWrite, mayWrite } = useSession();
  const hasPermission = GROUPS[kind].every((groupName) =>
    mayWrite(resourceOf('config', { namespaceId, groupName, name: '*' })),
  );
  if (!canWrite || !(hasPermission || mayWrite(allAiOf(namespaceId)))) return 'denied';
  return needsApproval(scope, namespaceId) ? 'protected' : 'allowed';
}
