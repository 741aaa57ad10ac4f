import type { Effect, Effects } from '../../api/review';
import type { Version } from '../../api/types';

/** A database stores only whole seconds. */
const TOLERANCE_MILLIS = 2_000;

function fits(version: Version, { at, md5, grayName }: Effects['versions'][number]): boolean {
  const isRemoval = version.operation === 'DELETE';
  // The history has no md5 for an encrypted configuration.
  const hasContent = isRemoval ? md5 === '' : md5 !== '' && (version.md5 ?? md5) === md5;
  return hasContent && (version.gray?.name ?? '') === grayName && Math.abs(version.at - at) <= TOLERANCE_MILLIS;
}

/** Gives each effect to the matching version whose time is nearest. */
export function effectsOf(versions: Version[], effects: Effects['versions']): Map<Version, Effect> {
  const found = new Map<Version, Effect>();
  for (const one of effects) {
    const distance = (version: Version) => Math.abs(version.at - one.at);
    const [nearest] = versions
      .filter((version) => !found.has(version) && fits(version, one))
      .sort((a, b) => distance(a) - distance(b));
    if (nearest) found.set(nearest, one.effect);
  }
  return found;
}
