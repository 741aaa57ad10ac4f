import table from './stored.zh.txt?raw';
import { savedLinkInChinese } from './zhLinks';

const LINES = table.split(/\r?\n/).filter((line) => line !== '' && !line.startsWith('#'));

/** The entries of the table. Each entry has a pattern for a whole text, and its translation. */
const SENTENCES = LINES.flatMap((line, index): [RegExp, string][] =>
  index % 2 === 0 ? [[new RegExp(`^${line}$`), LINES[index + 1] ?? '']] : [],
);

/** All patterns, so that a test can check that the server still uses their words. */
export const PATTERNS = SENTENCES.map(([pattern]) => pattern);

function translate(text: string): string | undefined {
  const [, request, reason] = /^change request (\d+): (.+)$/.exec(text) ?? [];
  const chinese = reason && translate(reason);
  if (request && chinese) return `变更单 #${request}：${chinese}`;
  const sentence = SENTENCES.find(([pattern]) => pattern.test(text));
  if (!sentence) return savedLinkInChinese(text);
  return text
    .replace(...sentence)
    .replace(/ and (\d+) more(?=$|。)/, ' 以及另外 $1 个')
    .replace(/的实例 (\d+) of them ?/, '的 $1 个实例');
}

/** Translates a whole text of the server. An unknown text is returned unchanged. */
export const serverInChinese = (text: string): string => translate(text) ?? text;

/** Translates the reason of a failure. An unknown reason is quoted. */
export const reasonInChinese = (text: string): string =>
  translate(text) ?? `原始错误信息：“${text}”`;

/** Translates the names that stand for a caller without an account. */
export function userInChinese(name: string): string {
  if (name === '(operator)') return '（本机运维）';
  if (name === '(server)') return '（服务端）';
  return name.replace(/^link (\S+)$/, '链接 $1');
}
