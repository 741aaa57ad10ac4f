import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PATTERNS, serverInChinese, userInChinese } from './zhServer';

test.each([
  [
    'change request 7: the publication was interrupted, and nothing was published',
    '变更单 #7：发布被中断，未发布任何配置',
  ],
  ['publish request=7 configs=prod/G/a and 4 more', '发布变更单 #7：prod/G/a 以及另外 4 个'],
  [
    'change-webhook name=ops to=https://a.test format=JSON events=[CONFIG] namespaces=[dev, prod]',
    '修改 Webhook ops：https://a.test，格式 JSON，事件 CONFIG，命名空间 dev, prod',
  ],
  [
    'add-link name=old to=http://a.test:8848/nacos instances=BOTH configurations=FROM',
    '添加链接 old：http://a.test:8848/nacos，实例双向复制，配置从对端复制',
  ],
  [
    'change-link name=old to=http://a.test:80 login=ann instances=NONE configurations=TO namespaces=[dev, prod] services=[a*] fallback=true local-user=bob send-secrets=true',
    '修改链接 old：http://a.test:80，对端用户 ann，实例不复制，配置复制到对端，命名空间 dev, prod，服务 a*，副本仅作后备，本集群用户 bob，发送加密存储的配置',
  ],
  ['overwrite-through-link name=old count=3 first=dev/G/a', '通过链接 old 覆盖 dev/G/a 等 3 个配置'],
  [
    'node a:1: the database b:2/c takes no writes: Connection refused; service discovery still works; try again',
    '节点 a:1：数据库 b:2/c 无法写入（原始错误信息：“Connection refused”）；请在本节点能正常使用数据库后重试',
  ],
  ['start-encryption key=k1', '开启配置加密，密钥为 k1'],
  ['check-syntax namespace=prod off', '关闭命名空间 prod 的语法检查'],
  ['override service=a instance=4 of them weight=2.0', '将服务 a 的 4 个实例的权重设为 2.0'],
])('%s', (english, chinese) => expect(serverInChinese(english)).toBe(chinese));

test('only the user names that Pharos gives are translated', () => {
  const names = ['(operator)', '(server)', 'link old', 'operator'];
  expect(names.map(userInChinese)).toEqual(['（本机运维）', '（服务端）', '链接 old', 'operator']);
});

test.each([
  'change request 7: something new has happened',
  'the database a:3306 cannot be reached: connection refused; try again later',
])('an unknown text is not translated in parts: %s', (english) =>
  expect(serverInChinese(english)).toBe(english),
);

/** Returns the server's Java code, with the texts that are split over lines joined again. */
function serverSources(): string {
  return ['core', 'server']
    .map((module) => join(import.meta.dirname, '../../..', module, 'src/main/java'))
    .flatMap((top) =>
      readdirSync(top, { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.java'))
        .map((name) => readFileSync(join(top, name), 'utf8')),
    )
    .join('\n')
    .replace(/"\s*\+ "/g, '');
}

/** Words that come from texts that an earlier release has stored. */
const FOREIGN = ['changed since it'];

/** Beginnings that the server puts in front of a text at run time. */
const PREFIX = /^(no permission to \w+|no longer) ?/;

test('the server still uses the words that are translated', () => {
  const sources = serverSources();
  const missing = PATTERNS.flatMap(({ source }) => source.replace(/\\./g, '#').split(/[^\w' -]/))
    .map((words) => words.trim().replace(PREFIX, ''))
    .filter((words) => words.split(' ').length > 2 && !FOREIGN.includes(words))
    .filter((words) => !sources.includes(words));
  expect(missing).toEqual([]);
});

test.each(['would undo that', 'a content that parses, or force'])(
  'the server still says "%s", which makes a dialog offer to force the change',
  (words) => expect(serverSources().includes(words)).toBe(true),
);
