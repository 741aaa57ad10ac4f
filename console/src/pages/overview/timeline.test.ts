import { expect, test } from 'vitest';
import type { TrendMinute } from '../../api/overview';
import { timelineOf } from './timeline';

const at = (minute: number, term: number) => ({ at: minute * 60_000, term }) as TrendMinute;

test('only a higher term marks an election', () => {
  const points = timelineOf([at(0, 3), at(1, 0), at(2, 3), at(3, 0), at(4, 5)]);
  expect(points.map((one) => one.isElection)).toEqual([false, false, false, false, true]);
});

test('missing minutes make a gap', () => {
  const points = timelineOf([at(0, 1), at(9, 1)]);
  expect(points.map((one) => one.minute !== undefined)).toEqual([true, false, true]);
});
