import {hash} from 'node:crypto';

const LONGEST_READABLE = 200;

/**
 * Derives a cache key from a call. Different names and different arguments never get the same key.
 * @param {string} name
 * @param {unknown[]} args
 */
export function keyOf(name, args) {
  const described = describe(args);
  return `${name}:${described.length > LONGEST_READABLE ? hash('sha256', described) : described}`;
}

/**
 * @param {unknown} value
 * @returns {string}
 */
function describe(value) {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (Object.is(value, -0)) return '-0';
  if (value === null || value === undefined || typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return `[${Array.from(value, describe).join()}]`;
  if (value instanceof Date) return `Date(${value.getTime()})`;
  if (typeof value === 'object' && [Object.prototype, null].includes(Object.getPrototypeOf(value))) {
    return `{${Reflect.ownKeys(value).map(name => `${describe(name)}:${describe(Reflect.get(value, name))}`).join()}}`;
  }
  throw new TypeError(`an argument of the type ${value.constructor?.name} cannot be part of a cache key; pass key to cached()`);
}
