import {LockLost} from './errors.js';
import {segment} from './wire.js';

/** @import {Transport} from './transport.js' */
/** @import {Key} from './wire.js' */

/**
 * @typedef {object} HeldLock
 * @property {number | undefined} fencingToken
 * @property {boolean} lost Whether another owner may have the lock. True after the release.
 * @property {AbortSignal} signal Aborts with LockLost when the lock is lost.
 * @property {() => void} check Throws LockLost if the lock is lost.
 */

/**
 * Holds and renews a lock while `work` runs.
 * @template R
 * @param {Transport} transport
 * @param {{name: string, key: Key, wait: boolean}} lock
 * @param {(held: HeldLock) => R | Promise<R>} work
 * @returns {Promise<R>}
 */
export async function hold(transport, {name, key, wait}, work) {
  if (typeof work !== 'function') throw new TypeError('work is not a function; call lock(name, key, async held => {...})');
  const leases = `locks/${segment(name, 'name')}/keys/${segment(key)}/leases`;
  const sent = performance.now();
  const granted = await transport.call('POST', wait ? leases : `${leases}?wait=false`, {repeat: 'outage', pool: wait ? 'locks' : 'plain'});
  const lease = new Lease(transport, name, `${leases}/${granted.id}`, sent, granted.leaseMillis);
  let result;
  try {
    await lease.start();
    result = await work({
      fencingToken: granted.fencingToken,
      signal: lease.signal,
      get lost() { return lease.isLost(); },
      check() { if (lease.isLost()) throw lease.signal.reason; },
    });
  } catch (error) {
    // Node's functions wrap the signal's reason in an AbortError.
    throw lease.signal.aborted && error instanceof Error && error.cause === lease.signal.reason ? error.cause : error;
  } finally {
    await lease.release();
  }
  lease.signal.throwIfAborted();
  return result;
}

const LONGEST_TIMER = 2 ** 31 - 1;

class Lease {
  #transport;
  #name;
  #path;
  #millis;
  #expiry;
  #released = false;
  #loss = new AbortController();
  /** @type {NodeJS.Timeout | undefined} */
  #renewal;
  /** @type {NodeJS.Timeout | undefined} */
  #deadline;
  signal = this.#loss.signal;

  /**
   * @param {Transport} transport
   * @param {string} name
   * @param {string} path
   * @param {number} sent The lease started at an unknown time during the call, so it counts from the call's start.
   * @param {number} millis
   */
  constructor(transport, name, path, sent, millis) {
    this.#transport = transport;
    this.#name = name;
    this.#path = path;
    this.#millis = millis;
    this.#expiry = sent + millis;
  }

  async start() {
    if (this.#left() < this.#millis * 2 / 3) await this.#renew();
    this.#schedule();
  }

  /** Reads the clock, because no timer fires while the event loop is blocked. */
  isLost() {
    if (!this.#released && this.#left() <= 0) this.#lose();
    return this.#released || this.signal.aborted;
  }

  async release() {
    const lost = this.isLost();
    this.#released = true;
    this.#clearTimers();
    await this.#transport.once('DELETE', this.#path, {pool: 'renewals'}).catch(error => {
      if (error instanceof LockLost) this.#lose();
      else if (!lost) console.warn('redtier: lock "%s" stays locked until its lease expires: %s', this.#name, error.message);
    });
  }

  #left() {
    return Math.min(this.#expiry - performance.now(), LONGEST_TIMER);
  }

  #lose() {
    this.#loss.abort(new LockLost(`lock "${this.#name}" is lost, so another owner may have it; stop the work`, {problem: 'lock-lost'}));
  }

  async #renew() {
    const sent = performance.now();
    this.#millis = (await this.#transport.once('POST', `${this.#path}/renew`, {pool: 'renewals'})).leaseMillis;
    this.#expiry = sent + this.#millis;
  }

  #schedule() {
    this.#clearTimers();
    if (this.isLost()) return;
    this.#deadline = setTimeout(() => this.#lose(), Math.max(this.#left(), 1));
    this.#renewal = setTimeout(async () => {
      // After other errors, the previous lease still applies.
      await this.#renew().catch(error => error instanceof LockLost && !this.#released && this.#lose());
      this.#schedule();
    }, Math.max(this.#left() - this.#millis * 2 / 3, this.#millis / 10));
  }

  #clearTimers() {
    clearTimeout(this.#renewal);
    clearTimeout(this.#deadline);
  }
}
