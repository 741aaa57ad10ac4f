import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:http2';
import { createConnection } from 'node:net';
import { expect, vi } from 'vitest';
import { data, WAIT, type Config } from './shared';

/** Encodes a field of Protocol Buffers with a length below 16,384. */
function field(number: number, value: Buffer): Buffer {
  const { length } = value;
  const size = length < 128 ? [length] : [128 + (length % 128), Math.floor(length / 128)];
  return Buffer.concat([Buffer.from([number * 8 + 2, ...size]), value]);
}

/** Encodes a payload of Nacos as a gRPC message. */
function message(type: string, body: object, ip?: string): Buffer {
  const payload = Buffer.concat([
    field(2, Buffer.concat([field(3, Buffer.from(type)), ...(ip ? [field(8, Buffer.from(ip))] : [])])),
    field(3, field(2, Buffer.from(JSON.stringify(body)))),
  ]);
  const head = Buffer.alloc(5);
  head.writeUInt32BE(payload.length, 1);
  return Buffer.concat([head, payload]);
}

/** Connects a client, which may report another address than 127.0.0.1. */
async function connectOverGrpc(setUp: object, ip?: string) {
  const { nodes } = await data<{ nodes: { grpcPort: number }[] }>('GET', 'v3/console/ops/cluster', {});
  const socket = createConnection(nodes[0]?.grpcPort ?? 0, '127.0.0.1');
  const session = connect('http://127.0.0.1', { createConnection: () => socket });
  const open = (path: string) =>
    session.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      te: 'trailers',
    });
  const stream = open('/BiRequestStream/requestBiStream').resume();
  stream.write(message('ConnectionSetupRequest', setUp, ip));
  // Sends signs of life, because the node disconnects a silent client.
  const checks = setInterval(() => {
    stream.write(message('ClientDetectionResponse', { resultCode: 200, requestId: '0' }));
  }, 2000);
  // The node refuses requests until it has read the set-up.
  const ask = (type: string, body: object, expected = '"resultCode":200') =>
    vi.waitFor(async () => {
      const answer = await once(open('/Request/request').end(message(type, body)), 'data');
      expect(String(answer[0])).toContain(expected);
    }, WAIT);
  const close = (ending: 'orderly' | 'broken') => {
    clearInterval(checks);
    if (ending === 'broken') socket.destroy();
    else session.destroy();
  };
  return { stream, ask, close };
}

/**
 * Registers an instance as an unnamed gRPC client, sends further requests, and returns how to
 * disconnect. A broken connection ends without an orderly close. The connection comes from 127.0.0.1,
 * so a client whose instance has another IP address looks as if it were behind a proxy.
 */
export async function registerOverGrpc(
  namespace: string,
  serviceName: string,
  port: number,
  further: [type: string, body: object][] = [],
  ending: 'orderly' | 'broken' = 'orderly',
  ip = '127.0.0.1',
) {
  const { ask, close } = await connectOverGrpc({ labels: { module: 'naming' } });
  await ask('InstanceRequest', {
    type: 'registerInstance',
    namespace,
    groupName: 'DEFAULT_GROUP',
    serviceName,
    instance: { ip, port },
  });
  for (const [type, body] of further) await ask(type, body, '"resultCode"');
  return () => close(ending);
}

/** Listens as a client that has these contents and returns them when it is asked. Returns how to disconnect. */
export async function cacheOverGrpc(ip: string, clientVersion: string, contents: [Config, string][]) {
  const { stream, ask, close } = await connectOverGrpc({ clientVersion, labels: { module: 'config' } }, ip);
  const cached = contents.map(([{ dataId, groupName: group, namespaceId: tenant }, content]) => ({
    listened: { dataId, group, tenant, md5: createHash('md5').update(content).digest('hex') },
    key: `${dataId}+${group}+${tenant}`,
    content,
  }));
  stream.on('data', (pushes: Buffer) => {
    for (const [, requestId, key] of String(pushes).matchAll(/"requestId":"(\d+)","metricsKeys".*?"key":"(.*?)"/g)) {
      const metricValues = cached
        .filter((one) => one.key === key)
        .map((one) => [one.key, `${one.content}:${one.listened.md5}`]);
      const metrics = { client: JSON.stringify({ metricValues: Object.fromEntries(metricValues) as object }) };
      stream.write(message('ClientConfigMetricResponse', { resultCode: 200, requestId, metrics }));
    }
  });
  await ask('ConfigBatchListenRequest', { configListenContexts: cached.map((one) => one.listened) });
  return () => close('orderly');
}
