import { expect, test } from 'vitest';
import type { Version } from '../../api/types';
import { effectsOf } from './effects';

const version = (at: number, more: object) => ({ at, operation: 'UPDATE', ...more }) as Version;
const effect = (at: number, md5: string, receivers: number, grayName = '') => ({
  at,
  md5,
  grayName,
  effect: { receivers, disconnected: 0, missing: 0, departures: [] },
});

test('gives an effect only to its own version', () => {
  const versions = [
    version(9_400, { operation: 'DELETE', md5: 'a' }),
    version(9_300, { md5: 'a' }),
    version(9_200, { md5: 'a', gray: { name: 'beta' } }),
    version(9_100, { md5: 'a' }),
    version(5_000, {}),
    version(1_000, { md5: 'a' }),
  ];
  const found = effectsOf(versions, [
    effect(9_400, '', 1),
    effect(9_200, 'a', 2, 'beta'),
    effect(9_100, 'a', 3),
    effect(5_900, 'secret', 4),
  ]);
  expect(versions.map((one) => found.get(one)?.receivers)).toEqual([1, undefined, 2, 3, 4, undefined]);
});
