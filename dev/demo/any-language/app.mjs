// A Node app without a Redis client: payments under a lock, cached products, and mail jobs, all through the sidecar.
// It also keeps the ledger and the products for the Python worker, whose standard library has no PostgreSQL client.
import {createServer} from 'node:http';
import {createRequire} from 'node:module';
import {json as readJson} from 'node:stream/consumers';
import {setTimeout as sleep} from 'node:timers/promises';
import {Redtier, RedtierError} from 'redtier';

const database = new (createRequire(import.meta.url)('pg').Pool)({max: 4});
// The scenario lets a read wait up to 60 s for another caller's load, and Redis fails over while jobs are added.
const redtier = new Redtier({timeout: 90_000, retryFor: 60_000});
const mails = redtier.queue('mails');
const counts = {jobs: 0};
// Mails are slow until the scenario has injected its faults, so that most jobs are still waiting by then.
let mailMillis = 200;

// Not atomic, on purpose: only the lock prevents a second charge.
async function charge(order) {
  if ((await database.query('SELECT 1 FROM payment WHERE order_id = $1', [order])).rowCount > 0) return false;
  await sleep(1000);
  await database.query("INSERT INTO payment (order_id, user_id, amount_cents) VALUES ($1, 'ann', 900) ON CONFLICT DO NOTHING", [order]);
  return true;
}

const pay = order => redtier.lock('payment', order, async () => [await charge(order) ? 201 : 409, {}]);

// Slow, so that the other requests of the scenario arrive during the load.
async function loadProduct(id) {
  await sleep(3000);
  const [row] = (await database.query('SELECT * FROM product WHERE id = $1', [id])).rows;
  return {id: Number(row.id), name: row.name, priceCents: Number(row.price_cents), version: Number(row.version), tags: row.tags};
}

const cachedProduct = redtier.cache('products').cached((id, call) => {
  call.cached = false;
  return loadProduct(id);
}, {key: id => id});

async function product(id) {
  const call = {cached: true};
  return [200, {...await cachedProduct(id, call), ...call}];
}

async function addMails({campaign, count}) {
  const results = await mails.addAll(Array.from({length: count}, (_, i) => (
    {id: `bulk-${i}`, payload: {campaign, to: {account: i + 1, name: `User ${i}`, email: `user${i}@example.com`}}})));
  return [200, {added: results.filter(result => result.added).length}];
}

async function mailStates(count) {
  const states = {};
  let next = 0;
  await Promise.all(Array.from({length: 16}, async () => {
    while (next < count) {
      const state = (await mails.get(`bulk-${next++}`))?.state ?? 'unknown';
      states[state] = (states[state] ?? 0) + 1;
    }
  }));
  return [200, states];
}

const routes = {
  'GET counts': async () => [200, counts],
  'POST payments': pay,
  'POST ledger': async order => [200, await charge(order)],
  'GET products': product,
  'GET origin': async id => [200, await loadProduct(id)],
  'POST mails': async (_, request) => addMails(await readJson(request)),
  'GET mails': async count => count ? mailStates(Number(count)) : [200, await mails.stats()],
  'POST hurry': async () => [200, mailMillis = 0],
};

createServer(async (request, response) => {
  const [, name, argument] = request.url.split('/');
  const route = routes[`${request.method} ${name}`] ?? (async () => [404, {}]);
  const [status, body] = await route(argument, request)
    .catch(error => [error instanceof RedtierError ? error.status ?? 503 : 500, {error: String(error)}]);
  response.writeHead(status, {'Content-Type': 'application/json'}).end(JSON.stringify(body));
}).listen(8080, process.env.LISTEN_ADDRESS);

const worker = redtier.worker({host: process.env.LISTEN_ADDRESS});
worker.handles('mails', async job => {
  await sleep(mailMillis);
  counts.jobs++;
  return {sentTo: job.payload.to.email};
});
await worker.run();
process.exit();
