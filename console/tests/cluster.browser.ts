import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { nodes, openBrowser, openPage, screenshot } from './browser';
import { answer, append, button } from './shared';

const WAIT = { timeout: 60_000, interval: 100 };

let browser: Browser;

beforeAll(async () => {
  browser = await openBrowser();
});

afterAll(() => browser.close());

interface Shown {
  nodes: { address: string; role: string; self: boolean; reachable: boolean }[];
}

/** Returns the address of the leader that a node knows. */
async function leaderAt(url: string): Promise<string | undefined> {
  const response = await fetch(`${url}v3/console/ops/cluster`);
  const { data } = (await response.json()) as { data: Shown };
  return data.nodes.find((node) => node.role === 'LEADER' && node.reachable)?.address;
}

/**
 * Keeps a page from asking again at intervals, so that only events bring news. A limit of time would
 * show that as well, but a browser without processor time cannot keep one.
 */
const withoutPolls = (page: Page) =>
  page.addInitScript(() => {
    globalThis.setInterval = (() => 0) as unknown as typeof setInterval;
  });

/** Three English words in a row. */
const ENGLISH_SENTENCE = /[a-z]{2,} [a-z]+ [a-z]{2,}/i;

/** Returns the visible text without the commands that it suggests, which are never translated. */
const prose = async (part: Locator) => (await part.innerText()).replace(/pharos [ -~]+/g, '');

test('the page of another node shows the new leader, and then the lost majority', async () => {
  const all = nodes();
  const before = await vi.waitUntil(() => leaderAt(all[0]?.url ?? ''), WAIT);
  const leader = all.find((node) => node.url.includes(`:${before.split(':')[1] ?? ''}/`));
  const other = all.find((node) => node !== leader);
  if (!leader || !other) throw new Error(`no leader among ${JSON.stringify(all)}`);

  const [page] = await openPage(browser);
  await withoutPolls(page);
  await page.goto(`${other.url}#/cluster`);
  const shown = page.locator('tr:has([data-role=LEADER]) .address');
  const release = await page.locator('.side .release').innerText();
  await page
    .getByRole('cell', { name: release.replace('Pharos ', ''), exact: true })
    .first()
    .waitFor();
  await shown.waitFor();
  await page.locator('[data-connection=live]').waitFor();
  // Each node shows its memory and its disk.
  await expect.poll(() => page.locator('main .share').count(), WAIT).toBe(2 * all.length);
  await screenshot(page, 'three-nodes');

  process.kill(leader.pid, 'SIGKILL');
  await page.locator(`tr:has([data-role=LEADER]):not(:has-text("${before}"))`).waitFor();
  await page.getByText('Unreachable', { exact: true }).waitFor();
  await screenshot(page, 'leader-killed');

  await page.goto(`${other.url}#/configs/edit?namespaceId=public&dataId=any.txt&tab=listeners`);
  await page.getByText(`their listeners are not counted: ${before}`).waitFor();
  await page.getByRole('link', { name: 'Cluster' }).click();

  // The port of the surviving node stands for a provider that is healthy.
  const provider = `serviceName=db&ip=127.0.0.1&port=${new URL(other.url).port}&ephemeral=false`;
  await vi.waitUntil(async () => (await fetch(`${other.url}v1/ns/instance?${provider}`, { method: 'POST' })).ok, WAIT);

  await vi.waitUntil(async () => {
    const config = 'dataId=outage.txt&group=DEFAULT_GROUP&content=before';
    return (await fetch(`${other.url}v1/cs/configs?${config}`, { method: 'POST' })).ok;
  }, WAIT);

  process.kill(all.find((node) => node !== leader && node !== other)?.pid ?? NaN, 'SIGKILL');
  // One cause gives one box, and the steps of a disaster recovery are folded away.
  const outage = page.locator('.ant-alert-error', { hasText: '2 of 3 members are unreachable' });
  await outage.getByText('What to do').waitFor();
  await expect.poll(() => page.locator('.ant-alert-error').count(), WAIT).toBe(1);
  await page.getByRole('status').getByText('Degraded').waitFor();
  const recovery = outage.getByText('pharos cluster recover');
  expect(await recovery.isVisible()).toBe(false);
  await screenshot(page, 'no-majority');
  await outage.getByText('All details').click();
  await recovery.waitFor();
  await page.getByRole('link', { name: 'Services' }).click();
  const banner = page.locator('[data-refused=all]');
  await banner.getByText('Configurations, namespaces, persistent instances').waitFor();
  await banner.getByText(/out of date since .* ago/).waitFor();
  await page.getByText('(last known health)').waitFor();
  await page.getByRole('link', { name: 'db', exact: true }).click();
  await page.getByText(/Health unknown. Last known, at .*: Healthy/).waitFor();
  await screenshot(page, 'no-majority-service');
  await page.getByRole('button', { name: '中文' }).click();
  await banner.getByText('3 个节点中 1 个可达，至少需要 2 个').waitFor();
  await expect.poll(() => banner.innerText(), WAIT).not.toMatch(/\b(?!Leader)[a-z]{3}/i);
  await page.getByRole('link', { name: /集群$/ }).click();
  await page.locator('.findings').getByText('3 个节点中 2 个不可达').waitFor();
  await screenshot(page, 'no-majority-zh');
  await expect.poll(() => prose(page.locator('main')), WAIT).not.toMatch(ENGLISH_SENTENCE);

  await page.getByRole('link', { name: '配置加密' }).click();
  await page.getByText('加密未开启').waitFor();
  await page.getByText('这里显示的是它最后已知的状态').waitFor();

  // A refused publication is explained in Chinese too.
  await page.goto(`${other.url}#/configs/edit?namespaceId=public&dataId=outage.txt`);
  await append(page, ' and after');
  await button(page, '发布…').click();
  await answer(page, '发布');
  const refusal = page.locator('.ant-message, .ant-notification, [role=dialog]');
  const noLeader = refusal.getByText(/没有 Leader：|请求仍有可能已成功/).first();
  await noLeader.waitFor();
  expect(await prose(noLeader)).not.toMatch(ENGLISH_SENTENCE);
  await page.goto(`${other.url}#/cluster`);

  process.kill(other.pid, 'SIGKILL');
  await page.locator('[data-offline]').getByText('页面上的数据可能已过期').waitFor();
  await page.getByText('各节点的状态未知').waitFor();
  expect(await page.getByText('3 个节点中 1 个可达', { exact: true }).count()).toBe(0);
  await screenshot(page, 'offline-zh');
});
