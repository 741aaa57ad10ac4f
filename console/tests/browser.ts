import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import axe from 'axe-core';
import { chromium, type Browser, type Page } from 'playwright-core';

/** A running node. */
export interface TestNode {
  /** Address of the console, with a slash at the end. */
  url: string;
  pid: number;
}

const SCREENSHOTS = new URL('../screenshots/', import.meta.url).pathname;

/** Returns the nodes that the environment names. */
export const nodes = (): TestNode[] => JSON.parse(process.env['PHAROS_NODES'] ?? '[]') as TestNode[];

/** Starts the Chromium on the PATH, without its own traffic; the headless shell needs less CPU. */
export function openBrowser(): Promise<Browser> {
  const search = 'command -v chromium-headless-shell || command -v chromium || command -v google-chrome';
  const found = execFileSync('sh', ['-c', search]);
  return chromium.launch({
    executablePath: found.toString().trim(),
    args: [
      '--disable-gpu',
      // A page lives for seconds, in which optimizing its scripts costs more than it gains.
      '--js-flags=--disable-optimizing-compilers',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });
}

/** Opens a page, and collects what the browser complains about. */
export async function openPage(browser: Browser, locale = 'en-US'): Promise<[Page, string[]]> {
  const context = await browser.newContext({
    viewport: { width: 1280, height: 800 },
    locale,
    colorScheme: 'light',
    reducedMotion: 'reduce',
  });
  // Playwright's 30 s are too short for a page that starts beside other tests.
  context.setDefaultTimeout(60_000);
  const page = await context.newPage();
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(error.message));
  await page.exposeFunction('report', (problem: string) => problems.push(problem));
  await page.addInitScript(() => {
    addEventListener('securitypolicyviolation', (event) => {
      const { effectiveDirective, sourceFile, lineNumber, columnNumber } = event;
      // Chromium itself gives a style to text that is inserted into an editor.
      if (effectiveDirective === 'style-src-attr' && sourceFile === '') return;
      const target = event.target instanceof Element ? event.target.outerHTML.slice(0, 200) : '';
      const { report } = globalThis as unknown as { report: (problem: string) => void };
      report(`${effectiveDirective} ${sourceFile}:${lineNumber}:${columnNumber} ${target}`);
    });
  });
  return [page, problems];
}

/**
 * Metadata of an ephemeral instance that stays without heartbeats. A persistent one would make the
 * node connect to its address.
 */
export const LASTING = {
  'preserved.heart.beat.timeout': '86400000',
  'preserved.ip.delete.timeout': '86400000',
};

/**
 * Returns what keeps people with a screen reader or weak eyes from using a part of the page.
 *
 * @param part selector of the part
 */
export async function findBarriers(page: Page, part = ':root'): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source);
  return page.evaluate(async (selector) => {
    const { axe: checker } = globalThis as unknown as { axe: typeof axe };
    const { violations } = await checker.run(selector, { resultTypes: ['violations'] });
    return violations.flatMap(({ id, nodes: found }) => found.map(({ html }) => `${id}: ${html}`));
  }, part);
}

/** Presses Tab until an element has the focus. */
export async function tabTo(page: Page, selector: string): Promise<void> {
  for (let presses = 0; presses < 80; presses++) {
    await page.keyboard.press('Tab');
    if (await page.evaluate((wanted) => document.activeElement?.matches(wanted), selector)) return;
  }
  throw new Error(`Tab does not reach ${selector}`);
}

/**
 * Waits until a page has shown its data for five frames, because new data can make the page request
 * more. The predicate must not return a promise, which Playwright would count as true.
 */
export async function settle(page: Page): Promise<void> {
  await page.waitForFunction(
    (quiet) => {
      const loading = 'main[aria-busy=true], .ant-spin-section, .ant-skeleton';
      const isLoading = !document.querySelector('h1') || document.querySelector(loading) !== null;
      quiet.frames = isLoading ? 0 : quiet.frames + 1;
      return quiet.frames > 5;
    },
    { frames: 0 },
  );
}

/** Takes a picture once the page has settled. */
export async function screenshot(page: Page, name: string): Promise<void> {
  await settle(page);
  mkdirSync(SCREENSHOTS, { recursive: true });
  await page.screenshot({ path: `${SCREENSHOTS}${name}.png` });
}

/** Takes a picture of the first page, as a failed test has left it. */
export async function screenshotFailure(browser: Browser, test: string): Promise<void> {
  const path = `${SCREENSHOTS}failed-${test.replace(/\W+/g, '-')}.png`;
  await browser.contexts()[0]?.pages()[0]?.screenshot({ path });
}
