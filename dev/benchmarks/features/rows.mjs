// The rows of a caller in Node.js. Caller.java describes the requests.
import {readFileSync} from 'node:fs';
import {createInterface} from 'node:readline';

/** @typedef {(index: number) => unknown} Call Does the measured work, and throws if the outcome is not the expected one. */
/** @typedef {(count: number) => Call | Promise<Call>} Side Fills an empty Redis for a turn of so many calls. */

/** @type {{id: number, name: string, sku: string}[]} */
export const products = JSON.parse(readFileSync(process.env.BENCH_PRODUCTS, 'utf8'));

/** @type {string[]} */
const names = [];
/** @type {Side[]} */
const sides = [];

/** @type {(count: number, noun: string) => string} */
export const amount = (count, noun) => `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;

/** @type {(name: string, ours: Side, theirs: Side) => void} */
export function add(name, ours, theirs) {
  names.push(name);
  sides.push(ours, theirs);
}

/**
 * Answers requests until the input ends.
 * @param {number} concurrency the number of simultaneous calls
 */
export async function serve(concurrency = 1) {
  const requests = createInterface({input: process.stdin})[Symbol.asyncIterator]();
  console.log(`answer:${names.join('\t')}`);
  for await (const request of requests) {
    const [side, count] = request.split(' ').map(Number);
    const call = await sides[side](count);
    console.log('answer:');
    await requests.next();
    let next = 0;
    await Promise.all(Array.from({length: concurrency}, async () => {
      while (next < count) await call(next++);
    }));
    console.log('answer:');
  }
  process.exit();
}
