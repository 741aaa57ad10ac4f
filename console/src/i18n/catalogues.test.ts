import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ts from 'typescript';
import { runnerImport } from 'vite';
import { describe, expect, onTestFinished, test } from 'vitest';
import { translator } from '.';
import { provideCatalogues, readCatalogues } from '../../catalogues';

const TOP = join(import.meta.dirname, '..');
const CATALOGUES = readCatalogues();
const TEXTS = [...new Set(CATALOGUES.flatMap(({ texts }) => Object.keys(texts)))];
const EDITOR_TEXTS = [...new Set(CATALOGUES.flatMap(({ editor }) => Object.keys(editor)))];

const SOURCES = readdirSync(TOP, { recursive: true, encoding: 'utf8' })
  .filter((name) => /(?<!\.test|\.d)\.tsx?$/.test(name))
  .map((name) => ts.createSourceFile(name, readFileSync(join(TOP, name), 'utf8'), ts.ScriptTarget.Latest));

const NODES: ts.Node[] = [];
function collect(node: ts.Node): void {
  NODES.push(node);
  node.forEachChild(collect);
}
SOURCES.forEach(collect);

const placeholders = (text: string) => [...new Set(text.match(/(?<=\{)\w+(?=[:}])/g))].sort();

// `tsc` finds a text of the code that no catalogue has.
describe.each(CATALOGUES)('the catalogue $language', ({ texts, editor }) => {
  test('translates every text', () => {
    expect(TEXTS.filter((text) => !(text in texts))).toEqual([]);
    expect(EDITOR_TEXTS.filter((text) => !(text in editor))).toEqual([]);
  });

  test('keeps the placeholders', () => {
    for (const [english, text] of Object.entries(texts)) {
      // A language without plurals needs no placeholder that only chooses a word.
      const shown = (one: string) => placeholders(one.replace(/\{\w+:[^}]*\}/g, ''));
      expect.soft(shown(text), english).toEqual(shown(english));
      expect.soft(placeholders(english), english).toEqual(expect.arrayContaining(placeholders(text)));
    }
    for (const [english, text] of Object.entries(editor)) {
      expect.soft(text.includes('$'), english).toBe(english.includes('$'));
    }
  });
});

test('the code uses every text', () => {
  const literals = new Set(NODES.filter(ts.isStringLiteralLike).map(({ text }) => text));
  expect(TEXTS.filter((text) => !literals.has(text))).toEqual([]);
});

test('the code gives a value for each placeholder', () => {
  for (const {
    expression,
    arguments: [text, values],
  } of NODES.filter(ts.isCallExpression)) {
    if (!ts.isIdentifier(expression) || expression.text !== 't') continue;
    if (!text || !ts.isStringLiteralLike(text)) continue;
    if (values && !ts.isObjectLiteralExpression(values)) continue;
    const names = values?.properties.map(({ name }) => (name as ts.Identifier | undefined)?.text) ?? [];
    if (names.includes(undefined)) continue;
    expect.soft(names.sort(), text.text).toEqual(placeholders(text.text));
  }
});

test('the code contains no Chinese', () => {
  const files = SOURCES.filter(({ text }) => /[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/u.test(text));
  expect(files.map(({ fileName }) => fileName)).toEqual([]);
});

test('the Chinese texts use one word for each thing', () => {
  const texts = Object.values(CATALOGUES.find(({ language }) => language === 'zh')?.texts ?? {});
  expect(texts).toContain('新建服务');
  expect(texts.filter((text) => /^创建(?!者|$)/.test(text))).toEqual([]);
});

test('only the user names that Pharos gives are translated', () => {
  const names = ['(operator)', '(server)', 'link old', 'operator'];
  expect(names.map(translator('zh').user)).toEqual(['（本机运维）', '（服务端）', '同步任务 old', 'operator']);
});

test('a further language needs only its catalogue', { timeout: 30_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'translations'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const entry = (id: string, text: string) => `msgid ${JSON.stringify(id)}\nmsgstr ${JSON.stringify(text)}\n`;
  const entries = [
    entry('', 'Language: de_DE\nX-Native-Name: Pseudo\n'),
    ...TEXTS.map((text) => entry(text, `«${text}»`)),
  ];
  writeFileSync(join(folder, 'qps.po'), entries.join('\n'));

  const { module: i18n } = await runnerImport<typeof import('.')>(join(TOP, 'i18n/index.ts'), {
    plugins: [provideCatalogues(folder)],
  });

  expect(i18n.catalogueAfter('en')).toMatchObject({ language: 'qps', name: 'Pseudo' });
  expect(JSON.stringify(i18n.catalogueOf('qps').antd)).toContain('Abbrechen');
  const t = i18n.translator('qps');
  expect(t('Line {line}', { line: 7 })).toBe('«Line 7»');
  const response = { reason: 'full', reasonZh: '已满', reasonQps: '«full»' };
  expect(t.field(response, 'reason')).toBe('«full»');
  expect(t.error({ en: 'full', ...{ qps: '«full»' } })).toBe('«full»');
  expect(t.field({ reason: 'of an older node' }, 'reason')).toBe('of an older node');
});
