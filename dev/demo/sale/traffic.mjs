// Generates HTTP load. All times are milliseconds of performance.now().
import {Agent, request} from 'node:http';
import {setTimeout as sleep} from 'node:timers/promises';

/** A client disconnects after this time. */
export const TIMEOUT = 5000;
/** Further requests fail without being sent, as at a gateway. */
const MAX_CONNECTIONS = 4000;

// Like a gateway, the load has another address than the kubelet's probes.
const agent = new Agent({keepAlive: true, localAddress: '127.0.0.2', maxFreeSockets: MAX_CONNECTIONS});
let connections = 0;

/** @typedef {{status: number | string, headers: object, body: string}} Response without an answer, the status names the cause */

/**
 * @param {string} address host and port
 * @param {string} method
 * @param {string} path
 * @param {object} [headers]
 * @param {string} [content]
 * @returns {Promise<Response>}
 */
export function send(address, method, path, headers = {}, content = undefined) {
  if (connections >= MAX_CONNECTIONS) return Promise.resolve({status: 'unsent', headers: {}, body: ''});
  connections++;
  const [host, port] = address.split(':');
  let timer;
  return new Promise(resolve => {
    const fail = error => resolve({status: error.code ?? error.message, headers: {}, body: ''});
    const call = request({host, port, method, path, agent, headers}, response => {
      let body = '';
      response.setEncoding('utf8').on('data', part => (body += part)).on('error', fail)
        .on('end', () => resolve({status: response.statusCode, headers: response.headers, body}));
    });
    timer = setTimeout(() => call.destroy(new Error('timeout')), TIMEOUT);
    call.on('error', fail).end(content);
  }).finally(() => {
    clearTimeout(timer);
    connections--;
  });
}

/**
 * Starts actions at a fixed rate, however long they take, and waits for all. An action gets the time at which it was due,
 * so that a delay of this process counts as latency.
 *
 * @template T
 * @param {number} perSecond
 * @param {number} seconds
 * @param {(index: number, due: number) => Promise<T>} action
 * @returns {Promise<T[]>}
 */
export async function arrive(perSecond, seconds, action) {
  const start = performance.now();
  const actions = [];
  for (let index = 0; index < perSecond * seconds; index++) {
    const due = start + index * 1000 / perSecond;
    if (due > performance.now() || index % 100 === 0) await sleep(Math.max(1, due - performance.now()));
    actions.push(action(index, due));
  }
  return Promise.all(actions);
}

/**
 * Lets each client send one request after another.
 *
 * @param {number} clients
 * @param {number} seconds
 * @param {(index: number) => Promise<Response>} action
 * @returns {Promise<number>} the responses with status 200 per second
 */
export async function throughput(clients, seconds, action) {
  const end = performance.now() + seconds * 1000;
  let index = 0;
  let successes = 0;
  await Promise.all(Array.from({length: clients}, async () => {
    while (performance.now() < end) {
      if ((await action(index++)).status === 200 && performance.now() < end) successes++;
    }
  }));
  return Math.round(successes / seconds);
}

/**
 * @param {{status: number | string}[]} responses
 * @returns {Record<string, number>}
 */
export function countStatuses(responses) {
  const counts = {};
  for (const {status} of responses) counts[status] = (counts[status] ?? 0) + 1;
  return counts;
}

/**
 * @param {number} client below 65,536
 * @returns {object} the header with which a gateway names that client
 */
export function forwardedFor(client) {
  return {'X-Forwarded-For': `198.18.${client >> 8}.${client & 255}`};
}
