export type Key = string | number | bigint;
export type Duration = number | string;
export type WriteOptions = {
    ttl?: Duration;
    tags?: Iterable<Key>;
};
/** @typedef {string | number | bigint} Key */
/** @typedef {number | string} Duration Milliseconds, or a text such as '24h'. */
/** @typedef {{ttl?: Duration, tags?: Iterable<Key>}} WriteOptions */
/** @param {unknown} value */
export declare function encode(value: unknown, field?: string): string;
/** @param {Key} key */
export declare function text(key: Key, field?: string): string;
/** @param {Key} key */
export declare function segment(key: Key, field?: string): string;
/**
 * @template T
 * @param {Iterable<T>} items
 * @param {string} field
 */
export declare function several<T>(items: Iterable<T>, field: string): T[];
/**
 * @param {number} value
 * @param {string} field
 */
export declare function millis(value: number, field: string): number;
/**
 * @param {Duration | undefined} value
 * @param {string} field
 */
export declare function duration(value: Duration | undefined, field: string): string | undefined;
/**
 * Leaves out undefined, and repeats the name for each element of an array.
 * @param {Record<string, string | number | string[] | undefined>} parameters
 */
export declare function query(parameters: Record<string, string | number | string[] | undefined>): string;
/**
 * @param {WriteOptions} options
 * @param {string} [lease]
 */
export declare function writeQuery({ ttl, tags }: WriteOptions, lease?: string): string;
/**
 * Yields lists of items, separated by commas, that fit a body within both limits. A larger item is alone in its list.
 * @param {string[]} items
 * @param {number} maxItems
 * @param {number} maxBytes
 * @returns {Generator<string>}
 */
export declare function batches(items: string[], maxItems: number, maxBytes: number): Generator<string>;
