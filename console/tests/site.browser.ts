import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { LASTING, screenshot } from './browser';
import { call, configIn, listen, pathOf, publish, url, WAIT, withBrowser } from './shared';

const open = withBrowser();

test('the console opens without a slash behind a proxy that renames its path', async () => {
  const proxy = createServer((from, to) => {
    const target = new URL((from.url ?? '').replace(/^\/registry/, '/nacos'), url);
    // By default, nginx replaces the Host header and rewrites a Location in this way.
    const headers = { ...from.headers, host: target.host };
    const forwarded = request(target, { method: from.method, headers }, (answer) => {
      answer.headers.location &&= answer.headers.location.replace(url, '/registry/');
      answer.pipe(to.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    from.pipe(forwarded);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => proxy.close().closeAllConnections());
  await once(proxy, 'listening');
  const renamed = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/registry`;

  const page = await open('overview');
  await page.goto(`${renamed}#/services`, { waitUntil: 'commit' });
  await page.getByRole('heading', { name: 'Services' }).waitFor();
  expect(page.url()).toContain(`${renamed}/#/services`);
});

test('the AI registries have no page while they are off', async () => {
  const page = await open('ai');
  await page.getByRole('heading', { name: 'Overview' }).waitFor();
  await page.getByRole('link', { name: 'Locks' }).waitFor();
  expect(await page.getByRole('link', { name: 'AI registry' }).count()).toBe(0);
});

test('each unnamed listener has its own row, with the services at its address', async () => {
  const config = configIn('public', 'unnamed.txt');
  await publish(config, { content: 'a' });
  const instance = { serviceName: 'orders', ip: '127.0.7.1', port: '80', metadata: JSON.stringify(LASTING) };
  await call('POST', 'v1/ns/instance', instance);
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  void listen(config, instance.ip, stop.signal, { 'Client-AppName': 'unknown' });
  void listen(config, instance.ip, stop.signal, { 'Client-AppName': 'unknown' });

  const page = await open(`${pathOf(config)}&tab=listeners`);
  const rows = page.getByRole('row', { name: /Services at this address: orders.*127\.0\.7\.1:\d+/ });
  await expect.poll(() => rows.count(), WAIT).toBe(2);
  await screenshot(page, 'unnamed-listeners');
});
