import { expect, test } from 'vitest';
import { pairLines } from './lines';
import { findMisplaced, placesOf } from './structure';

test.each([
  ['db:\n  pool: 1\nmq:\n  host: a', 'db:\n  pool: 2', /host/, 'mq › host'],
  ['db:\n  pool: 1\nmq:\n  host: a', 'db:\n  pool: 2', /host|mq/, undefined],
  ['a:\n- x', 'a:\n- x\nb:\n- y', /b:/, 'b › - y'],
  ['[a]\nx=1', '[a]\nx=1\n[b]\ny=2', /\[b/, '[b] › y'],
  ['a=1\nmode=live\nb=1\nc=1', 'a=1\nb=1\nc=1\nmode=dev', /dev/, 'mode'],
  ['a=1\nmode=live\nb=1\nc=1', 'a=1\nb=1\nc=1\nmode=dev', /live/, 'mode'],
  ['db:\n  url: a\n  pool: 1', 'db:\n  url: b\n  pool: 2', /url/, undefined],
])('%j to %j without %s misplaces %s', (target, source, leftOut, key) => {
  const lines = pairLines(target, source);
  const skipped = lines.flatMap(({ before = '', after = '' }, index) => (leftOut.test(before + after) ? [index] : []));
  expect(findMisplaced(lines, new Set(skipped))).toBe(key);
  expect(findMisplaced(lines, new Set())).toBeUndefined();
});

test('the lines of a block scalar know their key', () => {
  const places = placesOf(['key: |', '  abc', 'next: 1']);
  expect(places.map((one) => one.blockStart)).toEqual(['', 'key: |', '']);
});
