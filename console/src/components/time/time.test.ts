import { expect, test } from 'vitest';
import { translator } from '../../i18n';
import { ago, size, span } from './time';

test('names spans by their two largest units', () => {
  expect(span(12_000)).toBe('12 s');
  expect(span(90_061_000)).toBe('1 d 1 h');
  expect(span(0)).toBe('0 s');
});

test('names sizes', () => {
  expect(size(512)).toBe('512 B');
  expect(size(1_610_612_736)).toBe('1.5 GB');
});

test('says how long ago a moment was', () => {
  const t = translator('en');
  expect(ago(0, 30_000, 'en', t)).toBe('just now');
  expect(ago(0, 7_300_000, 'en', t)).toBe('2 hours ago');
  expect(ago(0, 7_300_000, 'zh', translator('zh'))).toBe('2小时前');
});
