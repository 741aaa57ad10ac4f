import { expect, onTestFinished, test } from 'vitest';
import { cacheOverGrpc } from './grpc';
import { look } from './look';
import { answer, button, configIn, dialog, read, WAIT, withBrowser, type Config } from './shared';

const open = withBrowser();
const namespaceId = 'lost';
const agreed = configIn(namespaceId, 'agreed.yaml');
const gray = configIn(namespaceId, 'gray.yaml');
const ofGo = configIn(namespaceId, 'go.yaml');

async function run(ip: string, sdk: 'Java' | 'Go', contents: [Config, string][]) {
  onTestFinished(await cacheOverGrpc(ip, `Nacos-${sdk}-Client:v2.3.0`, contents));
}

test('recovers from the finding, lets the operator choose, and discards the rest', async () => {
  await run('127.0.2.1', 'Java', [
    [agreed, 'name: 订单\r\n'],
    [gray, 'pool: 10\n'],
  ]);
  await run('127.0.2.2', 'Java', [[gray, 'pool: 99\n']]);
  await run('127.0.2.3', 'Go', [
    [gray, 'pool: 10\n'],
    [ofGo, 'only: go\n'],
  ]);

  const page = await open('');
  await page.getByRole('link', { name: 'Recover from applications' }).waitFor(WAIT);
  await look(page, 'recovery-finding');
  await page.getByRole('link', { name: 'Recover from applications' }).click();
  const row = (config: Config) => page.getByRole('row').filter({ hasText: config.dataId });
  await row(agreed).getByText('Is created').waitFor();
  await row(gray).getByText('Choose a version').waitFor();
  await row(gray).getByText('127.0.2.1, 127.0.2.3').waitFor();
  await row(ofGo).getByText('only the Java SDK 2.0 or later can return its contents').waitFor();
  await look(page, 'recovery');

  const chinese = await open('recovery', { locale: 'zh-CN' });
  await chinese.getByText('只有 2.0 及以上版本的 Java SDK 能交回内容').waitFor();
  await look(chinese, 'recovery-zh');
  await button(chinese, '恢复 1 个 …').click();
  await look(chinese, 'recovery-question-zh');
  await chinese.close();

  await row(gray).getByRole('button', { name: 'Show the content' }).first().click();
  await dialog(page).getByText('pool: 10').waitFor();
  await look(page, 'recovery-content');
  await answer(page, 'Close');
  await row(gray).getByRole('checkbox').first().check();
  await button(page, 'Recover 2 …').click();
  await dialog(page).getByText('These namespaces are created: lost').waitFor();
  expect(await read(agreed)).toBeNull();
  await answer(page, 'Recover');
  await page.getByText('has recovered 2 configurations in lost').waitFor();
  await row(agreed).waitFor({ state: 'detached' });
  expect(await read(agreed)).toMatchObject({ content: 'name: 订单\r\n', type: 'yaml' });
  expect(await read(gray)).toMatchObject({ content: 'pool: 10\n' });

  await row(ofGo).getByRole('button', { name: 'Discard …' }).click();
  await answer(page, 'Discard the copies');
  await page.getByText('No configuration is held.').waitFor();
  await dialog(page).waitFor({ state: 'detached' });
  await look(page, 'recovery-done');
});
