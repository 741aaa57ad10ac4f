import { keyOf, type LinePair } from './lines';

/** The position of a line among the nested keys of a content. */
interface Place {
  /** The keys of the parents and of the line. Empty for a blank line or a comment. */
  path: string;
  hasKey: boolean;
  /** The line that opens the YAML block scalar to which this line belongs, or an empty string. */
  blockStart: string;
}

const SECTION = /^\[.+\]\s*$/;
const BLOCK_START = /:\s+[|>][-+\d]*\s*$/;

/** Finds the parents of each line from its indentation and its section. Missing lines are skipped. */
export function placesOf(lines: (string | undefined)[]): Place[] {
  let parents: { depth: number; line: string }[] = [];
  return lines.map((line = '') => {
    if (/^\s*(#|\/\/|$)/.test(line)) return { path: '', hasKey: false, blockStart: '' };
    // In YAML, the items of a list may have the same indentation as the key of the list.
    const depth = SECTION.test(line) ? -1 : line.search(/\S/) + (/^\s*- /.test(line) ? 1 : 0);
    parents = parents.filter((one) => one.depth < depth);
    const blockStart = parents.find((one) => BLOCK_START.test(one.line))?.line ?? '';
    parents.push({ depth, line });
    const path = parents.map((one) => (keyOf(one.line) || one.line).trim()).join(' › ');
    return { path, hasKey: keyOf(line) !== '', blockStart };
  });
}

function countKeys(places: Place[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { path, hasKey } of places) if (hasKey) counts.set(path, (counts.get(path) ?? 0) + 1);
  return counts;
}

/**
 * Returns a key that the selection would move to another parent, duplicate, or delete although
 * both contents have it. The syntax check does not notice most of these mistakes.
 */
export function findMisplaced(lines: LinePair[], skipped: ReadonlySet<number>): string | undefined {
  const before = placesOf(lines.map((one) => one.before));
  const after = placesOf(lines.map((one) => one.after));
  const result = placesOf(lines.map((one, index) => (skipped.has(index) ? one.before : one.after)));
  for (const [index, line] of lines.entries()) {
    const own = (skipped.has(index) ? before : after)[index]?.path;
    const allowed = line.before === line.after ? [own, before[index]?.path] : [own];
    if (!allowed.includes(result[index]?.path)) return own;
  }
  const [inTarget, inSource, inResult] = [countKeys(before), countKeys(after), countKeys(result)];
  return [...inTarget.keys(), ...inSource.keys()].find((path) => {
    const bounds = [inTarget.get(path) ?? 0, inSource.get(path) ?? 0];
    const count = inResult.get(path) ?? 0;
    return count < Math.min(...bounds) || count > Math.max(...bounds);
  });
}
