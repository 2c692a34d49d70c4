// Converts arguments to the paths, queries and bodies of the local API.

/** @typedef {string | number | bigint} Key */
/** @typedef {number | string} Duration Milliseconds, or a text such as '24h'. */
/** @typedef {{ttl?: Duration, tags?: Iterable<Key>}} WriteOptions */

/** @param {unknown} value */
export function encode(value, field = 'value') {
  const json = JSON.stringify(value, rejectLosses);
  if (json === undefined) throw new TypeError(`${field} has the type ${typeof value}; use a JSON value`);
  return json;
}

/**
 * @param {string} _name
 * @param {unknown} value
 */
function rejectLosses(_name, value) {
  // Built-in classes such as Map and Response have another tag, and no enumerable content.
  const lost = typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.prototype.toString.call(value) !== '[object Object]'
    : typeof value === 'number' && !Number.isFinite(value);
  if (lost) {
    const what = typeof value === 'number' ? value : `the content of ${Object.prototype.toString.call(value)}`;
    throw new TypeError(`${what} would be lost in JSON; use objects, arrays, strings and finite numbers`);
  }
  return value;
}

/** @param {Key} key */
export function text(key, field = 'key') {
  if (typeof key === 'bigint' || Number.isSafeInteger(key)) return String(key);
  if (typeof key !== 'string') throw new TypeError(`${field} has the type ${typeof key}; use a string or a safe integer`);
  if (key === '') throw new RangeError(`${field} is empty; use at least one character`);
  if (!key.isWellFormed()) throw new RangeError(`${field} has a lone surrogate; use valid Unicode`);
  return key;
}

/** @param {Key} key */
export function segment(key, field = 'key') {
  return encodeURIComponent(text(key, field));
}

/**
 * @template T
 * @param {Iterable<T>} items
 * @param {string} field
 */
export function several(items, field) {
  if (typeof items === 'string') throw new TypeError(`${field} is one string; use an array`);
  return [...items];
}

/**
 * @param {number} value
 * @param {string} field
 */
export function millis(value, field) {
  if (!Number.isFinite(value) || value < 0) throw new RangeError(`${field} is ${value}; use 0 or more milliseconds`);
  return Math.ceil(value);
}

/**
 * @param {Duration | undefined} value
 * @param {string} field
 */
export function duration(value, field) {
  return value === undefined || typeof value === 'string' ? value : `${millis(value, field)}ms`;
}

/**
 * Leaves out undefined, and repeats the name for each element of an array.
 * @param {Record<string, string | number | string[] | undefined>} parameters
 */
export function query(parameters) {
  const pairs = Object.entries(parameters).flatMap(([name, values]) => [values ?? []].flat().map(value => `${name}=${encodeURIComponent(value)}`));
  return pairs.length ? `?${pairs.join('&')}` : '';
}

/**
 * @param {WriteOptions} options
 * @param {string} [lease]
 */
export function writeQuery({ttl, tags = []}, lease) {
  return query({lease, ttl: duration(ttl, 'ttl'), tag: several(tags, 'tags').map(tag => text(tag, 'tag'))});
}

/**
 * Yields lists of items, separated by commas, that fit a body within both limits. A larger item is alone in its list.
 * @param {string[]} items
 * @param {number} maxItems
 * @param {number} maxBytes
 * @returns {Generator<string>}
 */
export function* batches(items, maxItems, maxBytes) {
  const frame = '{"values":{}}'.length;
  let start = 0, size = frame;
  for (const [index, item] of items.entries()) {
    const bytes = Buffer.byteLength(item);
    if (index > start && (index - start === maxItems || size + bytes > maxBytes)) {
      yield items.slice(start, index).join();
      [start, size] = [index, frame];
    }
    size += bytes + 1;
  }
  if (items.length) yield items.slice(start).join();
}
