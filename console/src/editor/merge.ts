import { diff } from '@codemirror/merge';

/** Lines that are equal in three texts, or differ from the base in at least one of them. */
export interface Region {
  base: string[];
  theirs: string[];
  ours: string[];
  kind: 'same' | 'theirs' | 'ours' | 'both' | 'conflict';
}

interface Change {
  fromA: number;
  toA: number;
  fromB: number;
  toB: number;
}

const FIRST_CODE = 0x20;
const SURROGATES = 0xd800;
const SURROGATES_END = 0xe000;

/** Stands for each distinct line with one character, so that a diff of characters is one of lines. */
function encoder(): (lines: string[]) => string {
  const codes = new Map<string, number>();
  return (lines) =>
    lines
      .map((line) => {
        const code = codes.get(line) ?? codes.size + FIRST_CODE;
        codes.set(line, code);
        const unit = code < SURROGATES ? code : code - SURROGATES + SURROGATES_END;
        return String.fromCharCode(Math.min(unit, 0xffff));
      })
      .join('');
}

const equal = (a: string[], b: string[]) => a.length === b.length && a.every((x, i) => x === b[i]);

function kindOf({ base, theirs, ours }: Omit<Region, 'kind'>): Region['kind'] {
  const theyChanged = !equal(base, theirs);
  const weChanged = !equal(base, ours);
  if (theyChanged && weChanged) return equal(theirs, ours) ? 'both' : 'conflict';
  if (theyChanged) return 'theirs';
  return weChanged ? 'ours' : 'same';
}

/** Removes the changes that touch the base's lines up to `end`; returns how much they add. */
function take(changes: Change[], end: number): { end: number; growth: number } {
  let growth = 0;
  let reach = end;
  for (let next = changes[0]; next && next.fromA <= reach; next = changes[0]) {
    reach = Math.max(reach, next.toA);
    growth += next.toB - next.fromB - (next.toA - next.fromA);
    changes.shift();
  }
  return { end: reach, growth };
}

/** Compares two texts that come from the same base, line by line. */
export function compare(base: string, theirs: string, ours: string): Region[] {
  const [b, t, o] = [base.split('\n'), theirs.split('\n'), ours.split('\n')];
  const encode = encoder();
  const encoded = encode(b);
  const theirChanges: Change[] = [...diff(encoded, encode(t))];
  const ourChanges: Change[] = [...diff(encoded, encode(o))];
  const regions: Region[] = [];
  let [inBase, inTheirs, inOurs] = [0, 0, 0];

  const add = (baseEnd: number, theirGrowth: number, ourGrowth: number) => {
    const length = baseEnd - inBase;
    const region = {
      base: b.slice(inBase, baseEnd),
      theirs: t.slice(inTheirs, inTheirs + length + theirGrowth),
      ours: o.slice(inOurs, inOurs + length + ourGrowth),
    };
    inBase = baseEnd;
    inTheirs += region.theirs.length;
    inOurs += region.ours.length;
    if (region.base.length + region.theirs.length + region.ours.length > 0) {
      regions.push({ ...region, kind: kindOf(region) });
    }
  };

  while (theirChanges.length + ourChanges.length > 0) {
    const from = Math.min(theirChanges[0]?.fromA ?? Infinity, ourChanges[0]?.fromA ?? Infinity);
    add(from, 0, 0);
    let end = from;
    let theirGrowth = 0;
    let ourGrowth = 0;
    for (let before = -1; before !== theirChanges.length + ourChanges.length;) {
      before = theirChanges.length + ourChanges.length;
      const their = take(theirChanges, end);
      const our = take(ourChanges, their.end);
      end = our.end;
      theirGrowth += their.growth;
      ourGrowth += our.growth;
    }
    add(end, theirGrowth, ourGrowth);
  }
  add(b.length, 0, 0);
  return regions;
}

export type Choice = 'theirs' | 'ours' | 'all';

/** Joins the regions; conflicts as chosen, by their index. */
export function join(regions: Region[], choices: Record<number, Choice>): string {
  return regions
    .flatMap((region, index) => {
      if (region.kind === 'theirs') return region.theirs;
      const choice = region.kind === 'conflict' ? (choices[index] ?? 'ours') : 'ours';
      return choice === 'all' ? [...region.theirs, ...region.ours] : region[choice];
    })
    .join('\n');
}
