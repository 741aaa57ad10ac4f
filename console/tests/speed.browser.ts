// The benchmark of `bench/console`. It prints times, and asserts none of them.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { LASTING, settle } from './browser';
import { call, configIn, createNamespace, pathOf, withBrowser } from './shared';

const SERVICES = 10_000;
const CONFIGS = 100_000;
const WRITERS = 64;
const ROUNDS = 3;
const CONTENT = 'pool.size=20\nretry.attempts=3\n'.repeat(33); // 1 KB

const PAGES = [
  'configs',
  'configs?dataId=app-999',
  pathOf(configIn('public', 'app-500.properties')),
  'requests',
  'compare?namespaceId=public&target=other',
  'search?text=number%3D99999',
  'services',
  'services?name=service-999',
  'services/detail?groupName=DEFAULT_GROUP&serviceName=service-500',
  'ai',
  'locks',
  'clients',
  'cluster',
  'namespaces',
  'access',
  'encryption',
  'webhooks',
  'links',
  'overview',
];

const open = withBrowser();

/** Sends numbered writes in parallel. */
async function writeAll(count: number, write: (index: number) => Promise<string>) {
  let next = 0;
  const writer = async () => {
    while (next < count) expect(await write(next++)).toMatch(/^(ok|true)$/);
  };
  await Promise.all(Array.from({ length: WRITERS }, writer));
}

async function fill(): Promise<void> {
  await createNamespace('other');
  await writeAll(CONFIGS, (index) =>
    call('POST', 'v1/cs/configs', {
      dataId: `app-${index}.properties`,
      group: 'DEFAULT_GROUP',
      content: `number=${index}\n${CONTENT}`,
    }),
  );
  await writeAll(3 * SERVICES, (index) =>
    call('POST', 'v1/ns/instance', {
      serviceName: `service-${index % SERVICES}`,
      ip: `127.1.${index >> 8}.${index & 255}`,
      port: '8080',
      metadata: JSON.stringify(LASTING),
    }),
  );
}

const routeOf = (hash: string) => hash.split('?')[0];

/** Goes to a page as a link does, and returns the milliseconds until the page shows its data. */
async function timeOf(page: Page, path: string): Promise<number> {
  const heading = await page.locator('h1').first().elementHandle();
  const isOtherPage = routeOf(new URL(page.url()).hash) !== routeOf(`#/${path}`);
  const start = performance.now();
  await page.evaluate((hash) => (location.hash = hash), `#/${path}`);
  // The previous page stays visible until the scripts of the next page have loaded.
  if (isOtherPage) await page.waitForFunction((old) => !old.isConnected, heading);
  await settle(page);
  return Math.round(performance.now() - start);
}

/** Returns the compressed size of everything that the page has loaded, in KB. */
const loadedKilobytes = (page: Page) =>
  page.evaluate(() => {
    const loads = ['navigation', 'resource'].flatMap(
      (type) => performance.getEntriesByType(type) as PerformanceResourceTiming[],
    );
    return Math.round(loads.reduce((sum, load) => sum + load.encodedBodySize, 0) / 1000);
  });

test('pages of a node with much data', async () => {
  await fill();
  const times = new Map<string, number[]>();
  const note = (name: string, value: number) => times.set(name, [...(times.get(name) ?? []), value]);
  // Each round has a new browser profile, so it loads the scripts and the data again.
  for (let round = 0; round < ROUNDS; round++) {
    const page = await open('overview');
    await settle(page);
    note('first load, in ms', Math.round(await page.evaluate(() => performance.now())));
    note('first load, in KB', await loadedKilobytes(page));
    for (const path of PAGES) {
      note(path, await timeOf(page, path));
      expect(await page.locator('main .ant-result').allTextContents()).toEqual([]);
    }
    await page.context().close();
  }
  // eslint-disable-next-line no-console -- The table is the result of the benchmark.
  console.table(Object.fromEntries(times));
});
