// node readers.mjs CACHE READERS KEYS QUERY_MILLIS SECONDS ADDRESS...
// Reads the keys 0 to KEYS-1 in turn from all instances: for that many seconds, or with 0 seconds, each key once. Meanwhile it
// samples pg_stat_activity, and then prints the most concurrent queries and the outcomes of the requests.
import {Agent, get} from 'node:http';
import {createRequire} from 'node:module';
import {text} from 'node:stream/consumers';
import {setTimeout as sleep} from 'node:timers/promises';

const [cache, ...rest] = process.argv.slice(2);
const [readers, keys, queryMillis, seconds] = rest.slice(0, 4).map(Number);
const addresses = rest.slice(4);
const agent = new Agent({keepAlive: true, maxFreeSockets: readers});
const result = {most: 0, mostPerInstance: 0, ok: 0, rejected: 0, exhausted: 0, other: 0};
const end = Date.now() + seconds * 1000;
let next = 0;
let reading = true;

async function sample() {
  const database = new (createRequire(import.meta.url)('pg').Client)();
  await database.connect();
  for (; reading; await sleep(20)) {
    // The view is not an atomic snapshot. Queries that started before this one and are still active have run simultaneously.
    const {rows} = await database.query(`SELECT count(*)::int AS queries FROM pg_stat_activity
      WHERE state = 'active' AND application_name LIKE '% ' || $1 AND query_start < statement_timestamp()
      GROUP BY application_name`, [cache]);
    const counts = rows.map(row => row.queries);
    result.most = Math.max(result.most, counts.reduce((sum, count) => sum + count, 0));
    result.mostPerInstance = Math.max(result.mostPerInstance, ...counts);
  }
  await database.end();
}

/**
 * @param {string} address
 * @param {number} key
 * @returns {Promise<string>} the name of the outcome
 */
async function read(address, key) {
  const options = {agent, headers: {Host: 'catalog', 'X-Query-Millis': queryMillis}, signal: AbortSignal.timeout(60_000)};
  const response = await new Promise((resolve, reject) => get(`http://${address}/${cache}/${key}`, options, resolve).on('error', reject));
  const body = await text(response);
  if (response.statusCode === 200 && body === `product ${key}`) return 'ok';
  if (response.statusCode === 503 && response.headers['retry-after'] && /load-rejected|loadLimit/.test(body)) return 'rejected';
  if (/pool is exhausted|load-failed/.test(body)) return 'exhausted';
  throw new Error(`${response.statusCode} ${body}`);
}

/** @param {string} address */
async function reader(address) {
  while (seconds > 0 ? Date.now() < end : next < keys) {
    const outcome = await read(address, next++ % keys).catch(error => {
      if (result.other === 0) console.error(`${cache}: ${error.message}`);
      return 'other';
    });
    result[outcome]++;
    if (outcome !== 'ok') await sleep(1000);
  }
}

const sampling = sample();
await Promise.all(Array.from({length: readers}, (_, index) => reader(addresses[index % addresses.length])));
reading = false;
await sampling;
agent.destroy();
console.log(Object.values(result).join(' '));
