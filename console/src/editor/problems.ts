import { jsonLanguage } from '@codemirror/lang-json';
import { parse as parseToml, TomlError } from 'smol-toml';
import { parseAllDocuments, type ErrorCode } from 'yaml';
import { fill, type Text, type Translate, type Values } from '../i18n';

/** A mistake in a text, from one offset to another. */
export interface Problem {
  from: number;
  to: number;
  message: string;
  /** The text for other languages. It is less detailed, because the parsers write only English. */
  text: Text;
  values?: Values;
  /** Warnings do not keep a client from reading the text. */
  severity: 'error' | 'warning';
}

const SYNTAX: Text = 'the syntax is wrong';

const OF_YAML: Partial<Record<ErrorCode, Text>> = {
  BAD_ALIAS: 'the alias or the anchor is invalid',
  BAD_DQ_ESCAPE: 'an escape sequence in double quotes is invalid',
  BAD_INDENT: 'the indentation is wrong',
  BAD_SCALAR_START: 'a value that starts with this character needs quotes',
  BLOCK_AS_IMPLICIT_KEY:
    'a mapping cannot be nested here; check the indentation, or put a value with a colon in quotes',
  DUPLICATE_KEY: 'the key appears twice',
  MISSING_CHAR: 'a quote, a bracket, a colon, a comma or a space is missing',
  MULTILINE_IMPLICIT_KEY: 'a key must be on one line; check whether a colon is missing',
  TAB_AS_INDENT: 'tabs cannot be used for indentation',
  TAG_RESOLVE_FAILED: 'the tag is unknown',
};

export const describe = ({ message, text, values }: Problem, t: Translate): string => t.instead(message, text, values);

const at = (offset: number, content: string, message: string, text: Text = SYNTAX): Problem => {
  const from = Math.max(0, Math.min(offset, content.length - 1));
  return { from, to: Math.min(from + 1, content.length), message, text, severity: 'error' };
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
  const wideColon = /^[ -]*[\w.-]+\uff1a/m.exec(text);
  if (wideColon && documents.some(({ errors }) => errors.length > 0)) {
    const message = 'the colon is a full-width character; type an ASCII colon';
    return [at(wideColon.index + wideColon[0].length - 1, text, message, message)];
  }
  return documents.flatMap(({ errors, warnings }) =>
    [...errors, ...warnings].map(({ pos, message, name, code }): Problem => ({
      from: Math.min(pos[0], text.length),
      to: Math.min(Math.max(...pos), text.length),
      message,
      text: OF_YAML[code] ?? SYNTAX,
      severity: name === 'YAMLWarning' ? 'warning' : 'error',
    })),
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
      const message = '\\u needs four hexadecimal digits';
      problems.push(at(offset + broken, text, message, message));
    }
    const key = /^\s*((?:\\.|[^\s=:\\])+)/.exec(line)?.[1];
    if (!isComment && !continues && key !== undefined) {
      const before = keys.get(key);
      if (before !== undefined) {
        const from = offset + line.indexOf(key);
        const twice = '{key} is already set in line {line}; this value replaces it';
        const values = { key, line: before };
        const message = fill(twice, values);
        const to = from + key.length;
        problems.push({ from, to, message, text: twice, values, severity: 'warning' });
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
