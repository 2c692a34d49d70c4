// The caller of the sidecar's proxy and of nginx.
import assert from 'node:assert';
import {Agent, get} from 'node:http';
import {setTimeout} from 'node:timers/promises';
import {add, amount, serve} from './rows.mjs';

const [sidecar, nginx] = process.env.BENCH_PROXY_PORTS.split(' ').map(Number);
const agent = new Agent({keepAlive: true});
let pages = 0;

/**
 * Requires a body of this length, or status 304 if the length is 0.
 * @type {(port: number, path: string, length: number, headers?: object) => Promise<import('node:http').IncomingHttpHeaders>}
 */
function request(port, path, length, headers = {}) {
  return new Promise((resolve, reject) => get({host: '127.0.0.1', port, path, headers, agent}, response => {
    let received = 0;
    response.on('data', part => { received += part.length; }).on('error', reject).on('end', () => {
      if (response.statusCode === (length ? 200 : 304) && received === length) resolve(response.headers);
      else reject(new Error(`${path}: status ${response.statusCode} with ${received} bytes`));
    });
  }).on('error', reject));
}

/** @type {(name: string, side: (port: number) => import('./rows.mjs').Side) => void} */
const compare = (name, side) => add(`${name} / nginx`, side(sidecar), side(nginx));

/**
 * Requests a page until it is cached, and returns the serial number of the app's response.
 * @type {(port: number, path: string, bytes: number) => Promise<string>}
 */
async function cached(port, path, bytes) {
  for (let attempt = 0, previous; attempt < 100; attempt++) {
    const serial = (await request(port, path, bytes))['x-serial'];
    if (serial === previous) return serial;
    previous = serial;
    await setTimeout(attempt);
  }
  throw new Error(`${path} is not cached`);
}

for (const kB of [1, 900]) {
  const bytes = kB * 1000;
  const path = `/pages/hit?bytes=${bytes}`;
  for (const [name, length, headers] of [['hit', bytes, {}], ['304', 0, {'If-None-Match': '"a"'}]]) {
    compare(`${name}, ${kB} kB`, port => async () => {
      const serial = await cached(port, path, bytes);
      return async () => assert.equal((await request(port, path, length, headers))['x-serial'], serial);
    });
  }
  compare(`forwarded, ${kB} kB`, port => () => () => request(port, `/app?bytes=${bytes}`, bytes));
}
for (const kB of [1, 100]) {
  compare(`miss, ${kB} kB`, port => () => async () => {
    const headers = await request(port, `/pages/${pages++}?bytes=${kB * 1000}`, kB * 1000);
    assert(port === nginx || headers['cache-status'].includes('stored'), headers['cache-status']);
  });
}
for (const chunks of [10, 1000]) {
  compare(`forwarded, ${amount(chunks, 'chunk')} of 100 B`, port => () => () => request(port, `/app?bytes=100&chunks=${chunks}`, 100 * chunks));
}
compare('limited, 1 kB', port => () => async index => {
  const headers = await request(port, '/limited?bytes=1000', 1000, {'X-User-Id': `user${index}`});
  assert(port === nginx || headers.ratelimit, 'no limit applied');
});

await serve(8);
