import { crc32 } from 'node:zlib';

/** Returns a ZIP file without compression. */
export function zipOf(files: Record<string, string>): Buffer {
  const words = (...values: number[]) => Buffer.from(new Uint32Array(values).buffer);
  const local: Buffer[] = [];
  const central: Buffer[] = [];
  for (const [path, text] of Object.entries(files)) {
    const [name, content] = [Buffer.from(path), Buffer.from(text)];
    const head = Buffer.concat([Buffer.alloc(10), words(crc32(content), content.length, content.length, name.length)]);
    const offset = Buffer.concat(local).length;
    local.push(words(0x04034b50), head, name, content);
    central.push(words(0x02014b50), Buffer.alloc(2), head, Buffer.alloc(10), words(offset), name);
  }
  const [entries, directory] = [Buffer.concat(local), Buffer.concat(central)];
  const counts = Object.keys(files).length * 0x10001;
  const end = words(0x06054b50, 0, counts, directory.length, entries.length);
  return Buffer.concat([entries, directory, end, Buffer.alloc(2)]);
}
