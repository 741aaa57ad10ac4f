/** Editors know one kind of line end. These functions keep those that a content has. */

const LINE_END = /\r\n?|\n/g;

export const withLineFeeds = (text: string): string => text.replace(LINE_END, '\n');

/** Returns the line end that most lines have. */
export function lineEndOf(text: string): string {
  const ends = text.match(LINE_END) ?? [];
  const countOf = (end: string) => ends.filter((one) => one === end).length;
  return ['\r\n', '\r'].reduce((most, end) => (countOf(end) > countOf(most) ? end : most), '\n');
}

export const lineEndName = (text: string): string => lineEndOf(text).replace('\r', 'CR').replace('\n', 'LF');

/** Replacement of a part; its positions count each line end as one character. */
export interface Change {
  from: number;
  to: number;
  insert: string;
}

/** Makes changes, which are in the order of the text. New lines end like most of the others. */
export function applyChanges(text: string, changes: Change[]): string {
  const end = lineEndOf(text);
  let [index, position, result] = [0, 0, ''];
  const advanceTo = (wanted: number) => {
    const start = index;
    for (; position < wanted; position++) index += text.startsWith('\r\n', index) ? 2 : 1;
    return text.slice(start, index);
  };
  for (const { from, to, insert } of changes) {
    result += advanceTo(from) + insert.replaceAll('\n', end);
    advanceTo(to);
  }
  return result + text.slice(index);
}
