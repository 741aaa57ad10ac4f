import { useQuery } from '@tanstack/react-query';
import { readState } from '../api/cluster';

/** Returns whether the node serves MCP servers, agents, skills and prompts. `Gate` loads the state. */
export const useAi = (): boolean =>
  useQuery({ queryKey: ['state'], queryFn: readState, enabled: false }).data?.ai_enabled !== 'false';
