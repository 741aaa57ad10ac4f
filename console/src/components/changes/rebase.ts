type Values = Record<string, unknown>;

/** A number that was typed again is equal to the stored number. */
const textOf = (value: unknown) => (typeof value === 'number' ? JSON.stringify(String(value)) : JSON.stringify(value));

const isSame = (a: unknown, b: unknown) => textOf(a) === textOf(b);

const byKey = (rows: unknown) => Object.fromEntries(rows as [string, string][]);

/**
 * Applies the edits of a form to a newer version. A field that the user has not edited gets its new
 * value. The rows of `metadata` count as fields of their own.
 */
export function rebase(before: Values, theirs: Values, ours: Values): Values {
  const valueOf = (name: string) => {
    if (isSame(before[name], ours[name])) return theirs[name];
    if (name !== 'metadata' || !Array.isArray(ours[name])) return ours[name];
    const rows = rebase(byKey(before[name]), byKey(theirs[name]), byKey(ours[name]));
    return Object.entries(rows).filter(([, value]) => value !== undefined);
  };
  return Object.fromEntries(Object.keys({ ...theirs, ...ours }).map((name) => [name, valueOf(name)]));
}
