import {BadRequest, SidecarUnavailable, TooLarge} from './errors.js';
import {keyOf} from './keys.js';
import {encode, segment, several, text, writeQuery} from './wire.js';

/** @import {Transport} from './transport.js' */
/** @import {Duration, Key} from './wire.js' */

/**
 * @template {unknown[]} A
 * @typedef {({name: string, key?: undefined} | {key: (...args: A) => Key, name?: undefined}) & {
 *   ttl?: Duration, tags?: Iterable<Key> | ((...args: A) => Iterable<Key>), noStaleOn?: (error: any) => boolean}} CachedOptions
 */

/**
 * @template {unknown[]} A
 * @template R
 * @typedef {((...args: A) => Promise<R>) & {key: (...args: A) => string, invalidate: (...args: A) => Promise<boolean>}} CachedFunction
 */

/**
 * Returns a function whose results are cached, and whose loads are shared.
 * @template {unknown[]} A
 * @template R
 * @param {Transport} transport
 * @param {string} cachePath
 * @param {(...args: A) => R | Promise<R>} loader
 * @param {CachedOptions<A>} options
 * @returns {CachedFunction<A, R>}
 */
export function cachedFunction(transport, cachePath, loader, options) {
  if (typeof loader !== 'function' || !options?.name === !options?.key) {
    throw new TypeError("cached() needs a function, and either name or key, as in cached(load, {name: 'product'})");
  }
  const {name = '', key: customKey, ttl, tags = [], noStaleOn} = options;
  const tagging = typeof tags === 'function' ? tags : several(tags, 'tags');
  const key = (/** @type {A} */ ...args) => text(customKey ? customKey(...args) : keyOf(name, args));
  const pathOf = (/** @type {A} */ args) => `${cachePath}/keys/${segment(key(...args))}`;
  let warned = '';

  /** Logs each kind of failure once, until a value is stored again. */
  function warn(/** @type {any} */ error) {
    if (warned !== String(error?.name)) console.warn('redtier: a cached function of %s continues after %s', cachePath, String(error));
    warned = String(error?.name);
  }

  /**
   * @param {string} path
   * @param {string | undefined} lease
   * @param {A} args
   */
  async function load(path, lease, args) {
    let outcome = '', query, body;
    try {
      query = writeQuery({ttl, tags: typeof tagging === 'function' ? tagging(...args) : tagging}, lease);
      const value = await Promise.try(loader, ...args).catch(error => {
        outcome = noStaleOn?.(error) ? '?remove=true' : '?failed=true';
        throw error;
      });
      body = encode(value ?? null);
    } catch (error) {
      const stale = lease && await transport.once('DELETE', `${path}/leases/${lease}${outcome}`).catch(() => undefined);
      if (!stale) throw error;
      warn(error);
      return stale.value;
    }
    if (lease) await store(path + query, body);
    return JSON.parse(body);
  }

  /**
   * @param {string} target
   * @param {string} body
   */
  async function store(target, body) {
    try {
      await transport.once('PUT', target, {body});
      warned = '';
    } catch (error) {
      if (error instanceof BadRequest) throw error;
      warn(error);
    }
  }

  async function cached(/** @type {A} */ ...args) {
    const path = pathOf(args);
    let read;
    try {
      read = await transport.once('GET', `${path}?refresh=true`, {pool: 'loads'});
    } catch (error) {
      if (!(error instanceof SidecarUnavailable || error instanceof TooLarge)) throw error;
      warn(error);
      read = {};
    }
    if (!('value' in read)) return load(path, read.lease, args);
    if (read.lease) load(path, read.lease, args).catch(warn);
    return read.value;
  }

  return Object.assign(cached, {key, invalidate: async (/** @type {A} */ ...args) => !await transport.call('DELETE', pathOf(args))});
}
