import { lineEndOf, withLineFeeds } from '../../editor/lineEnds';
import { compare } from '../../editor/merge';

/** A line of the target and the corresponding line of the source. One of them may be missing. */
export interface LinePair {
  before?: string | undefined;
  after?: string | undefined;
}

/** Returns the key of a line of properties, YAML, JSON or TOML, with its indentation. */
export const keyOf = (line: string): string => /^([^:=]*)[:=]/.exec(line)?.[1]?.trimEnd() ?? '';

/** Pairs the lines of a changed block by their keys, so that each key can be selected separately. */
function pairByKey(old: string[], next: string[]): LinePair[] {
  const keys = old.map(keyOf);
  const pairs: LinePair[] = [];
  let used = 0;
  for (const after of next) {
    const index = keys.indexOf(keyOf(after), used);
    while (used < index) pairs.push({ before: old[used++] });
    pairs.push(index < 0 ? { after } : { before: old[used++], after });
  }
  return pairs.concat(old.slice(used).map((before) => ({ before })));
}

/** Aligns all lines of two contents. The target is undefined for a new configuration. */
export function pairLines(target: string | undefined, source: string): LinePair[] {
  const next = withLineFeeds(source);
  if (target === undefined) return next.split('\n').map((after) => ({ after }));
  const old = withLineFeeds(target);
  return compare(old, old, next).flatMap(({ base, ours }) => pairByKey(base, ours));
}

/** Applies all changes except the skipped changes. The result has the line endings of `like`. */
export const joinLines = (lines: LinePair[], skipped: ReadonlySet<number>, like: string): string =>
  lines.flatMap(({ before, after }, index) => (skipped.has(index) ? before : after) ?? []).join(lineEndOf(like));

const ADDRESS = /\w:\/\/|\bjdbc:|\blocalhost\b|\b\d{1,3}(\.\d{1,3}){3}\b|\.[a-z]+:\d{2,5}\b/i;
const SPECIFIC_KEY =
  /(host|hostname|ur[li]|addr|address|addresses|endpoint|server|namespace|user|username|password|passwd|pass|pwd|secret|token|(access|secret|api|app|private)[-_.]?key)s?["']?$/i;
const ENVIRONMENTS = 'dev development test testing qa sit uat staging pre prod production';

const wordsOf = (text: string) => ` ${text.toLowerCase().replace(/[^\p{L}\d]+/gu, ' ')} `;

/** Returns whether a line has an address, a credential, or the name of an environment or namespace. */
export function looksSpecific(line: string, namespaces: string[]): boolean {
  if (/^\s*(#|\/\/)/.test(line)) return false;
  const key = /^\s*<[\w.-]+(?=>)/.exec(line)?.[0] ?? keyOf(line);
  const value = wordsOf(line.slice(key.length));
  const names = [...ENVIRONMENTS.split(' '), ...namespaces.filter((one) => one !== 'public')];
  return (
    ADDRESS.test(line) ||
    (value.trim() !== '' && (SPECIFIC_KEY.test(key) || names.some((one) => one !== '' && value.includes(wordsOf(one)))))
  );
}
