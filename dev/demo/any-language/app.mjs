// A Node app without a Redis client: payments under a lock, cached products, and mail jobs, all through the local API.
// It also keeps the ledger and the products for the Python worker, whose standard library has no PostgreSQL client.
import {timingSafeEqual} from 'node:crypto';
import {createServer} from 'node:http';
import {createRequire} from 'node:module';
import {json as readJson} from 'node:stream/consumers';
import {setTimeout as sleep} from 'node:timers/promises';

const database = new (createRequire(import.meta.url)('pg').Pool)({max: 4});
if (!process.env.REDTIER_JOB_TOKEN) throw new Error('REDTIER_JOB_TOKEN is not set');
const token = Buffer.from(`Bearer ${process.env.REDTIER_JOB_TOKEN}`);
const counts = {jobs: 0};
// Mails are slow until the scenario has injected its faults, so that most jobs are still waiting by then.
let mailMillis = 200;

// Only outside of a pod does the API need a token.
const apiHeaders = {'Redtier-Api': '1', ...process.env.REDTIER_API_TOKEN && {Authorization: `Bearer ${process.env.REDTIER_API_TOKEN}`}};

async function api(method, path, body, signal) {
  const response = await fetch(`${process.env.REDTIER_API_URL}/v1/${path}`, {
    method, signal, headers: apiHeaders, body: JSON.stringify(body)});
  if (!response.ok) throw Object.assign(new Error(), await response.json());
  return response;
}
const json = async (...call) => (await api(...call)).json();

// Not atomic, on purpose: only the lock prevents a second charge.
async function charge(order) {
  if ((await database.query('SELECT 1 FROM payment WHERE order_id = $1', [order])).rowCount > 0) return false;
  await sleep(1000);
  await database.query("INSERT INTO payment (order_id, user_id, amount_cents) VALUES ($1, 'ann', 900) ON CONFLICT DO NOTHING", [order]);
  return true;
}

async function pay(order) {
  const release = new AbortController();
  const lock = await api('POST', `locks/payment/keys/${order}`, undefined, release.signal);
  lock.body.pipeTo(new WritableStream()).catch(() => {});
  try {
    return [await charge(order) ? 201 : 409, {}];
  } finally {
    release.abort();
  }
}

// Slow, so that the other requests of the scenario arrive during the load.
async function loadProduct(id) {
  await sleep(3000);
  const [row] = (await database.query('SELECT * FROM product WHERE id = $1', [id])).rows;
  return {id: Number(row.id), name: row.name, priceCents: Number(row.price_cents), version: Number(row.version), tags: row.tags};
}

async function product(id) {
  const read = await json('GET', `caches/products/keys/${id}`);
  if ('value' in read) return [200, {...read.value, cached: true}];
  const value = await loadProduct(id);
  if (read.lease) await json('PUT', `caches/products/keys/${id}?lease=${read.lease}`, value);
  return [200, {...value, cached: false}];
}

// Calls work(0) to work(count - 1), 16 at a time.
async function each(count, work) {
  let next = 0;
  await Promise.all(Array.from({length: 16}, async () => { while (next < count) await work(next++); }));
}

// Each job has an ID, so a call that found Redis unavailable is safe to repeat.
async function retried(...call) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await json(...call);
    } catch (error) {
      if (error.status !== 503 || attempt === 60) throw error;
      await sleep(1000);
    }
  }
}

async function addMails({campaign, count}) {
  let added = 0;
  await each(count, async i => {
    const mail = {campaign, to: {account: i + 1, name: `User ${i}`, email: `user${i}@example.com`}};
    if ((await retried('POST', `queues/mails/jobs?id=bulk-${i}`, mail)).added) added++;
  });
  return [200, {added}];
}

async function mailStates(count) {
  const states = {};
  await each(count, async i => {
    const {state} = await retried('GET', `queues/mails/jobs/bulk-${i}`).catch(error => ({state: error.type}));
    states[state] = (states[state] ?? 0) + 1;
  });
  return [200, states];
}

async function sendMail(request) {
  const given = Buffer.from(request.headers.authorization ?? '');
  if (given.length !== token.length || !timingSafeEqual(given, token)) return [403, {}];
  const job = await readJson(request);
  await sleep(mailMillis);
  counts.jobs++;
  return [200, {sentTo: job.payload.to.email}];
}

const routes = {
  'GET counts': async () => [200, counts],
  'POST payments': pay,
  'POST ledger': async order => [200, await charge(order)],
  'GET products': product,
  'GET origin': async id => [200, await loadProduct(id)],
  'POST mails': async (_, request) => addMails(await readJson(request)),
  'GET mails': async count => count ? mailStates(Number(count)) : [200, await json('GET', 'queues/mails')],
  'POST hurry': async () => [200, mailMillis = 0],
  'POST _redtier': (_, request) => sendMail(request),
};

createServer(async (request, response) => {
  const [, name, argument] = request.url.split('/');
  const route = routes[`${request.method} ${name}`] ?? (async () => [404, {}]);
  const [status, body] = await route(argument, request).catch(error => [error.status ?? 500, {error: error.detail ?? String(error)}]);
  response.writeHead(status, {'Content-Type': 'application/json'}).end(JSON.stringify(body));
}).listen(8080, process.env.LISTEN_ADDRESS);
process.on('SIGTERM', () => process.exit());
