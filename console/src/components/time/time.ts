import { fill, type Language, type Text, type Translate, type Values } from '../../i18n';

const pad = (number: number) => String(number).padStart(2, '0');

/** Returns a moment as `2026-03-01 12:00:05`, in the zone of the browser. */
export function clock(millis: number): string {
  if (millis <= 0) return '–';
  const date = new Date(millis);
  const day = [date.getFullYear(), pad(date.getMonth() + 1), pad(date.getDate())].join('-');
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()].map(pad).join(':');
  return `${day} ${time}`;
}

/** Matches a time only if it stands alone, so that a name that contains a time is kept. */
const UTC_TIME = /(?<= )\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ(?![\w./-])/g;

/** Replaces the ISO 8601 times in a node's text with times in the zone of the browser. */
export const withLocalTimes = (text: string): string => text.replace(UTC_TIME, (time) => clock(Date.parse(time)));

const UNITS: [Intl.RelativeTimeFormatUnit, number][] = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
];

/** Kept, because making one takes longer than all else in a row of a list. */
const formats: Record<Language, Intl.RelativeTimeFormat> = {};

/** Returns how long ago a moment was, in words. */
export function ago(millis: number, now: number, language: Language, t: Translate): string {
  const passed = now - millis;
  const unit = UNITS.find(([, length]) => passed >= length);
  if (!unit) return t('just now');
  formats[language] ??= new Intl.RelativeTimeFormat(language, { numeric: 'always' });
  return formats[language].format(-Math.floor(passed / unit[1]), unit[0]);
}

/** Returns a span as `3 d 4 h` or `12 s`. */
export function span(millis: number, t: (text: Text, values: Values) => string = fill): string {
  const seconds = Math.floor(millis / 1000);
  const parts: [number, Text][] = [
    [Math.floor(seconds / 86_400), '{count} d'],
    [Math.floor(seconds / 3600) % 24, '{count} h'],
    [Math.floor(seconds / 60) % 60, '{count} min'],
    [seconds % 60, '{count} s'],
  ];
  const first = parts.findIndex(([count]) => count > 0);
  if (first < 0) return t('{count} s', { count: 0 });
  return parts
    .slice(first, first + 2)
    .filter(([count]) => count > 0)
    .map(([count, unit]) => t(unit, { count }))
    .join(' ');
}

/** Returns a size as `1.5 GB`. */
export function size(bytes: number): string {
  const units = ['B', 'KB', 'MB', 'GB', 'TB'];
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), units.length - 1);
  const scaled = bytes / 1024 ** power;
  return `${scaled >= 100 || power === 0 ? Math.round(scaled) : scaled.toFixed(1)} ${units[power] ?? ''}`;
}
