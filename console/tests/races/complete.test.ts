import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RACES } from './all';

const SOURCES = new URL('../../src/', import.meta.url).pathname;

const DIALOG =
  /<(Form|Text|Gray|Transfer)?Dialog[\s<](?!\|)|<Modal\b|<Popconfirm\b|<Drawer\b|\bconfirm\(\{|\bmodal\.\w+\(/g;

test('each dialog has a race in two windows, or a reason why it needs none', () => {
  const lacking = globSync('**/*.{ts,tsx}', { cwd: SOURCES }).filter((file) => {
    const dialogs = readFileSync(SOURCES + file, 'utf8').match(DIALOG) ?? [];
    return dialogs.length > (RACES[file]?.length ?? 0);
  });
  expect(lacking).toEqual([]);
});
