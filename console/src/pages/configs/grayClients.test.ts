import { expect, test } from 'vitest';
import { clientsOf, parseRule, reaches, typedOf } from './grayClients';

test('a percentage is told apart from the addresses beside it', () => {
  expect(parseRule('10.0.0.5,25%')).toEqual({ addresses: ['10.0.0.5'], percent: 25 });
  expect(parseRule('100%')).toEqual({ addresses: [], percent: 100 });
  expect(parseRule('fe80::1%2,0%')).toEqual({ addresses: ['fe80::1%2', '0%'], percent: undefined });
});

test('an address is reached in every spelling', () => {
  expect(reaches(parseRule('::1'), '0:0:0:0:0:0:0:1')).toBe(true);
  expect(reaches(parseRule('::ffff:10.0.0.5'), '10.0.0.5')).toBe(true);
  expect(reaches(parseRule('::1,10.0.0.5'), '::2')).toBe(false);
});

test('a mistyped address is not dropped in favour of the percentage', () => {
  expect(clientsOf({ addresses: 'shop', percent: '10' })).toBeNull();
  expect(clientsOf({ addresses: '10.0.0.5', percent: '150' })).toBeNull();
  expect(clientsOf(typedOf(''))).toBeNull();
  expect(clientsOf(typedOf('10.0.0.5,::1,5%'))).toEqual(parseRule('10.0.0.5,::1,5%'));
});
