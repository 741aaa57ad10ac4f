import { expect, test } from 'vitest';
import { translator } from '../i18n';
import { describe, findProblems } from './problems';

const places = (format: string, text: string) => findProblems(format, text).map((one) => `${one.severity} ${one.from}`);

test.each([
  ['json', '{"a": [1, 2]}'],
  ['yaml', 'a: 1\nb: [x, y]\n---\nc: 2\n'],
  ['toml', '[a]\nb = 1\n'],
  ['properties', '# a=1\na=1\nb=2 \\\n  a=3\nc=\\u00e4\n'],
  ['text', '{"a":'],
])('accepts valid %s', (format, text) => expect(places(format, text)).toEqual([]));

test('places mistakes', () => {
  expect(places('json', '{"a": x}')).toEqual(['error 6']);
  expect(places('toml', 'a = 1\nb = \n')[0]).toMatch(/^error/);
  expect(places('yaml', 'a: 1\na: 2\n')).toEqual(['error 5']);
  expect(places('properties', 'a=\\u00zz\n')).toEqual(['error 2']);
  expect(places('properties', 'a=1\nb=2\na=3\n')).toEqual(['warning 8']);
});

test('explains mistakes in Chinese', () => {
  const chinese = (format: string, text: string) =>
    findProblems(format, text).map((one) => describe(one, translator('zh')));
  expect(chinese('yaml', 'a: 1\na: 2\n')).toEqual(['键重复']);
  expect(chinese('json', '{"a": x}')).toEqual(['语法有误']);
});
