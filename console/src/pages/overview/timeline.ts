import type { TrendMinute } from '../../api/overview';

const MINUTE_MILLIS = 60_000;

export interface Point {
  at: number;
  /** Missing if no node remembers this minute. The graph then has a gap. */
  minute: TrendMinute | undefined;
  isElection: boolean;
}

/** Returns the points of a graph. A higher term marks an election. */
export function timelineOf(minutes: TrendMinute[]): Point[] {
  const points: Point[] = [];
  let term = 0;
  for (const minute of minutes) {
    const next = (points.at(-1)?.at ?? minute.at) + MINUTE_MILLIS;
    if (next < minute.at) points.push({ at: next, minute: undefined, isElection: false });
    points.push({ at: minute.at, minute, isElection: term > 0 && minute.term > term });
    term = Math.max(term, minute.term);
  }
  return points;
}
