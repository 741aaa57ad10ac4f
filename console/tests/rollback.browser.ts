import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { look } from './look';
import { answer, configIn, createNamespace, data, dialog, publish, read, WAIT, withBrowser } from './shared';

const open = withBrowser();

const GO_BACK = { name: 'Go back to before this change' };

const summary = (page: Page) => expect.poll(() => dialog(page).getByRole('status').allInnerTexts(), WAIT);

test('the audit trail leads back to before a script that overwrote 30 and deleted 5', async () => {
  await createNamespace('bad-day');
  const configs = Array.from({ length: 35 }, (_, number) => configIn('bad-day', `app-${number}.yaml`));
  const good = { content: 'pool: 10', type: 'yaml', desc: 'tuned', configTags: 'a,b' };
  for (const config of configs) await publish(config, good);
  for (const config of configs.slice(0, 30)) await publish(config, { content: 'oops', srcUser: 'script' });
  for (const config of configs.slice(30)) await data('DELETE', 'v3/console/cs/config', config);

  const page = await open('access?tab=audit&user=script&text=app-0.');
  await page.getByRole('button', GO_BACK).waitFor();
  await look(page, 'audit-go-back');
  await page.getByLabel('Until').fill('2020-01-01T10:00');
  await page.getByText('No such change is recorded.').waitFor();
  await page.getByLabel('Until').fill('');
  await page.getByLabel('Since').fill('2020-01-01T10:00');
  await page.getByRole('button', GO_BACK).click();
  await summary(page).toEqual([expect.stringContaining('5 brought back, 30 changed, 0 removed')]);
  await dialog(page).getByLabel('Only configurations that script has changed').check();
  await summary(page).toEqual([expect.stringContaining('0 brought back, 30 changed, 0 removed')]);
  await dialog(page).getByLabel('Only configurations that script has changed').uncheck();
  await summary(page).toEqual([expect.stringContaining('5 brought back')]);
  await dialog(page).getByText('app-0.yaml', { exact: false }).last().click();
  await dialog(page).getByText('pool: 10').waitFor();
  await look(page, 'go-back');
  await answer(page, 'Go back now');
  await page.getByRole('heading', { name: /Roll back to/ }).waitFor();
  for (const config of configs) expect(await read(config)).toMatchObject(good);
});

test('a recent change leads back in Chinese, and names what the history cannot tell', async () => {
  await createNamespace('recent');
  const config = configIn('recent', 'recent.txt');
  await publish(config, { content: 'good' });
  await publish(config, { content: 'bad' });

  const page = await open('', { locale: 'zh-CN' });
  const goBack = page.getByRole('button', { name: '回到此变更之前' }).first();
  await goBack.waitFor();
  await look(page, 'recent-go-back-zh');
  await goBack.click();
  await dialog(page).getByLabel('撤销此时间起的变更').fill('2020-01-01T10:00');
  await dialog(page)
    .getByText(/recent.txt: .*nacos.config.retention.days/)
    .waitFor();
  await look(page, 'go-back-unknown-zh');

  await page.reload();
  await goBack.click();
  await summary(page).toEqual([expect.stringContaining('找回 0 个，修改 1 个，删除 0 个')]);
  await look(page, 'go-back-zh');
  await answer(page, '立即回滚');
  await expect.poll(async () => (await read(config))?.['content'], WAIT).toBe('good');
});
