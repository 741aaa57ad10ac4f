import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { provideCatalogues } from './catalogues.js';
import { listLicenses } from './licenses';

/**
 * Replaces each file in `assets` by its compressed form, which the server sends as it is. The page
 * itself stays text, because the server writes a new nonce into it for each request.
 */
function compressAssets(): Plugin {
  return {
    name: 'compress-assets',
    apply: 'build',
    async closeBundle() {
      const folder = join(import.meta.dirname, 'dist', 'assets');
      for (const name of await readdir(folder)) {
        const file = join(folder, name);
        await writeFile(`${file}.gz`, await promisify(gzip)(await readFile(file), { level: 9 }));
        await rm(file);
      }
    },
  };
}

export default defineConfig({
  base: './',
  html: { cspNonce: '__NONCE__' },
  build: {
    target: 'es2022',
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 2000,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    // The marks of server components in libraries mean nothing here.
    rolldownOptions: { onLog: (level, log, handle) => log.code !== 'MODULE_LEVEL_DIRECTIVE' && handle(level, log) },
  },
  plugins: [provideCatalogues(), compressAssets(), listLicenses()],
  test: { include: ['src/**/*.test.ts', 'tests/races/*.test.ts'] },
});
