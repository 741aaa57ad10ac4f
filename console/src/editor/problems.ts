import { jsonLanguage } from '@codemirror/lang-json';
import { parse as parseToml, TomlError } from 'smol-toml';
import { parseAllDocuments, type ErrorCode } from 'yaml';

/** A mistake in a text, from one offset to another. */
export interface Problem {
  from: number;
  to: number;
  message: string;
  /** The message in Chinese. It is less detailed, because the parsers write only English. */
  zh: string;
  /** Warnings do not keep a client from reading the text. */
  severity: 'error' | 'warning';
}

const SYNTAX_ZH = '语法有误';

const YAML_ZH: Partial<Record<ErrorCode, string>> = {
  BAD_ALIAS: '别名或锚点无效',
  BAD_DQ_ESCAPE: '双引号中的转义序列无效',
  BAD_INDENT: '缩进不正确',
  BAD_SCALAR_START: '以该字符开头的值必须加引号',
  BLOCK_AS_IMPLICIT_KEY: '此处不能嵌套映射，请检查缩进，或给含冒号的值加引号',
  DUPLICATE_KEY: '键重复',
  MISSING_CHAR: '缺少引号、括号、冒号、逗号或空格',
  MULTILINE_IMPLICIT_KEY: '键必须写在一行内，请检查是否漏了冒号',
  TAB_AS_INDENT: '不能用制表符缩进',
  TAG_RESOLVE_FAILED: '无法识别该标签',
};

const at = (offset: number, text: string, message: string, zh = SYNTAX_ZH): Problem => {
  const from = Math.max(0, Math.min(offset, text.length - 1));
  return { from, to: Math.min(from + 1, text.length), message, zh, severity: 'error' };
};

const offsetOf = (text: string, line: number, column: number): number =>
  text
    .split('\n')
    .slice(0, line - 1)
    .reduce((sum, one) => sum + one.length + 1, column - 1);

function inJson(text: string): Problem[] {
  try {
    JSON.parse(text);
    return [];
  } catch (error) {
    // Browsers do not always tell the place.
    let place = text.length;
    jsonLanguage.parser.parse(text).iterate({
      enter: ({ type, from }) => {
        if (type.isError) place = Math.min(place, from);
      },
    });
    return [at(place, text, (error as SyntaxError).message)];
  }
}

function inYaml(text: string): Problem[] {
  const documents = parseAllDocuments(text, { prettyErrors: false, strict: true });
  if (!Array.isArray(documents)) return [];
  return documents.flatMap(({ errors, warnings }) =>
    [...errors, ...warnings].map(
      ({ pos, message, name, code }): Problem => ({
        from: Math.min(pos[0], text.length),
        to: Math.min(Math.max(...pos), text.length),
        message,
        zh: YAML_ZH[code] ?? SYNTAX_ZH,
        severity: name === 'YAMLWarning' ? 'warning' : 'error',
      }),
    ),
  );
}

function inToml(text: string): Problem[] {
  try {
    parseToml(text);
    return [];
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const message = error.message.split('\n')[0] ?? '';
    return [at(offsetOf(text, error.line, error.column), text, message)];
  }
}

function inXml(text: string): Problem[] {
  const parsed = new DOMParser().parseFromString(text, 'application/xml');
  const message = parsed.querySelector('parsererror')?.textContent;
  if (message === undefined) return [];
  const place = /line (\d+) at column (\d+): ([^\n]*)/.exec(message);
  return place
    ? [at(offsetOf(text, Number(place[1]), Number(place[2])), text, place[3] ?? message)]
    : [at(0, text, message)];
}

/** Finds keys that are set twice, and broken escapes, which make Java refuse the whole file. */
function inProperties(text: string): Problem[] {
  const problems: Problem[] = [];
  const keys = new Map<string, number>();
  let offset = 0;
  let continues = false;
  for (const [index, line] of text.split('\n').entries()) {
    const isComment: boolean = !continues && /^\s*[#!]/.test(line);
    const broken = isComment ? -1 : line.search(/(?<!\\)(\\\\)*\\u(?![0-9a-fA-F]{4})/);
    if (broken >= 0) {
      const zh = '\\u 后面需要四位十六进制数字';
      problems.push(at(offset + broken, text, '\\u needs four hexadecimal digits', zh));
    }
    const key = /^\s*((?:\\.|[^\s=:\\])+)/.exec(line)?.[1];
    if (!isComment && !continues && key !== undefined) {
      const before = keys.get(key);
      if (before !== undefined) {
        const from = offset + line.indexOf(key);
        const message = `${key} is already set in line ${before}; this value replaces it`;
        const zh = `${key} 已在第 ${before} 行设置，此处的值会覆盖它`;
        problems.push({ from, to: from + key.length, message, zh, severity: 'warning' });
      }
      keys.set(key, index + 1);
    }
    continues = !isComment && /(?<!\\)(\\\\)*\\\r?$/.test(line);
    offset += line.length + 1;
  }
  return problems;
}

const checks: Record<string, (text: string) => Problem[]> = {
  json: inJson,
  yaml: inYaml,
  toml: inToml,
  xml: inXml,
  properties: inProperties,
};

/** Returns what is wrong with a text in some format. */
export function findProblems(format: string, text: string): Problem[] {
  return text.trim() === '' ? [] : (checks[format]?.(text) ?? []);
}
