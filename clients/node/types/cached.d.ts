import type { Transport } from './transport.js';
import type { Duration, Key } from './wire.js';
export type CachedOptions<A extends unknown[]> = ({
    name: string;
    key?: undefined;
} | {
    key: (...args: A) => Key;
    name?: undefined;
}) & {
    ttl?: Duration;
    tags?: Iterable<Key> | ((...args: A) => Iterable<Key>);
    noStaleOn?: (error: any) => boolean;
};
export type CachedFunction<A extends unknown[], R> = ((...args: A) => Promise<R>) & {
    key: (...args: A) => string;
    invalidate: (...args: A) => Promise<boolean>;
};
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
export declare function cachedFunction<A extends unknown[], R>(transport: Transport, cachePath: string, loader: (...args: A) => R | Promise<R>, options: CachedOptions<A>): CachedFunction<A, R>;
