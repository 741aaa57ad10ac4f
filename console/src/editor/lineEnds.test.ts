import { expect, test } from 'vitest';
import { applyChanges, lineEndName } from './lineEnds';

test('a change leaves the ends of all other lines', () => {
  const changes = [
    { from: 2, to: 3, insert: 'x\ny' },
    { from: 6, to: 6, insert: '!' },
  ];
  expect(applyChanges('a\r\nb\nc\r\nd', changes)).toBe('a\r\nx\r\ny\nc\r\n!d');
});

test('names the line end of most lines', () => {
  expect(['a', 'a\r\nb\r\nc\n', 'a\rb'].map(lineEndName)).toEqual(['LF', 'CRLF', 'CR']);
});
