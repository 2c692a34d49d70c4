/**
 * Derives a cache key from a call. Different names and different arguments never get the same key.
 * @param {string} name
 * @param {unknown[]} args
 */
export declare function keyOf(name: string, args: unknown[]): string;
