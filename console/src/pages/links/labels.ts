import type { Direction, Link, LinkOptions, LinkStatus } from '../../api/links';
import type { Text } from '../../i18n';

export const DIRECTIONS: Record<Direction, Text> = {
  both: 'Copy in both directions',
  from: 'Copy from the other side',
  to: 'Copy to the other side',
  none: 'Do not copy',
};

export const STATES: Record<Link['state'], { text: Text; color: string }> = {
  'in-sync': { text: 'In sync', color: 'green' },
  'not-in-sync': { text: 'Not in sync', color: 'orange' },
  syncing: { text: 'Still copying', color: 'blue' },
  unreachable: { text: 'The other side is unreachable', color: 'red' },
  unknown: { text: 'Unknown', color: 'default' },
};

/** Returns whether the link knows what the other side has now. */
export const isCurrent = (link: Link): link is LinkOptions & LinkStatus =>
  link.state === 'in-sync' || link.state === 'not-in-sync';
