import type { RequestSummary } from '../../api/review';
import { plain } from '../../components/text';
import type { Translate } from '../../i18n';

/** Length of a note or a comment that the server accepts. */
export const TEXT_MAX = 2000;

const TITLE_MAX = 100;
const TITLE_NAMES = 2;

/** Makes hidden characters visible, but keeps the lines. */
export const plainLines = (text: string): string => text.split(/\r?\n/).map(plain).join('\n');

/** Returns the names of the first configurations of a request. */
export function namesOf(request: RequestSummary, t: Translate, most = Infinity): string {
  const named = request.dataIds.slice(0, most);
  const count = request.changeCount - named.length;
  return plain(named.join(', ')) + (count > 0 ? ` ${t('and {count} more', { count })}` : '');
}

/** Returns whether the title of a request leaves out a part of its note. */
export const hasLongNote = ({ note }: RequestSummary): boolean => note.includes('\n') || note.length > TITLE_MAX;

/** Returns the number of a request and the beginning of its note, or else what it changes. */
export function titleOf(request: RequestSummary, t: Translate): string {
  const { id, note, reverts } = request;
  if (reverts !== undefined && note === `Roll back request ${reverts}`) {
    return `#${id} ${t('Roll back request #{id}', { id: reverts })}`;
  }
  const line = note.split(/\r?\n/)[0] ?? '';
  const cut = line.length > TITLE_MAX ? `${line.slice(0, TITLE_MAX).trimEnd()}…` : line;
  return `#${id} ${plain(cut) || namesOf(request, t, TITLE_NAMES)}`;
}

/** Marks a text that is too long. The attribute `maxLength` would cut a pasted text silently. */
export const TEXT_COUNT = {
  max: TEXT_MAX,
  show: ({ count }: { count: number }) => (count > TEXT_MAX ? `${count} / ${TEXT_MAX}` : null),
};
