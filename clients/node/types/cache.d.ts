import type { CachedFunction, CachedOptions } from './cached.js';
import type { Transport } from './transport.js';
import type { Key, WriteOptions } from './wire.js';
/** Reads, writes and invalidates the values of a cache. */
export declare class Cache {
    #private;
    /**
     * @param {Transport} transport
     * @param {string} name
     */
    constructor(transport: Transport, name: string);
    /**
     * Returns undefined for a miss.
     * @param {Key} key
     * @returns {Promise<any>}
     */
    get(key: Key): Promise<any>;
    /**
     * Returns whether the value was stored.
     * @param {Key} key
     * @param {unknown} value
     * @param {WriteOptions} [options]
     * @returns {Promise<boolean>}
     */
    put(key: Key, value: unknown, options?: WriteOptions): Promise<boolean>;
    /**
     * Returns false if Redis is unavailable, so that the sidecar completes the invalidation later.
     * @param {Key} key
     */
    invalidate(key: Key): Promise<boolean>;
    /**
     * Returns the cached values in the order of their keys, without the misses.
     * @template {Key} K
     * @param {Iterable<K>} keys
     * @returns {Promise<Map<K, any>>}
     */
    getAll<K extends Key>(keys: Iterable<K>): Promise<Map<K, any>>;
    /**
     * Returns the keys whose values were not stored.
     * @template {Key} [K=string]
     * @param {Iterable<readonly [K, unknown]> | Record<string, unknown>} values a Map, pairs or an object
     * @param {WriteOptions} [options]
     * @returns {Promise<K[]>}
     */
    putAll<K extends Key = string>(values: Iterable<readonly [K, unknown]> | Record<string, unknown>, options?: WriteOptions): Promise<K[]>;
    /** @param {Iterable<Key>} keys */
    invalidateAll(keys: Iterable<Key>): Promise<boolean>;
    /** Invalidates all values. */
    purge(): Promise<boolean>;
    /**
     * Caches the results of a function. They are converted to JSON and back, so that a hit and a miss look the same.
     * @template {unknown[]} A
     * @template R
     * @param {(...args: A) => R | Promise<R>} load
     * @param {CachedOptions<NoInfer<A>>} options
     * @returns {CachedFunction<A, R>}
     */
    cached<A extends unknown[], R>(load: (...args: A) => R | Promise<R>, options: CachedOptions<NoInfer<A>>): CachedFunction<A, R>;
}
