// node overload.mjs warm-up|overload ADDRESS PATH http1|http2
// Reads 50 cached pages, at PATH followed by a number. "overload" measures what the instance can serve, offers three times that,
// and then watches the latency. It prints the results as JSON.
import {setTimeout as sleep} from 'node:timers/promises';
import {sendHttp2} from './http2.mjs';
import {arrive, countStatuses, forwardedFor, send, throughput} from './traffic.mjs';

const PAGES = 50;
const CUSTOMERS = 20_000;
/** So many that Redis has to reject them: an instance rejects only busy subjects in memory. */
const TRIAL_USERS = 200;
/** Longer than a liveness probe may fail. */
const SECONDS = 70;

const [action, address, path, protocol] = process.argv.slice(2);
const request = protocol === 'http2' ? sendHttp2 : send;
let next = 0;

/** Every tenth request is from a trial user, whose only request was spent in the warm-up. */
async function read() {
  const index = next++;
  const trial = index % 10 === 0;
  const sender = trial ? {...forwardedFor(CUSTOMERS + index / 10 % TRIAL_USERS), 'X-Plan': 'trial'} : forwardedFor(index % CUSTOMERS);
  const {status, headers} = await request(address, 'GET', path + (1 + Math.floor(index / 10) % PAGES), sender);
  return {status, trial, hit: /\bhit\b/.test(headers['x-cache'] ?? headers['cache-status'])};
}

/** @returns {Promise<{failed: number, medianMillis: number, p90Millis: number}>} the latency under a light load */
async function latency() {
  let failed = 0;
  const millis = await arrive(20, 5, async (_, due) => {
    const {status, trial} = await read();
    if (status !== (trial ? 429 : 200)) failed++;
    return Math.round(performance.now() - due);
  });
  millis.sort((one, other) => one - other);
  return {failed, medianMillis: millis[49], p90Millis: millis[89]};
}

if (action === 'warm-up') {
  await Promise.all(Array.from({length: 8}, async () => {
    while (next < 10 * TRIAL_USERS) await read();
  }));
  console.log(JSON.stringify({perSecond: await throughput(32, 40, read)}));
} else {
  const first = next;
  await throughput(32, 15, read);
  const capacity = Math.round((next - first) / 15);
  const before = await latency();
  const overload = arrive(3 * capacity, SECONDS, read);
  await sleep((SECONDS + 10) * 1000);
  const after = await latency();
  const responses = await overload;
  const served = responses.filter(response => response.status === 200);
  console.log(JSON.stringify({
    capacity,
    statuses: countStatuses(responses),
    servedPerSecond: Math.round(served.length / SECONDS),
    trial: countStatuses(responses.filter(response => response.trial)),
    notHits: served.filter(response => !response.hit).length,
    latency: {before, after},
  }));
}
