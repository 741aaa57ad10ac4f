import { expect, test } from 'vitest';
import { compare, join } from './merge';

const kinds = (base: string, theirs: string, ours: string) => compare(base, theirs, ours).map((region) => region.kind);

test('joins changes of different lines', () => {
  const regions = compare('a\nb\nc\nd\ne', 'a\nB\nc\nd\ne', 'a\nb\nc\nd\nE\nf');
  expect(regions.map((region) => region.kind)).toEqual(['same', 'theirs', 'same', 'ours']);
  expect(join(regions, {})).toBe('a\nB\nc\nd\nE\nf');
});

test('finds a conflict, and takes what is chosen', () => {
  const regions = compare('a\nb\nc', 'a\nx\nc', 'a\ny\nc');
  expect(regions.map((region) => region.kind)).toEqual(['same', 'conflict', 'same']);
  expect(join(regions, { 1: 'theirs' })).toBe('a\nx\nc');
  expect(join(regions, { 1: 'ours' })).toBe('a\ny\nc');
  expect(join(regions, { 1: 'all' })).toBe('a\nx\ny\nc');
});

test('equal changes are no conflict', () => {
  expect(kinds('a\nb', 'a\nc', 'a\nc')).toEqual(['same', 'both']);
  expect(kinds('a', 'a', 'a')).toEqual(['same']);
});

test('both may insert at the same place, or remove', () => {
  const regions = compare('a\nz', 'a\nb\nz', 'a\nc\nz');
  expect(join(regions, { 1: 'all' })).toBe('a\nb\nc\nz');
  expect(join(compare('a\nb\nc\nd', 'a\nc\nd', 'a\nb\nc'), {})).toBe('a\nc');
});
