// What customers and staff do in the shop, and a record of what they see.
import {query} from './database.mjs';
import {forwardedFor, send} from './traffic.mjs';

const JSON_BODY = {'Content-Type': 'application/json'};
const ADMIN = {Authorization: `Basic ${Buffer.from('admin:admin-demo-only').toString('base64')}`};
const STAFF = forwardedFor(65_535);

export class Shop {
  /** @type {{due: number, end: number, status: number | string, ok: boolean, outdated: boolean}[]} the customers' requests */
  requests = [];
  /** The purchases that the shop has confirmed. */
  sold = 0;
  paid = 0;
  paidTwice = 0;
  priceChanges = 0;
  /** @type {Map<number, number>} the latest confirmed prices. Prices only rise, so a lower price is outdated. */
  #prices = new Map();
  #addresses;
  #turn = 0;

  /** @param {string[]} addresses the instances, which get requests in turn */
  constructor(addresses) {
    this.#addresses = addresses;
  }

  #send(...request) {
    return send(this.#addresses[this.#turn++ % this.#addresses.length], ...request);
  }

  /** "Sold out" and "already paid" are correct answers. */
  async #post(customer, path, content, due) {
    const {status} = await this.#send('POST', path, {...JSON_BODY, ...forwardedFor(customer)}, JSON.stringify(content));
    this.requests.push({due, end: performance.now(), status, ok: [200, 201, 409].includes(status), outdated: false});
    return status;
  }

  /**
   * Requests a product without recording the request.
   *
   * @param {number} client
   * @param {number} product
   * @returns {Promise<import('./traffic.mjs').Response>}
   */
  get(client, product) {
    return this.#send('GET', `/api/v1/products/${product}`, forwardedFor(client));
  }

  /**
   * @param {number} customer
   * @param {number} product
   * @param {number} due
   */
  async view(customer, product, due) {
    const confirmed = this.#prices.get(product) ?? 0;
    const {status, body} = await this.get(customer, product);
    const outdated = status === 404 || (status === 200 && JSON.parse(body).priceCents < confirmed);
    this.requests.push({due, end: performance.now(), status, ok: status === 200, outdated});
  }

  /**
   * Buys one unit, and submits the payment to two instances at the same time.
   *
   * @param {number} customer
   * @param {number} product
   * @param {number} due
   */
  async buy(customer, product, due) {
    if (await this.#post(customer, `/api/v1/products/${product}/stock`, {units: 1}, due) !== 200) return;
    const payment = {orderId: `sale-${product}-${++this.sold}`, userId: `guest-${customer}`, amountCents: 900};
    const statuses = await Promise.all([1, 2].map(() => this.#post(customer, '/api/v1/payments', payment, performance.now())));
    if (statuses.includes(201)) this.paid++;
    if (statuses.every(status => status === 201)) this.paidTwice++;
  }

  /**
   * @param {number} product
   * @param {number} euros
   * @returns {Promise<boolean>} whether the shop has confirmed the price
   */
  async setPrice(product, euros) {
    const {status} = await this.#send('PUT', '/admin/prices', {...ADMIN, ...STAFF}, `id,price\n${product},${euros}.00\n`);
    if (status !== 200) return false;
    this.#prices.set(product, euros * 100);
    this.priceChanges++;
    return true;
  }

  /**
   * The shop has no route for new products. Setting the price invalidates the cached "not found".
   *
   * @param {number} product
   * @param {number} units
   */
  async publish(product, units) {
    await query(`INSERT INTO product_row (id, name, price_cents) VALUES ($1, 'First flush', 1)`, product);
    await query('INSERT INTO stock VALUES ($1, $2)', product, units);
    if (!await this.setPrice(product, 9)) throw new Error(`the shop has not published product ${product}`);
  }

  /** @returns {Promise<number>} how often an instance does not show the database's price for a changed product */
  async countOldPrices() {
    let old = 0;
    for (const {id, cents} of await query('SELECT id::int, price_cents::int AS cents FROM product_row WHERE version > 1')) {
      for (const address of this.#addresses) {
        const {status, body} = await send(address, 'GET', `/api/v1/products/${id}`, forwardedFor(id));
        if (status !== 200 || JSON.parse(body).priceCents !== cents) old++;
      }
    }
    return old;
  }
}
