// ClientsIT runs these tests after it has stopped Redis.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Unavailable} from 'redtier';
import {redtier} from './support.js';

test('a cached function works unless its policy says Fail', async () => {
  assert.deepEqual(await redtier.cache('products').cached(id => [id], {name: 'f'})(1), [1]);
  await assert.rejects(redtier.cache('strict').cached(id => id, {name: 'f'})(1), Unavailable);
});

test('invalidations are pending', async () => {
  const cache = redtier.cache('products');
  assert.deepEqual([await cache.invalidate('k'), await cache.invalidateAll(['k'])], [false, false]);
});
