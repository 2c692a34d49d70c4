import assert from 'node:assert/strict';
import {test} from 'node:test';
import {BadRequest, TooLarge, UnknownName} from 'redtier';
import {eventually, redtier} from './support.js';

const cache = redtier.cache('products');

test('keys stay text', async () => {
  const keys = ['.', '..', 'a/b', 'a%2Fb', '../x', 'a b', 'a+b', 'a?b=c#d', 'ä😀', 'a\r\nb', 7];
  for (const key of keys) assert.equal(await cache.put(key, [key]), true);
  assert.deepEqual(await Promise.all(keys.map(key => cache.get(key))), keys.map(key => [key]));
  assert.equal(await cache.invalidate('..'), true);
  assert.deepEqual([await cache.get('..'), await cache.get('.')], [undefined, ['.']]);
});

test('ttl, tags and purge', async () => {
  await cache.put('brief', 1, {ttl: 50});
  await eventually(async () => await cache.get('brief') === undefined);
  await cache.put('tagged', 1, {tags: ['green', 'tea']});
  await cache.put('plain', 0);
  assert.equal(await redtier.invalidateTags(['tea']), true);
  assert.deepEqual([await cache.get('tagged'), await cache.get('plain')], [undefined, 0]);
  assert.equal(await cache.purge(), true);
  assert.equal(await cache.get('plain'), undefined);
});

test('bad input', async () => {
  await assert.rejects(cache.get(''), /key is empty/);
  await assert.rejects(cache.get(undefined), /type undefined/);
  await assert.rejects(cache.put('k', 1, {tags: 'tea'}), /one string/);
  await assert.rejects(cache.put('k', {ids: new Set([1])}), /Set\] would be lost/);
  await assert.rejects(cache.put('k', 1, {ttl: 'soon'}), BadRequest);
  await assert.rejects(cache.get('k'.repeat(100_000)), BadRequest);
  await assert.rejects(cache.put('k', 'x'.repeat(20 << 20)), TooLarge);
  await assert.rejects(redtier.cache('prodcuts').get('k'), UnknownName);
});

test('bulk calls split many keys', async () => {
  const values = new Map([...Array(10_001).keys(), '..', 'a/"b', '__proto__'].map(key => [key, [key]]));
  assert.deepEqual(await cache.putAll(values, {ttl: '10m'}), []);
  assert.deepEqual([...await cache.getAll(['missing', ...values.keys()])], [...values]);
  assert.equal(await cache.invalidateAll(values.keys()), true);
  assert.equal((await cache.getAll(values.keys())).size, 0);
  assert.deepEqual([await cache.getAll([]), await cache.putAll({}), await cache.invalidateAll([])], [new Map(), [], true]);
});

test('bulk calls split large values', async () => {
  const values = Object.fromEntries(Array.from({length: 45}, (_, index) => [`large-${index}`, 'ä'.repeat(100_000)]));
  assert.deepEqual(await cache.putAll(values), []);
  assert.deepEqual([...await cache.getAll(Object.keys(values))].map(([key, value]) => value === values[key]), Array(45).fill(true));
});
