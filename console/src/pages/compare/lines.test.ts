import { expect, test } from 'vitest';
import { joinLines, looksSpecific, pairLines } from './lines';

test('neighbouring keys are selected separately, and the target keeps its line endings', () => {
  const target = 'gone=1\r\nurl=a\r\nlimit=1\r\n';
  const lines = pairLines(target, 'url=b\nnew=1\nlimit=2\n');
  expect(joinLines(lines, new Set([1]), target)).toBe('url=a\r\nnew=1\r\nlimit=2\r\n');
});

test('all changes give the source, and no changes give the target', () => {
  const texts = ['', 'a=1', 'a=2\n', 'b=1\na=3', 'x\n\ny\na=1\na=2', 'a:\n  b: 1\nb: 2\n'];
  for (const target of texts) {
    for (const source of texts) {
      const lines = pairLines(target, source);
      expect(joinLines(lines, new Set(), target)).toBe(source);
      expect(joinLines(lines, new Set(lines.keys()), target)).toBe(target);
    }
  }
});

test('addresses, credentials and names of environments look specific', () => {
  const specific = ['db=jdbc:h2:mem', '- 10.0.0.1', '"password": "x",', 'q: a_dev', 'z=eu-west'];
  const general = ['limit: 5', 'server:', 'kind: device', 'test-on-borrow: true', '# http://a.b'];
  expect([...specific, ...general].filter((one) => looksSpecific(one, ['eu-west']))).toEqual(specific);
});
