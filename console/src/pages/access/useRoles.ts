import { useQuery } from '@tanstack/react-query';
import { listPermissions, listRoles, listTokens, type Permission } from '../../api/access';
import type { Page } from '../../api/types';

/** A role with its holders and its permissions. */
export interface Role {
  name: string;
  users: string[];
  tokens: string[];
  permissions: Permission[];
}

/** Reads all pages of a list of users, roles or permissions. */
export async function listAll<T>(
  load: (query: { pageNo: number; pageSize: number; search: 'blur' }) => Promise<Page<T>>,
): Promise<T[]> {
  const all: T[] = [];
  for (let pageNo = 1; ; pageNo++) {
    const page = await load({ pageNo, pageSize: 500, search: 'blur' });
    all.push(...page.pageItems);
    if (pageNo >= page.pagesAvailable) return all;
  }
}

export async function readRoles(): Promise<Role[]> {
  const [bindings, permissions, tokens] = await Promise.all([
    listAll((query) => listRoles({ ...query, role: '', username: '' })),
    listAll((query) => listPermissions({ ...query, role: '' })),
    listTokens(),
  ]);
  const roles = new Map<string, Role>();
  const named = (name: string) => {
    const role = roles.get(name) ?? { name, users: [], tokens: [], permissions: [] };
    roles.set(name, role);
    return role;
  };
  for (const { role, username } of bindings) named(role).users.push(username);
  for (const one of permissions) named(one.role).permissions.push(one);
  for (const one of tokens) one.roles.forEach((role) => named(role).tokens.push(one.name));
  return [...roles.values()].sort((a, b) => a.name.localeCompare(b.name));
}

export const useRoles = () => useQuery({ queryKey: ['access', 'all-roles'], queryFn: readRoles });
