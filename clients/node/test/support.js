// What the tests share. ClientsIT starts their sidecar and Redis, and declares their policies.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {once} from 'node:events';
import {connect, createServer} from 'node:net';
import {setTimeout as sleep} from 'node:timers/promises';
import {Redtier} from 'redtier';

const sidecarPort = Number(new URL(process.env.REDTIER_API_URL).port);
export const redtier = new Redtier();
/** A port that is reserved for these tests, and on which nothing listens. */
export const reservedPort = Number(process.env.TEST_RESERVED_PORT);
export const absentUrl = `http://127.0.0.1:${reservedPort}`;

export async function eventually(condition) {
  const deadline = performance.now() + 60_000;
  while (!await condition()) {
    assert.ok(performance.now() < deadline, 'the condition did not become true');
    await sleep(20);
  }
}

export function deleteInRedis(pattern) {
  const script = "for _, key in ipairs(redis.call('KEYS', ARGV[1])) do redis.call('DEL', key) end";
  execFileSync('redis-cli', ['-u', process.env.TEST_REDIS_URL, 'EVAL', script, '0', pattern]);
}

/** Forwards connections to the sidecar, and can lose responses. */
export async function startRelay(test, port = 0) {
  const relay = {connections: 0, loseNext: false, silent: false};
  const server = createServer(client => {
    const sidecar = connect(sidecarPort, '127.0.0.1');
    relay.connections++;
    test.after(() => void client.destroy());
    client.on('data', data => relay.silent || sidecar.write(data));
    sidecar.on('data', data => {
      if (relay.loseNext) client.destroy();
      else if (!relay.silent) client.write(data);
      relay.loseNext = false;
    });
    for (const [one, other] of [[client, sidecar], [sidecar, client]]) one.unref().on('error', () => {}).on('close', () => other.destroy());
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  test.after(() => void server.close());
  return Object.assign(relay, {url: `http://127.0.0.1:${server.address().port}`});
}
