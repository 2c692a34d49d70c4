// Reads more products than Redis can hold, while customers pay and users exceed their rate limit. Prints the results as JSON.
// Arguments: the first product to create, the MiB of products to read, and the addresses of the instances.
import {query} from '../sale/database.mjs';
import {countStatuses, send} from '../sale/traffic.mjs';

const [first, mebibytes] = process.argv.slice(2, 4).map(Number);
const addresses = process.argv.slice(4);

const TAGS = 24;
const TAG_BYTES = 2000;
const PRODUCTS = Math.ceil(mebibytes * 2 ** 20 / (TAGS * TAG_BYTES));
const POPULAR = 25;
const CLIENTS = 4;
const PAYMENTS = 200;
/** One user after another sends this many requests, with a limit of 20. */
const REQUESTS_PER_USER = 40;

const reads = [];
const payments = [];
const limited = [];
let turn = 0;
let nextProduct = 0;
let nextPayment = 0;

function ask(...request) {
  return send(addresses[turn++ % addresses.length], ...request);
}

async function read(product, group) {
  const {status, headers} = await ask('GET', `/api/v1/products/${first + product}`);
  reads.push({status, group, cache: headers['x-cache']});
}

/** A payment takes a lock and adds a job. */
async function pay(index) {
  const payment = {orderId: `full-${first}-${index}`, userId: 'guest', amountCents: 900};
  payments.push(await ask('POST', '/api/v1/payments', {'Content-Type': 'application/json'}, JSON.stringify(payment)));
  limited.push(await ask('GET', '/api/v1/products/1', {'X-User-Id': `user-${first}-${Math.floor(index / REQUESTS_PER_USER)}`}));
}

/** Half of the reads are for a few popular products, which are replaced halfway by products that were never read. */
async function browse() {
  while (nextProduct < PRODUCTS) {
    const product = nextProduct++;
    const half = Math.floor(2 * product / PRODUCTS);
    if (nextPayment < PAYMENTS * product / PRODUCTS) await pay(nextPayment++);
    await read(product, 'rare');
    await read(PRODUCTS + half * POPULAR + product % POPULAR, half === 0 ? 'popular' : 'newlyPopular');
  }
}

function hitPercent(group) {
  const all = reads.filter(one => one.group === group);
  return Math.round(100 * all.filter(one => one.cache === 'hit').length / all.length);
}

await query(`
  INSERT INTO product (id, name, price_cents, tags)
  SELECT id, 'Tea ' || id, 900, array_fill(repeat('x', ${TAG_BYTES}), ARRAY[${TAGS}]) FROM generate_series($1::int, $2::int) AS id`,
first, first + PRODUCTS + 2 * POPULAR);
const start = performance.now();
await Promise.all(Array.from({length: CLIENTS}, browse));
console.log(JSON.stringify({
  seconds: Math.round((performance.now() - start) / 1000),
  reads: countStatuses(reads),
  bypassed: reads.filter(one => one.cache === 'bypass').length,
  hitPercent: {popular: hitPercent('popular'), newlyPopular: hitPercent('newlyPopular')},
  payments: countStatuses(payments),
  limited: countStatuses(limited),
}));
