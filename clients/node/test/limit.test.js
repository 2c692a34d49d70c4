import assert from 'node:assert/strict';
import {test} from 'node:test';
import {redtier} from './support.js';

test('decisions', async () => {
  const check = cost => redtier.limit('exports').check('acme', {cost});
  const [allowed, rejected, hopeless] = [await check(60), await check(60), await check(101)];
  assert.deepEqual([allowed.allowed, rejected.allowed, hopeless.allowed], [true, false, false]);
  assert.equal(allowed.remaining, 40);
  assert.ok(allowed.headers.RateLimit && rejected.retryAfter > 0);
  assert.equal(hopeless.retryAfter, undefined);
});

test('a check waits for its turn', async () => {
  const paced = redtier.limit('paced');
  let skipped;
  do skipped = await paced.check(1, {wait: false}); while (!skipped.delay);
  await paced.check(1);
  // Without the wait, three turns of 500 ms would be ahead of this one.
  assert.ok((await paced.check(1, {wait: false})).delay < 750);
});
