import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { name, version } from './package.json';

/** A bundled library, as Vite reports it. */
interface Library {
  name: string;
  version: string;
  identifier?: string;
  text?: string;
}

const REPORT = 'licenses/libraries.json';

const section = (library: Library) =>
  `## ${library.name} ${library.version} (${library.identifier ?? 'no licence named'})\n\n` +
  `${library.text ?? 'Its package has no licence file.'}\n`;

const component = (library: Library) => ({
  type: 'library',
  name: library.name,
  version: library.version,
  purl: `pkg:npm/${library.name.replace('@', '%40')}@${library.version}`,
  licenses: library.identifier === undefined ? [] : [{ expression: library.identifier }],
});

/**
 * Writes the licences of the bundled libraries and their CycloneDX list into `dist/licenses`.
 * `npm sbom` would also list what the bundler leaves out, and Debian's npm lacks it.
 */
export function listLicenses(): Plugin {
  return {
    name: 'list-licenses',
    apply: 'build',
    config: () => ({ build: { license: { fileName: REPORT } } }),
    async closeBundle() {
      const dist = join(import.meta.dirname, 'dist');
      const libraries = JSON.parse(await readFile(join(dist, REPORT), 'utf8')) as Library[];
      await rm(join(dist, REPORT));
      const texts = ['# Libraries in the web console\n', ...libraries.map(section)];
      await writeFile(join(dist, 'licenses/console.md'), texts.join('\n'));
      const list = {
        bomFormat: 'CycloneDX',
        specVersion: '1.6',
        metadata: { component: { type: 'application', name, version } },
        components: libraries.map(component),
      };
      await writeFile(join(dist, 'licenses/console.cdx.json'), JSON.stringify(list, null, 2));
    },
  };
}
