import type { GrayClients, GrayRelease, ListeningClient } from '../../api/types';
import { isInRange, type Range } from '../../components/forms/numbers';
import { addressesIn } from '../../components/text';

/** The clients of a gray release while they are being chosen. */
export interface TypedClients {
  addresses: string;
  percent: string;
}

export const PERCENTAGES: Range = { min: 1, max: 100 };

/** Returns undefined for an empty or invalid percentage. */
export const percentOf = ({ percent }: TypedClients): number | undefined =>
  isInRange(percent, PERCENTAGES) ? Number(percent) : undefined;

const PERCENTAGE = /^(100|[1-9]\d?)%$/;

/** Reads a rule such as `10.0.0.5,25%`. As on the server, the first percentage counts. */
export function parseRule(rule: string): GrayClients {
  const entries = rule.split(',').filter((entry) => entry !== '');
  const share = entries.find((entry) => PERCENTAGE.test(entry));
  return {
    addresses: entries.filter((entry) => !PERCENTAGE.test(entry)),
    percent: share === undefined ? undefined : parseInt(share, 10),
  };
}

export function typedOf(rule: string): TypedClients {
  const { addresses, percent } = parseRule(rule);
  return { addresses: addresses.join(', '), percent: String(percent ?? '') };
}

/** Returns null while nobody is chosen, or a value is invalid. */
export function clientsOf(clients: TypedClients): GrayClients | null {
  const typed = clients.addresses;
  const percent = percentOf(clients);
  if (percent === undefined && clients.percent.trim() !== '') return null;
  const addresses = addressesIn(typed);
  const isIncomplete = addresses.length === 0 && (typed.trim() !== '' || percent === undefined);
  return isIncomplete ? null : { addresses, percent };
}

/** Hashes an address to a number from 0 to 99, exactly as `GrayRelease.AddressRule.rank` does. */
function rankOf(ip: string): number {
  let hash = 0;
  for (let i = 0; i < ip.length; i++) hash = (Math.imul(hash, 31) + ip.charCodeAt(i)) | 0;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return ((hash ^ (hash >>> 16)) >>> 0) % 100;
}

/** Gives all spellings of an address the same text. A URL has only one form of an IPv6 host. */
function canonical(address: string): string {
  const bare = address.replace(/[[\]]|%.*/g, '');
  try {
    return new URL(`http://[${bare.includes(':') ? bare : `::ffff:${bare}`}]`).hostname;
  } catch {
    return address;
  }
}

/** Returns whether a gray release reaches the clients at an address. */
export const reaches = ({ addresses, percent = 0 }: GrayClients, ip: string): boolean =>
  addresses.map(canonical).includes(canonical(ip)) || rankOf(ip) < percent;

/**
 * Returns whether a listener gets one of the gray releases. The tags of listeners are not known, so
 * the md5 shows who has a gray release by tag.
 */
export const isOnGray = ({ ip, md5 }: ListeningClient, grays: GrayRelease[]): boolean =>
  grays.some((one) => (one.kind === 'tag' ? one.md5 === md5 : reaches(parseRule(one.rule), ip)));
