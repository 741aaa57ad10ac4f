import { members, text, type Members } from '../../api/ai';
import { parseExact } from '../../api/exactJson';

/** The server adds these fields to a response. They can change without an edit of the version. */
const DERIVED = ['allVersions', 'backendEndpoints', 'frontendEndpoints', 'latestVersion', 'versionDetail'];

/** Returns an object without the named fields and without null fields. */
export const without = (document: Members, names: string[]): Members =>
  Object.fromEntries(Object.entries(document).filter(([name, value]) => value !== null && !names.includes(name)));

export const storedFields = (document: Members) => without(document, DERIVED);

export const toJson = (value: unknown) => JSON.stringify(value, null, 2);

export const parseObject = (json: string) => members(parseExact(json.trim() || '{}'));

export const parseList = (json: string) => parseExact(json.trim() || '[]') as Members[];

/** Returns the stored value if its text was not edited, because that value may not be a string. */
export const edited = (stored: unknown, typed: string) => (typed === text(stored) ? stored : typed);
