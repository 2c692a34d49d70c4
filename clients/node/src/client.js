import {Cache} from './cache.js';
import {Limit} from './limit.js';
import {hold} from './lock.js';
import {Queue} from './queue.js';
import {Transport} from './transport.js';
import {millis, several, text} from './wire.js';
import {Worker} from './worker.js';

/** @import {HeldLock} from './lock.js' */
/** @import {Key} from './wire.js' */
/** @import {WorkerOptions} from './worker.js' */

/** A client of the sidecar's local API. It connects at the first call, and idle connections do not keep the process alive. */
export class Redtier {
  #transport;

  /** @param {{url?: string, token?: string, timeout?: number, retryFor?: number}} [options] Times are in milliseconds. */
  constructor(options = {}) {
    if (typeof options !== 'object') throw new TypeError('options is not an object; call new Redtier({url})');
    const {url, token, timeout = 30_000, retryFor = 5000} = options;
    this.#transport = new Transport(
      url || process.env.REDTIER_API_URL || 'http://127.0.0.1:15902',
      token || process.env.REDTIER_API_TOKEN,
      millis(timeout, 'timeout'),
      millis(retryFor, 'retryFor'));
  }

  /** @param {string} name */
  cache(name) {
    return new Cache(this.#transport, name);
  }

  /**
   * Invalidates values and HTTP responses in all caches. Returns false if the sidecar completes that later.
   * @param {Iterable<Key>} tags
   */
  async invalidateTags(tags) {
    const body = JSON.stringify({tags: several(tags, 'tags').map(tag => text(tag, 'tag'))});
    return !await this.#transport.call('POST', 'tags/invalidate', {body});
  }

  /**
   * Holds a lock while `work` runs, and returns its result. Rejects with LockNotAcquired before the work, or LockLost after it.
   * @template R
   * @param {string} name
   * @param {Key} key
   * @param {(held: HeldLock) => R | Promise<R>} work
   * @param {{wait?: boolean}} [options]
   */
  lock(name, key, work, {wait = true} = {}) {
    return hold(this.#transport, {name, key, wait}, work);
  }

  /** @param {string} name */
  limit(name) {
    return new Limit(this.#transport, name);
  }

  /** @param {string} name */
  queue(name) {
    return new Queue(this.#transport, name);
  }

  /** @param {WorkerOptions} [options] */
  worker(options = {}) {
    return new Worker(this.#transport, options);
  }

  /** Closes the idle connections. A later call opens a new one. */
  close() {
    this.#transport.close();
  }
}
