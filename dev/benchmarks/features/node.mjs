// The caller of the local API through the client for Node.js.
import assert from 'node:assert';
import {randomUUID} from 'node:crypto';
import {createRequire} from 'node:module';
import {Redtier} from '../../../clients/node/src/index.js';
import {add, amount, products, serve} from './rows.mjs';

// Only require() searches NODE_PATH.
const load = createRequire(import.meta.url);
const Redis = load('ioredis');
const {Queue, Worker} = load('bullmq');

const connection = {host: '127.0.0.1', port: Number(process.env.BENCH_REDIS_PORT)};
const redis = new Redis(connection);
const redtier = new Redtier();
const cache = redtier.cache('values');

/** @type {(key: string, value: unknown) => Promise<unknown>} */
const set = (key, value) => redis.set(key, JSON.stringify(value), 'EX', 3600);

/** @type {(values: [string, unknown][], tag?: string) => Promise<unknown>} */
function setAll(values, tag) {
  const pipeline = redis.pipeline();
  for (const [key, value] of values) pipeline.set(key, JSON.stringify(value), 'EX', 3600);
  if (tag) pipeline.sadd(tag, values.map(([key]) => key));
  return pipeline.exec();
}

/**
 * Returns a side whose calls each need their own preparation.
 * @type {(prepare: (index: number) => Promise<() => unknown>) => import('./rows.mjs').Side}
 */
const each = prepare => async count => {
  const calls = [];
  for (let index = 0; index < count; index++) calls.push(await prepare(index));
  return index => calls[index]();
};

/** @type {(number: number, size: number) => [string, unknown][]} */
const batch = (number, size) => products.slice(0, size).map((product, index) => [`${product.sku}:${number}:${index}`, product]);

for (const size of [1, 5000]) {
  const value = products.slice(0, size);
  const input = `${amount(size, 'record')} / ioredis`;
  add(`hit, ${input}`, async () => {
    await cache.put('key', value);
    return async () => assert((await cache.get('key')).length === size);
  }, async () => {
    await set('key', value);
    return async () => assert(JSON.parse(await redis.get('key')).length === size);
  });
  let loads = 0;
  const cached = cache.cached(() => { loads++; return value; }, {name: 'product'});
  add(`miss, ${input}`, () => async index => {
    loads = 0;
    await cached(index);
    assert(loads === 1);
  }, () => async index => {
    assert(await redis.get(`key${index}`) === null);
    await set(`key${index}`, value);
  });
}

for (const size of [100, 2000]) {
  const values = batch(0, size);
  const keys = values.map(([key]) => key);
  const input = `${amount(size, 'key')} / ioredis`;
  add(`getAll, hits, ${input}`, async () => {
    await cache.putAll(values);
    return async () => assert((await cache.getAll(keys)).size === size);
  }, async () => {
    await setAll(values);
    return async () => assert((await redis.mget(keys)).map(json => JSON.parse(json)).every(Boolean));
  });
  add(`putAll, ${input}`, () => async () => assert((await cache.putAll(values)).length === 0), () => () => setAll(values));
}

add('invalidate a tag, 100 values / ioredis', each(async index => {
  assert((await redtier.cache('tagged').putAll(batch(index, 100), {tags: [`tag${index}`]})).length === 0);
  return async () => assert(await redtier.invalidateTags([`tag${index}`]));
}), each(async index => {
  await setAll(batch(index, 100), `tag${index}`);
  return async () => assert(await redis.del(`tag${index}`, ...await redis.smembers(`tag${index}`)) === 101);
}));

const release = await redis.script('LOAD', "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0");
add('hold 1 lock / ioredis', () => index => redtier.lock('payment', index, held => held.check()), () => async index => {
  const owner = randomUUID();
  assert(await redis.set(`lock${index}`, owner, 'EX', 10, 'NX'));
  assert(await redis.evalsha(release, 1, `lock${index}`, owner));
});

const count = await redis.script('LOAD', "local n = redis.call('INCR', KEYS[1]) if n == 1 then redis.call('EXPIRE', KEYS[1], 3600) end return n");
add('check a limit / ioredis', () => async () => {
  const decision = await redtier.limit('calls').check('user');
  assert(decision.allowed && !decision.degraded);
}, () => async () => assert(await redis.evalsha(count, 1, 'user') <= 1_000_000));

const queue = redtier.queue('mails');
const bullMq = new Queue('mails', {connection});
for (const size of [1, 1000]) {
  const payloads = products.slice(0, size);
  const ours = async () => (await queue.addAll(payloads.map(payload => ({payload})))).map(job => assert(job.added) ?? job.id);
  const theirs = async () => (await bullMq.addBulk(payloads.map(data => ({name: 'mail', data})))).map(job => job.id);
  const cancelled = Math.min(size, 20);
  const cancel = (addAll, remove) => each(async () => {
    const ids = (await addAll()).filter((_, index) => (index + 1) % (size / cancelled) === 0);
    return async () => { for (const id of ids) assert(await remove(id)); };
  });
  add(`addAll, ${amount(size, 'job')} / BullMQ`, () => ours, () => theirs);
  add(`cancel ${cancelled} of ${amount(size, 'job')} / BullMQ`, cancel(ours, id => queue.cancel(id)), cancel(theirs, id => bullMq.remove(id)));
}

const JOBS = 100;
let left, finish;
const ran = () => { if (--left === 0) finish(); };

/** @type {(addAll: (payloads: unknown[]) => Promise<unknown>) => Promise<unknown>} */
function addAndRun(addAll) {
  left = JOBS;
  return Promise.all([new Promise(resolve => { finish = resolve; }), addAll(products.slice(0, JOBS))]);
}

const runs = redtier.queue('runs');
const worker = redtier.worker();
worker.handles('runs', ran);
worker.run();
const bullMqRuns = new Queue('runs', {connection});
new Worker('runs', async () => {}, {connection, concurrency: 5}).on('completed', ran);
add(`add and run ${JOBS} jobs / BullMQ`, () => async () => {
  await addAndRun(payloads => runs.addAll(payloads.map(payload => ({payload}))));
  while ((await runs.stats()).running > 0);
}, () => () => addAndRun(payloads => bullMqRuns.addBulk(payloads.map(data => ({name: 'mail', data})))));

await serve();
