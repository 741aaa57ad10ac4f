import { defineConfig } from 'vitest/config';

/** A test only takes minutes where other tests leave its browser hardly any processor time. */
const TIMEOUT_MILLIS = 600_000;

/** Tests in a browser. `ConsoleTest` of the module testkit starts the nodes that they need. */
export default defineConfig({
  test: {
    include: ['tests/*.browser.ts'],
    fileParallelism: false,
    isolate: false, // loads Playwright once for all files
    testTimeout: TIMEOUT_MILLIS,
    hookTimeout: TIMEOUT_MILLIS,
    bail: 1,
  },
});
