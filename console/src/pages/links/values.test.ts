import { expect, test } from 'vitest';
import type { LinkOptions } from '../../api/links';
import { needsPassword, requestOf, valuesOf } from './values';

const old: LinkOptions = {
  ...valuesOf(null),
  name: 'old',
  digest: '',
  to: ['http://a.test:8848/nacos', 'http://b.test:8848/nacos'],
  user: 'nacos',
  hasTrust: true,
  grpcOffset: 1000,
  graceSeconds: 60,
  services: ['orders*', 'pay*'],
};

test('a change sends only the edited options', () => {
  expect(requestOf(old, valuesOf(old))).toEqual({ name: 'old' });
  expect(requestOf(old, { configurations: 'to', services: '', removesTrust: true })).toEqual({
    name: 'old',
    configurations: 'TO',
    services: '',
    trust: '',
  });
});

test('a link without a user gets no password', () => {
  expect(requestOf(old, { user: ' ', linkPassword: 'typed' })).toEqual({ name: 'old', user: '' });
});

test('only a new address or a new user needs the password again', () => {
  expect(needsPassword(old, 'http://b.test:8848/nacos', 'nacos')).toBe(false);
  expect(needsPassword(old, 'http://b.test:8848/nacos, c.test', 'nacos')).toBe(true);
  expect(needsPassword(old, 'http://b.test:8848/nacos', 'other')).toBe(true);
  expect(needsPassword(old, 'c.test', '')).toBe(false);
  expect(needsPassword(null, 'c.test', 'nacos')).toBe(true);
});
