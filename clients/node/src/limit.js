import {setTimeout as sleep} from 'node:timers/promises';
import {segment, text} from './wire.js';

/** @import {Transport} from './transport.js' */
/** @import {Key} from './wire.js' */

/**
 * @typedef {object} Decision Times are in milliseconds.
 * @property {boolean} allowed
 * @property {boolean} degraded Whether Redis was unavailable, so that onRedisFailure decided.
 * @property {number} delay
 * @property {number | undefined} remaining
 * @property {number | undefined} retryAfter Undefined if waiting cannot help.
 * @property {number | undefined} resetAfter
 * @property {Record<string, string>} headers For the app's own response.
 */

/** Checks a rate limit. */
export class Limit {
  #transport;
  #path;

  /**
   * @param {Transport} transport
   * @param {string} name
   */
  constructor(transport, name) {
    this.#transport = transport;
    this.#path = `limits/${segment(name, 'name')}/check`;
  }

  /**
   * Counts the cost if the limit allows it. With `wait`, it sleeps for the decision's `delay`.
   * @param {Key} subject
   * @param {{cost?: number, plan?: string, wait?: boolean}} [options]
   * @returns {Promise<Decision>}
   */
  async check(subject, {cost = 1, plan, wait = true} = {}) {
    if (!Number.isSafeInteger(cost)) throw new RangeError(`cost is ${cost}; use a whole number of 1 or more`);
    const body = JSON.stringify({subject: text(subject, 'subject'), cost, plan});
    const {allowed, degraded, delayMillis: delay, remaining, retryAfterMillis: retryAfter, resetAfterMillis: resetAfter, headers} =
      await this.#transport.call('POST', this.#path, {body, repeat: 'never'});
    if (wait && allowed && delay) await sleep(delay);
    return {allowed, degraded, delay, remaining, retryAfter, resetAfter, headers};
  }
}
