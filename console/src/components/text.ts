import { addressOf } from '../api/address';
import type { Translate } from '../i18n';

const codeOf = (c: string): string => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Unicode has pictures for the control characters of ASCII, in the same order. */
function pictureOf(control: string): string {
  const code = control.charCodeAt(0);
  if (code === 0x7f) return '\u2421';
  return code < 0x20 ? String.fromCharCode(0x2400 + code) : codeOf(control);
}

/**
 * Makes characters visible that would hide or reorder others: control characters become their
 * pictures, and marks of writing direction their code.
 */
export function plain(text: string): string {
  return text.replace(/\p{Cc}/gu, pictureOf).replace(/[\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g, codeOf);
}

/** The commas and semicolons that separate the values of a list, in English and in Chinese. */
export const SEPARATORS = [',', ';', '\uff0c', '\uff1b', '\u3001'];

/** Splits a typed list at its separators. */
export const itemsIn = (text: string): string[] =>
  text
    .split(new RegExp(`[${SEPARATORS.join('')}]`))
    .map((item) => item.trim())
    .filter((item) => item !== '');

/**
 * Splits a list of IP addresses, typed with any commas and spaces. It is empty if a part is none,
 * because a server would take that for an address that no client has.
 */
export function addressesIn(text: string): string[] {
  const parts = itemsIn(text.replace(/\s/g, ','));
  return parts.every((part) => /^[\da-f]*[.:][\da-f.:]+$/i.test(part)) ? parts : [];
}

/** Returns who has made a change, and from where. */
export const authorOf = ({ user, ip }: { user: string; ip: string }, t: Translate): string =>
  plain([t.user(user), ip].filter((part) => part !== '').join(' · '));

/** Returns an address for display. The port 0 means "unknown". */
export const withPort = (place: { ip: string; port: number }): string =>
  plain(place.port > 0 ? addressOf(place) : place.ip);
