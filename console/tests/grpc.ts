import { once } from 'node:events';
import { connect } from 'node:http2';
import { createConnection } from 'node:net';
import { expect, vi } from 'vitest';
import { data, WAIT } from './shared';

/** Encodes a field of Protocol Buffers with a length below 16,384. */
function field(number: number, value: Buffer): Buffer {
  const { length } = value;
  const size = length < 128 ? [length] : [128 + (length % 128), Math.floor(length / 128)];
  return Buffer.concat([Buffer.from([number * 8 + 2, ...size]), value]);
}

/** Encodes a payload of Nacos as a gRPC message. */
function message(type: string, body: object): Buffer {
  const payload = Buffer.concat([
    field(2, field(3, Buffer.from(type))),
    field(3, field(2, Buffer.from(JSON.stringify(body)))),
  ]);
  const head = Buffer.alloc(5);
  head.writeUInt32BE(payload.length, 1);
  return Buffer.concat([head, payload]);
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
  stream.write(message('ConnectionSetupRequest', { labels: { module: 'naming' } }));
  // Sends signs of life, because the node disconnects a silent client.
  const checks = setInterval(() => {
    stream.write(message('ClientDetectionResponse', { resultCode: 200, requestId: '0' }));
  }, 2000);
  const registration = message('InstanceRequest', {
    type: 'registerInstance',
    namespace,
    groupName: 'DEFAULT_GROUP',
    serviceName,
    instance: { ip, port },
  });
  // The node refuses requests until it has read the set-up.
  await vi.waitFor(async () => {
    const answer = await once(open('/Request/request').end(registration), 'data');
    expect(String(answer[0])).toContain('"resultCode":200');
  }, WAIT);
  for (const [type, body] of further) {
    await once(open('/Request/request').end(message(type, body)), 'data');
  }
  return () => {
    clearInterval(checks);
    if (ending === 'broken') socket.destroy();
    else session.destroy();
  };
}
