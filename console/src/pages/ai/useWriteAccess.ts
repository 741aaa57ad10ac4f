import type { Kind } from '../../api/ai';
import { resourceOf } from '../../app/rights';
import { needsApproval, useScope, useSession } from '../../app/session';

const GROUPS: Record<Kind, string[]> = {
  mcp: ['mcp-server-versions', 'mcp-server', 'mcp-tools'],
  agents: ['agent', 'agent-version'],
};

/** Returns whether the user may change the MCP servers or the agents of the namespace. */
export function useWriteAccess(kind: Kind): 'allowed' | 'protected' | 'denied' {
  const scope = useScope();
  const { namespaceId } = scope;
  const { mayWrite } = useSession();
  const hasPermission = GROUPS[kind].every((groupName) =>
    mayWrite(resourceOf('config', { namespaceId, groupName, name: '*' })),
  );
  if (!hasPermission) return 'denied';
  return needsApproval(scope, namespaceId) ? 'protected' : 'allowed';
}
