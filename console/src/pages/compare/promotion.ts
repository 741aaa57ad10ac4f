import type { Pair } from '../../api/compare';
import { readStored } from '../../api/configs';
import type { Edit } from '../../api/review';
import type { ConfigDetail } from '../../api/types';
import { isSecret } from '../../app/secrets';
import { fieldsOf } from '../configs/fields';
import { placeOf } from '../requests/places';
import { joinLines, looksSpecific, pairLines, type LinePair } from './lines';
import { placesOf } from './structure';

/** The maximum number of configurations whose contents are loaded for one promotion. */
export const INSPECTED_MAX = 50;

/** The differences between the contents of a configuration in the source and in the target. */
export interface Promotion {
  source: ConfigDetail;
  target: ConfigDetail | null;
  lines: LinePair[];
  /** The lines that differ, each with its index in `lines`. */
  changes: (LinePair & { index: number; isSpecific: boolean })[];
}

/** Puts the key of a block scalar before each of its lines, so that a private key is recognized. */
const withBlockKeys = (lines: (string | undefined)[]) =>
  placesOf(lines).map(({ blockStart }, index) => blockStart + (lines[index] ?? ''));

export const bringsContent = ({ source, target }: Pair): boolean => source !== undefined && source.md5 !== target?.md5;

/**
 * Loads the differences of some configurations, by their place. Secrets are left out, because a
 * client may have encrypted them as a whole.
 */
export async function inspect(from: string, to: string, pairs: Pair[]) {
  const inspected = pairs.filter((one) => bringsContent(one) && !isSecret(one));
  const entries = inspected.slice(0, INSPECTED_MAX).map(async ({ groupName, dataId }) => {
    const read = async (namespaceId: string) => (await readStored({ namespaceId, groupName, dataId })).current;
    const [source, target] = await Promise.all([read(from), read(to)]);
    if (!source) return [];
    const lines = pairLines(target?.content, source.content);
    const [old, next] = [lines.map((one) => one.before), lines.map((one) => one.after)];
    const sides = [withBlockKeys(old), withBlockKeys(next)];
    const changes = lines.flatMap(({ before, after }, index) => {
      if (before === after) return [];
      const isSpecific = sides.some((side) => looksSpecific(side[index] ?? '', [from, to]));
      return [{ before, after, index, isSpecific }];
    });
    return [[placeOf({ groupName, dataId }), { source, target, lines, changes }] as const];
  });
  return new Map<string, Promotion>((await Promise.all(entries)).flat());
}

/** Returns the content that the target will have. */
export const resultOf = ({ source, target, lines }: Promotion, skipped: ReadonlySet<number>) =>
  skipped.size === 0 ? source.content : joinLines(lines, skipped, (target ?? source).content);

/** Returns the edit that promotes only some lines. An existing target keeps its other fields. */
export function partialEdit(promotion: Promotion, skipped: ReadonlySet<number>): Edit {
  const { source, target } = promotion;
  return {
    groupName: source.groupName,
    dataId: source.dataId,
    ...(target ? {} : fieldsOf(source)),
    content: resultOf(promotion, skipped),
  };
}
