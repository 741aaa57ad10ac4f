import type { RuleObject } from 'antd/es/form';
import type { Text, Translate } from '../../i18n';

/** The server's rules for names. The console checks them too, to show a mistake at its field. */
const RULES = {
  config: [/^[\p{L}\p{Nd}_.:-]*$/u, 'Use only letters, digits and the characters - _ . :'],
  service: [/^[^\s\u4e00-\u9fa5]*$/, 'Use no spaces and no Chinese characters.'],
  serviceGroup: [/^[\w.:@-]*$/, 'Use only A to Z, a to z, digits and the characters - _ . : @'],
  namespace: [/^[\w-]*$/, 'Use only A to Z, a to z, digits and the characters - _'],
  token: [
    /^([A-Za-z\d][\w.-]{0,63})?$/,
    'Use at most 64 ASCII letters, digits, dots, hyphens and underscores. Begin with a letter or a digit.',
  ],
  prompt: [/^[\p{L}\p{Nd}_.:-]{0,128}$/u, 'Use at most 128 letters, digits and the characters - _ . :'],
  account: [/^\P{Cc}{0,128}$/u, 'Use at most 128 characters, and no control characters.'],
  link: [
    /^([A-Za-z\d][\w.-]{0,31})?$/,
    'Use at most 32 ASCII letters, digits, dots, hyphens and underscores. Begin with a letter or a digit.',
  ],
  webhook: [
    /^([\p{L}\p{N}][\p{L}\p{N}._-]{0,63})?$/u,
    'Use at most 64 letters, digits, dots, hyphens and underscores. Begin with a letter or a digit.',
  ],
  webhookUrl: [
    /^(https?:\/\/[^\s/?#@]+([/?][^\s#]*)?)?$/i,
    'Begin with http:// or https:// and a host. Use no spaces, no user name and no #.',
  ],
  host: [
    /^([\w.-]*|[\da-f]*:[\da-f]*:[\da-f:.]*)$/i,
    'Enter only a host name or an IP address, without http:// or a port.',
  ],
  cluster: [/^[A-Za-z\d-]*$/, 'Use only A to Z, a to z, digits and the character -'],
  path: [/^(\/\S*)?$/, 'Begin with /, and use no spaces.'],
  endpointUrl: [
    /^([a-z][a-z\d+.-]*:\/\/[^\s/?#]+\S*|[^\s/]+:\d+)?$/i,
    'Enter a URL such as https://example.org/a2a, or a host with its port.',
  ],
  version: [/^(v\d{1,9}|v?\d{1,9}(\.\d{1,9}){2}(-[a-z\d][a-z\d.]{0,57})?)?$/i, 'Use a version such as 1.2.3 or v2.'],
} satisfies Record<string, [RegExp, Text]>;

export type NameKind = keyof typeof RULES;

/** Returns what is wrong with a name, or undefined if it is valid or empty. */
export function nameProblem(kind: NameKind, name: string, t: Translate): string | undefined {
  const [pattern, text] = RULES[kind];
  return pattern.test(name.trim()) ? undefined : t(text);
}

export const nameRule = (kind: NameKind, t: Translate): RuleObject => ({
  validator: (_, name: string | undefined) => {
    const problem = nameProblem(kind, name ?? '', t);
    return problem === undefined ? Promise.resolve() : Promise.reject(new Error(problem));
  },
});

/**
 * Refuses a name that is in use. The rule asks the server when the form is submitted. If that
 * lookup fails, the form is sent, and the server decides.
 */
export const unusedRule = (
  isUsed: (name: string) => Promise<boolean>,
  t: Translate,
  text: Text = 'This name is already in use. Enter another name.',
): RuleObject => ({
  validateTrigger: 'onSubmit',
  validator: async (_, typed: string | undefined) => {
    const name = typed?.trim();
    if (name && (await isUsed(name).catch(() => false))) throw new Error(t(text));
  },
});

/** Returns a lookup for `unusedRule` that searches a list. */
export const listedBy = (list: () => Promise<{ name: string }[]>) => async (name: string) =>
  (await list()).some((one) => one.name === name);

/** Returns the properties with which a `Form.Item` without a name shows a problem. */
export const errorOf = (problem: string | undefined) =>
  problem === undefined ? {} : ({ validateStatus: 'error', help: problem } as const);
