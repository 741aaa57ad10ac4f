import { expect, onTestFinished, test } from 'vitest';
import { findBarriers, screenshot } from './browser';
import { registerOverGrpc } from './grpc';
import { answer, button, configIn, publish, read, withBrowser } from './shared';

const open = withBrowser();

test('a held lock is listed', async () => {
  const lockInstance = { key: '<b>nightly', lockType: 'NACOS_LOCK', expiredTime: 600_000 };
  const acquire = { lockOperationEnum: 'ACQUIRE', lockInstance };
  onTestFinished(await registerOverGrpc('public', 'job', 81, [['LockOperationRequest', acquire]]));

  const page = await open('locks');
  // The row has the address of the holder, the duration of the lease, and the time left.
  await page.getByRole('row', { name: /<b>nightly.* \d+\.\d+\.\d+\.\d+ 600 \d+ 0$/ }).waitFor();
  await screenshot(page, 'locks');
  expect(await findBarriers(page, 'main')).toEqual([]);
});

test('an administrator turns encryption on and off', async () => {
  const secret = configIn('public', 'cipher-db');
  await publish(secret, { content: 'password' });

  const page = await open('encryption', { locale: 'zh-CN' });
  await button(page, '加密').click();
  await answer(page, '加密');
  await page.getByText('已用密钥').waitFor();
  await screenshot(page, 'encryption-zh');
  expect(await findBarriers(page, 'main')).toEqual([]);
  await button(page, '解密').click();
  await answer(page, '解密');
  await page.getByText('加密未开启').waitFor();
  expect(await read(secret)).toMatchObject({ content: 'password' });
});
