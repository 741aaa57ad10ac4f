import { call, callBare } from './http';
import type { Form, Query, Schema, With } from './requests';
import type { Page } from './types';

const BASE = '/v3/auth';

export interface Login {
  accessToken: string;
  tokenTtl: number;
  globalAdmin: boolean;
  username: string;
}

export const logIn = (username: string, password: string): Promise<Login> =>
  callBare('POST', `${BASE}/user/login`, { form: { username, password } });

/** Ends the token of this login on all nodes. */
export const logOut = (): Promise<unknown> => call('POST', `${BASE}/user/logout`);

/** Returns whether an account logs in with single sign-on. */
export const isOfProvider = (username: string): boolean => username.startsWith('OIDC_');

/** Returns whether an account has no password in Pharos: LDAP, single sign-on or an API token. */
export const isExternal = (username: string): boolean => /^(LDAP_|OIDC_|token:)/.test(username);

export const changeOwnPassword = (oldPassword: string, newPassword: string): Promise<string> =>
  call('PUT', '/v1/auth/password', { form: { oldPassword, newPassword } });

export const createAdmin = (password: string): Promise<{ username: string; password: string }> =>
  call('POST', `${BASE}/user/admin`, { form: { password } });

export type Rights = Schema<'Rights'>;

export type Permission = Form<'POST', '/v3/auth/permission'>;

export type RoleBinding = Form<'POST', '/v3/auth/role'>;

export const readRights = (): Promise<Rights> => call('GET', '/v3/console/ops/rights');

export type AuditEntry = Schema<'AuditEntry'>;

export type AuditFilter = With<Query<'GET', '/v3/console/ops/audit'>, 'pageNo' | 'pageSize'>;

export const listAudit = (filter: AuditFilter): Promise<Schema<'AuditPage'>> =>
  call('GET', '/v3/console/ops/audit', { query: filter });

/** Has every right, and cannot be given away. */
export const ADMIN_ROLE = 'ROLE_ADMIN';

export const listUsers = (query: Query<'GET', '/v3/auth/user/list'>): Promise<Page<{ username: string }>> =>
  call('GET', `${BASE}/user/list`, { query });

export const createUser = (username: string, password: string): Promise<string> =>
  call('POST', `${BASE}/user`, { form: { username, password } });

export const changePassword = (username: string, newPassword: string): Promise<string> =>
  call('PUT', `${BASE}/user`, { form: { username, newPassword } });

export const removeUser = (username: string): Promise<string> =>
  call('DELETE', `${BASE}/user`, { query: { username } });

export const listRoles = (query: Query<'GET', '/v3/auth/role/list'>): Promise<Page<RoleBinding>> =>
  call('GET', `${BASE}/role/list`, { query });

export const addRole = ({ role, username }: RoleBinding): Promise<string> =>
  call('POST', `${BASE}/role`, { form: { role, username } });

export const removeRole = ({ role, username }: RoleBinding): Promise<string> =>
  call('DELETE', `${BASE}/role`, { query: { role, username } });

export const listPermissions = (query: Query<'GET', '/v3/auth/permission/list'>): Promise<Page<Permission>> =>
  call('GET', `${BASE}/permission/list`, { query });

export const addPermission = (permission: Permission): Promise<string> =>
  call('POST', `${BASE}/permission`, { form: permission });

export const removePermission = (permission: Permission): Promise<string> =>
  call('DELETE', `${BASE}/permission`, { query: permission });

/** A time of 0 means never. */
export interface ApiToken {
  name: string;
  roles: string[];
  createdBy: string;
  expiresAt: number;
  expired: boolean;
  lastUsedAt: number;
  lastUsedFrom: string;
}

export interface NewToken {
  name: string;
  secret: string;
  rolesWithoutPermissions: string[];
}

export type TokenValues = Form<'POST', '/v3/auth/token'>;

export const listTokens = (): Promise<ApiToken[]> => call('GET', `${BASE}/token`);

export const createToken = (form: TokenValues): Promise<NewToken> => call('POST', `${BASE}/token`, { form });

export const revokeToken = (name: string): Promise<boolean> => call('DELETE', `${BASE}/token`, { query: { name } });

export type MissingRight = Schema<'MissingRight'>;

export type ReportingNode = Schema<'ReportingNode'>;

export type LoginReport = Schema<'LoginReport'>;

const LOGIN_REPORT = '/v3/console/ops/login-report';

export const readLoginReport = (): Promise<LoginReport> => call('GET', LOGIN_REPORT);

export const clearLoginReport = (): Promise<LoginReport> => call('DELETE', LOGIN_REPORT);
