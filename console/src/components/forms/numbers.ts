import type { Translate } from '../../i18n';

export interface Range {
  min: number;
  max: number;
  hasDecimals?: boolean;
}

export const PORTS: Range = { min: 1, max: 65_535 };

export function isInRange(typed: string, { min, max, hasDecimals }: Range): boolean {
  const pattern = hasDecimals ? /^-?(\d+\.?\d*|\.\d+)$/ : /^-?\d+$/;
  return pattern.test(typed.trim()) && Number(typed) >= min && Number(typed) <= max;
}

/** Returns what is wrong with a typed number, or undefined if it is valid. */
export function numberProblem(typed: string, range: Range, t: Translate): string | undefined {
  if (isInRange(typed, range)) return undefined;
  const limits = { min: range.min, max: range.max };
  return range.hasDecimals
    ? t('Enter a number from {min} to {max}. Use a point for decimals.', limits)
    : t('Enter a whole number from {min} to {max}.', limits);
}
