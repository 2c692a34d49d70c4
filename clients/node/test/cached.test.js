import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Redtier} from 'redtier';
import {absentUrl, eventually, redtier} from './support.js';

const cache = redtier.cache('products');

test('callers share one load, and get the same shape', async () => {
  let loads = 0;
  const product = cache.cached(async () => [loads++, new Date(0)], {name: 'shared', tags: id => [`id-${id}`]});
  assert.deepEqual(await Promise.all(Array.from({length: 100}, () => product(1))), Array(100).fill([0, '1970-01-01T00:00:00.000Z']));
  await product.invalidate(1);
  assert.equal((await product(1))[0], 1);
  await redtier.invalidateTags(['id-1']);
  assert.equal((await product(1))[0], 2);
});

test('keys never collide', async () => {
  const [first, second] = ['first', 'second'].map(name => cache.cached(() => name, {name}));
  const values = [1, '1', 1n, true, null, undefined, NaN, 0, -0, '', [], [undefined], [null], {}, {a: undefined}, {1: 1}, new Date(0),
    new Date(0).toJSON(), '\ud800', '\ud801', 'x'.repeat(5000), 'x'.repeat(5001)];
  assert.equal(new Set(values.map(value => first.key(value))).size, values.length);
  for (const value of values) assert.deepEqual([await first(value), await second(value)], ['first', 'second']);
  assert.notEqual(first.key('a","b'), first.key('a', 'b'));
  await assert.rejects(first(new Map()), /pass key/);
  assert.throws(() => cache.cached(() => 1), /name or key/);
});

test('a result that JSON would empty or change is rejected', async () => {
  const cached = result => redtier.cache('products').cached(() => result, {key: () => 'lossy'})();
  for (const result of [new Response('{}'), new Headers(), new Map(), new Error('a'), /a/, [1].values(), {price: NaN}, [Infinity]]) {
    await assert.rejects(cached(result), /would be lost in JSON/);
  }
  assert.deepEqual(await cached(new class { at = new Date(0); }()), {at: '1970-01-01T00:00:00.000Z'});
});

test('a failed load releases its lease', async () => {
  const results = [() => Promise.reject(new Error('origin')), () => 1n, () => 'loaded'];
  const load = new Redtier({timeout: 10_000}).cache('products').cached(() => results.shift()(), {key: () => 'failing'});
  await assert.rejects(load(), /origin/);
  await assert.rejects(load(), /BigInt/);
  assert.deepEqual([await load(), await cache.get('failing')], ['loaded', 'loaded']);
});

test('a stale value replaces a failure, but not a denial', async () => {
  const errors = [];
  const load = redtier.cache('stale').cached(() => errors.length ? Promise.reject(new Error(errors.pop())) : 'old',
    {key: () => 'k', noStaleOn: error => error.message === 'denied'});
  await load();
  errors.push('failed');
  await eventually(async () => await load() === 'old' && !errors.length);
  errors.push('denied');
  await assert.rejects(eventually(async () => !await load()), /denied/);
  errors.push('failed');
  await assert.rejects(load(), /failed/);
});

test('a refresh runs in the background', async () => {
  let loads = 0;
  const load = redtier.cache('refreshed').cached(() => loads++, {name: 'refreshed'});
  // Only the caller that starts a refresh gets an older value than the last load has returned.
  let older;
  await eventually(async () => (older = await load()) < loads - 1);
  await eventually(async () => await load() > older);
});

test('it works without the sidecar', async t => {
  const warn = t.mock.method(console, 'warn', () => {});
  const load = new Redtier({url: absentUrl, retryFor: 3_600_000}).cache('products').cached(id => [id, undefined], {name: 'alone'});
  assert.deepEqual([await load(1), await load(2), warn.mock.callCount()], [[1, null], [2, null], 1]);
});
