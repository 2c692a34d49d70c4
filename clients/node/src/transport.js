import {setTimeout as sleep} from 'node:timers/promises';
import {Connections, NoResponse} from './connections.js';
import {errorOf, isProblem, SidecarUnavailable, Unavailable} from './errors.js';

/**
 * @typedef {object} CallOptions
 * @property {string} [body]
 * @property {'never' | 'stale' | 'outage'} [repeat] never: the call must not run twice. stale, the default: it is sent again if a
 *   reused connection breaks. outage: also after status 503.
 * @property {'plain' | 'loads' | 'locks' | 'renewals'} [pool] Calls that wait must not take the connections of those that end the wait.
 */

const NOT_PROCESSED = ['not-connected', 'no-policy'];

/** Sends calls to the sidecar, and repeats those that are safe to repeat. */
export class Transport {
  #url;
  #pools;
  #retryFor;
  /** @type {number | undefined} */
  #absentSince;

  /**
   * @param {string} address
   * @param {string | undefined} token
   * @param {number} timeout
   * @param {number} retryFor
   */
  constructor(address, token, timeout, retryFor) {
    const url = URL.parse(address);
    if (url?.protocol !== 'http:' || url.pathname !== '/' || url.username) {
      throw new RangeError('url or REDTIER_API_URL is invalid; use an address such as http://127.0.0.1:15902');
    }
    const headers = ['Redtier-Api', '1', ...token ? ['Authorization', `Bearer ${token.trim()}`] : []];
    this.host = url.hostname;
    this.#url = url.origin;
    this.#retryFor = retryFor;
    // Together, they stay below the sidecar's 2,500 connections. The policy's maxWait limits the wait for a lock.
    this.#pools = {
      plain: new Connections(url, headers, 64, timeout),
      loads: new Connections(url, headers, 1024, timeout),
      locks: new Connections(url, headers, 512, 0),
      renewals: new Connections(url, headers, 256, timeout),
    };
  }

  /**
   * Like `once`, but waits for a starting sidecar. Calls share that wait, so they fail quickly in a long absence.
   * @param {string} method
   * @param {string} path
   * @param {CallOptions} [options]
   * @returns {Promise<any>}
   */
  async call(method, path, options = {}) {
    const started = performance.now();
    for (;;) {
      try {
        return await this.once(method, path, options);
      } catch (error) {
        const absent = isProblem(error, ...NOT_PROCESSED);
        if (!absent && !(error instanceof Unavailable && options.repeat === 'outage')) throw error;
        const [since, pause] = absent ? [this.#absentSince ??= performance.now(), 100] : [started, 1000];
        if (performance.now() + pause > Math.min(since, started) + this.#retryFor) throw error;
        await sleep(pause);
      }
    }
  }

  /**
   * Returns the JSON of the response, or undefined if it has no body.
   * @param {string} method
   * @param {string} path
   * @param {CallOptions} [options]
   * @returns {Promise<any>}
   */
  async once(method, path, {body, repeat = 'stale', pool = 'plain'} = {}) {
    let response;
    while (!response) {
      try {
        response = await this.#pools[pool].exchange(method, `/v1/${path}`, body);
      } catch (error) {
        if (!(error instanceof NoResponse)) throw error;
        if (error.kind !== 'stale' || repeat === 'never') throw this.#unavailable(error);
      }
    }
    const error = response.status >= 300 ? errorOf(response.status, response.body) : undefined;
    if (!error || !isProblem(error, ...NOT_PROCESSED)) this.#absentSince = undefined;
    if (error) throw error;
    return response.body ? JSON.parse(response.body) : undefined;
  }

  close() {
    Object.values(this.#pools).forEach(pool => pool.close());
  }

  /** @param {NoResponse} failure */
  #unavailable({kind, message, cause}) {
    return kind === 'not-connected'
      ? new SidecarUnavailable(`cannot connect to the sidecar at ${this.#url}: ${message}; start it, or check REDTIER_API_URL`
        + " and the pod's annotation redtier.io/api", {problem: kind, cause})
      : new SidecarUnavailable(`the sidecar at ${this.#url} did not answer: ${message}`, {problem: 'no-answer', cause});
  }
}
