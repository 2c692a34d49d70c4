import {cachedFunction} from './cached.js';
import {batches, encode, segment, several, text, writeQuery} from './wire.js';

/** @import {CachedFunction, CachedOptions} from './cached.js' */
/** @import {Transport} from './transport.js' */
/** @import {Key, WriteOptions} from './wire.js' */

const BULK_KEYS = 10_000;
const BULK_BYTES = 4 << 20;

/** Reads, writes and invalidates the values of a cache. */
export class Cache {
  #transport;
  #path;

  /**
   * @param {Transport} transport
   * @param {string} name
   */
  constructor(transport, name) {
    this.#transport = transport;
    this.#path = `caches/${segment(name, 'name')}`;
  }

  /**
   * Returns undefined for a miss.
   * @param {Key} key
   * @returns {Promise<any>}
   */
  async get(key) {
    return (await this.#transport.call('GET', `${this.#path}/keys/${segment(key)}?lease=false`)).value;
  }

  /**
   * Returns whether the value was stored.
   * @param {Key} key
   * @param {unknown} value
   * @param {WriteOptions} [options]
   * @returns {Promise<boolean>}
   */
  async put(key, value, options = {}) {
    return (await this.#transport.call('PUT', `${this.#path}/keys/${segment(key)}${writeQuery(options)}`, {body: encode(value)})).stored;
  }

  /**
   * Returns false if Redis is unavailable, so that the sidecar completes the invalidation later.
   * @param {Key} key
   */
  async invalidate(key) {
    return !await this.#transport.call('DELETE', `${this.#path}/keys/${segment(key)}`);
  }

  /**
   * Returns the cached values in the order of their keys, without the misses.
   * @template {Key} K
   * @param {Iterable<K>} keys
   * @returns {Promise<Map<K, any>>}
   */
  async getAll(keys) {
    const given = several(keys, 'keys');
    const values = new Map();
    const bodies = keyBatches(given);
    for (let body; (body = bodies.pop());) {
      const answer = await this.#transport.call('POST', `${this.#path}/bulk/get`, {body});
      for (const name of Object.keys(answer.values)) values.set(name, answer.values[name]);
      bodies.push(...keyBatches(answer.remaining ?? []));
    }
    return new Map(given.filter(key => values.has(String(key))).map(key => [key, values.get(String(key))]));
  }

  /**
   * Returns the keys whose values were not stored.
   * @template {Key} [K=string]
   * @param {Iterable<readonly [K, unknown]> | Record<string, unknown>} values a Map, pairs or an object
   * @param {WriteOptions} [options]
   * @returns {Promise<K[]>}
   */
  async putAll(values, options = {}) {
    const pairs = /** @type {[K, unknown][]} */ (Symbol.iterator in values ? [...values] : Object.entries(values));
    const byName = new Map(pairs.map(pair => [text(pair[0]), pair]));
    const members = Array.from(byName, ([name, [, value]]) => `${JSON.stringify(name)}:${encode(value)}`);
    const target = `${this.#path}/bulk/put${writeQuery(options)}`;
    const skipped = [];
    for (const batch of batches(members, BULK_KEYS, BULK_BYTES)) {
      skipped.push(...(await this.#transport.call('POST', target, {body: `{"values":{${batch}}}`})).skipped);
    }
    return skipped.flatMap(name => byName.get(name)?.[0] ?? []);
  }

  /** @param {Iterable<Key>} keys */
  async invalidateAll(keys) {
    let confirmed = true;
    for (const body of keyBatches(several(keys, 'keys'))) {
      if (await this.#transport.call('POST', `${this.#path}/bulk/invalidate`, {body})) confirmed = false;
    }
    return confirmed;
  }

  /** Invalidates all values. */
  async purge() {
    return !await this.#transport.call('POST', `${this.#path}/purge`);
  }

  /**
   * Caches the results of a function. They are converted to JSON and back, so that a hit and a miss look the same.
   * @template {unknown[]} A
   * @template R
   * @param {(...args: A) => R | Promise<R>} load
   * @param {CachedOptions<NoInfer<A>>} options
   * @returns {CachedFunction<A, R>}
   */
  cached(load, options) {
    return cachedFunction(this.#transport, this.#path, load, options);
  }
}

/** @param {Key[]} keys */
function keyBatches(keys) {
  const items = [...new Set(keys.map(key => JSON.stringify(text(key))))];
  return Array.from(batches(items, BULK_KEYS, BULK_BYTES), batch => `{"keys":[${batch}]}`);
}
