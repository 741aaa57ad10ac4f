import { expect, test } from 'vitest';
import { rebase } from './rebase';

test('an edited field keeps the typed value, and any other field gets the new value', () => {
  expect(rebase({ a: 1, b: 1, c: 1 }, { a: 2, b: 2, c: 2 }, { a: '3', b: 1, c: '1' })).toEqual({ a: '3', b: 2, c: 2 });
});

test('the rows of metadata are joined one by one', () => {
  const form = (values: object) => ({ metadata: Object.entries(values) });
  const joined = rebase(form({ a: '1', b: '1' }), form({ a: '1', theirs: '2' }), form({ b: '1', ours: '3' }));
  expect(joined).toEqual(form({ theirs: '2', ours: '3' }));
});
