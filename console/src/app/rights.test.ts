import { expect, test } from 'vitest';
import type { Permission, Rights } from '../api/access';
import { allAiOf, mayWrite, mayWriteIn, resourceOf } from './rights';

const rights = (resource: string, action: Permission['action']): Rights => ({
  username: 'ann',
  isAdmin: false,
  permissions: [{ role: 'r', resource, action }],
});
const orders = resourceOf('config', { namespaceId: 'dev', groupName: 'G', name: 'orders.yaml' });

test('follows the patterns of permissions', () => {
  expect(mayWrite(rights('dev:*:*', 'rw'), orders)).toBe(true);
  expect(mayWrite(rights('dev:G:config/orders*', 'w'), orders)).toBe(true);
  expect(mayWrite(rights('dev:*:*', 'r'), orders)).toBe(false);
  expect(mayWrite(rights('dev:G:naming/*', 'rw'), orders)).toBe(false);
  expect(mayWrite(rights('dev:G:config/ordersXyaml', 'rw'), orders)).toBe(false);
});

test('knows the permissions for the AI registry', () => {
  expect(mayWrite(rights('dev:*:ai/*', 'rw'), allAiOf('dev'))).toBe(true);
  expect(mayWrite(rights(':DEFAULT_GROUP:ai/*', 'rw'), allAiOf(''))).toBe(true);
  expect(mayWrite(rights('dev:DEFAULT_GROUP:*', 'rw'), allAiOf('dev'))).toBe(false);
});

test('tells a group with a colon from another', () => {
  const secret = resourceOf('config', { namespaceId: 'dev', groupName: 'shop:secret', name: 'a:b' });
  expect(mayWrite(rights('dev:shop:*', 'rw'), secret)).toBe(false);
  expect(mayWrite(rights('dev:shop:secret:*', 'rw'), secret)).toBe(true);
  expect(mayWrite(rights('dev:*', 'rw'), secret)).toBe(true);
});

test('knows the public namespace by both its names', () => {
  expect(mayWriteIn(rights(':*:*', 'rw'), '')).toBe(true);
  expect(mayWriteIn(rights('public:*:*', 'rw'), 'public')).toBe(true);
  expect(mayWriteIn(rights('dev:*:*', 'rw'), 'public')).toBe(false);
});
