import assert from 'node:assert/strict';
import {once} from 'node:events';
import {suite, test} from 'node:test';
import {setTimeout as sleep} from 'node:timers/promises';
import {LockLost, LockNotAcquired, Redtier} from 'redtier';
import {deleteInRedis, redtier, startRelay} from './support.js';

const tokenOf = (name, key, wait = false) => redtier.lock(name, key, held => held.fencingToken, {wait});

suite('locks', {concurrency: true}, () => {
  test('a lock and its waiter outlast the lease', async () => {
    let waiter;
    const token = await redtier.lock('brief', '../a', async held => {
      waiter = tokenOf('brief', '../a', true);
      await sleep(3000);
      held.check();
      await assert.rejects(tokenOf('brief', '../a'), LockNotAcquired);
      return held.fencingToken;
    });
    assert.ok(await waiter > token);
  });

  test('an error releases the lock', async () => {
    await assert.rejects(redtier.lock('checkout', 'failing', () => Promise.reject(new Error('work'))), /work/);
    await tokenOf('checkout', 'failing');
  });

  test('the holder learns that Redis has lost the lock', () => assert.rejects(redtier.lock('brief', 'removed', held => {
    deleteInRedis('*removed*');
    return once(held.signal, 'abort');
  }), LockLost));

  test('work that the signal aborts rejects with LockLost', () => assert.rejects(redtier.lock('brief', 'aborted', held => {
    deleteInRedis('*aborted*');
    return sleep(60_000, undefined, {signal: held.signal});
  }), LockLost));

  test('the lock expires while the sidecar is silent', async t => {
    const relay = await startRelay(t);
    await assert.rejects(new Redtier({url: relay.url}).lock('brief', 'silent', async held => {
      relay.silent = true;
      await tokenOf('brief', 'silent', true);
      assert.equal(held.lost, true);
      relay.silent = false;
    }), LockLost);
  });
});

test('work that blocks the event loop sees the expiry', () => assert.rejects(redtier.lock('brief', 'blocked', held => {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2100);
  assert.equal(held.lost, true);
}), LockLost));
