// node sale.mjs CAPACITY PRIMARY ADDRESS...
// Runs a sale at five times CAPACITY requests per second, switches over from the pod PRIMARY, and prints the results as JSON.
import {execFile} from 'node:child_process';
import {setTimeout as sleep} from 'node:timers/promises';
import {promisify} from 'node:util';
import {query, takeProductQueries} from './database.mjs';
import {Shop} from './shop.mjs';
import {arrive, countStatuses, throughput} from './traffic.mjs';

const SECONDS = 120;
const CUSTOMERS = 20_000;
const PRODUCTS = 1000;
const FLOODERS = 3;
const BUYING = 0.02;
const VIEWING_NEW_PRODUCT = 0.3;

const capacity = Number(process.argv[2]);
const [primary, ...addresses] = process.argv.slice(3);
const offered = 5 * capacity;
// The stock lasts beyond the switchover.
const stock = Math.round(0.75 * BUYING * offered * SECONDS);
const shop = new Shop(addresses);
const [{product, euros}] = await query('SELECT max(id)::int + 2 AS product, max(price_cents)::int / 100 + 1 AS euros FROM product_row');

let seed = 1;
/** @returns {number} from 0 to 1, with the same sequence in every run */
function random() {
  seed = seed * 48_271 % 2_147_483_647;
  return seed / 2_147_483_647;
}

/** The popularity of the other products is inversely proportional to their rank. */
function visit(index, due) {
  const choice = random();
  if (choice < BUYING) return shop.buy(index % CUSTOMERS, product, due);
  return shop.view(index % CUSTOMERS, choice < BUYING + VIEWING_NEW_PRODUCT ? product : Math.floor((PRODUCTS + 1) ** random()), due);
}

/** No cache helps against requests for ever new keys. */
function flood(index) {
  return shop.get(CUSTOMERS + index % FLOODERS, 1_000_000 + index);
}

/** Changes the new product and the 20 most popular products, one after another. */
async function changePrices(end) {
  for (let change = 1; performance.now() < end; change++) {
    await Promise.all([shop.setPrice(change % 21 || product, euros + change), sleep(500)]);
  }
}

/** @returns {Promise<number[]>} when the switchover was requested, and when the former primary had become a replica */
async function switchOver() {
  const kubectl = (...words) => promisify(execFile)('kubectl', ['--namespace', 'shop', ...words]);
  await sleep(SECONDS / 2 * 1000);
  const requested = performance.now();
  await kubectl('annotate', '--overwrite', 'rdc/shop', `redtier.io/failover=${primary}/${Math.floor(Date.now() / 1000)}`);
  await kubectl('wait', `pod/${primary}`, '--for=jsonpath={.metadata.labels.redtier\\.io/role}=replica', '--timeout=25s');
  return [requested, performance.now()];
}

/** Warms up the JVMs, as ordinary traffic would. It uses a product and a flooding client that are not part of the sale. */
async function warmUp() {
  const before = new Shop(addresses);
  await before.publish(product - 1, 20);
  await throughput(8, 10, async index => {
    if (index % 20 === 0) await before.buy(index % CUSTOMERS, product - 1, 0);
    return before.get(index % 5 === 0 ? CUSTOMERS + FLOODERS : index % CUSTOMERS, product - 1);
  });
}

await warmUp();
const early = await arrive(capacity / 2, 5, index => shop.get(index, product));
await shop.publish(product, stock);
await takeProductQueries();
const start = performance.now();
const [flooded, switchover] = await Promise.all([
  arrive(capacity, SECONDS, flood), switchOver(), arrive(offered, SECONDS, visit), changePrices(start + SECONDS * 1000)]);
const queries = await takeProductQueries();

const second = time => (time - start) / 1000;
const succeeded = request => request.ok;
const succeededInTime = request => request.ok && request.end - request.due <= 1000;
const percent = (requests, condition) => Math.floor(1000 * requests.filter(condition).length / requests.length) / 10;
const outside = shop.requests.filter(request => request.due < switchover[0] || request.due > switchover[1]);
// An invalidation that the switchover has made fail is repeated within commandTimeout and 200 ms.
const REPEAT_MILLIS = 700;
const outdated = outside.filter(request => request.outdated).map(request => request.due - switchover[1]);
const beforeRepeat = outdated.filter(delay => delay > 0 && delay <= REPEAT_MILLIS);
const successes = shop.requests.filter(succeeded).map(request => Math.floor(second(request.end)));
const [stored] = await query(`SELECT (SELECT units::int FROM stock WHERE product_id = $1) AS left,
  (SELECT count(*)::int FROM payment WHERE order_id LIKE $2) AS payments`, product, `sale-${product}-%`);
console.log(JSON.stringify({
  capacity,
  offered,
  early: countStatuses(early),
  statuses: countStatuses(shop.requests),
  percent: percent(shop.requests, succeeded),
  percentInTime: percent(shop.requests, succeededInTime),
  percentOutsideSwitchover: percent(outside, succeededInTime),
  switchover: switchover.map(time => Number(second(time).toFixed(1))),
  perSecond: Array.from({length: SECONDS}, (_, index) => successes.filter(at => at === index).length),
  queries,
  flood: countStatuses(flooded),
  units: {stock, sold: shop.sold, left: stored.left},
  payments: {confirmed: shop.paid, twice: shop.paidTwice, stored: stored.payments},
  prices: {changes: shop.priceChanges, outdated: outdated.length - beforeRepeat.length, remaining: await shop.countOldPrices()},
  oldPriceMillis: Math.ceil(Math.max(0, ...beforeRepeat)),
}));
