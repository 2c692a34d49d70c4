import {inspect} from 'node:util';
import {DoNotRetry, RetryLater} from './job.js';
import {encode} from './wire.js';

/** @import {Job} from './job.js' */
/** @typedef {{status: number, headers: Record<string, string>, body: string}} Outcome */

/**
 * Runs a handler, and translates its outcome to the response for the sidecar.
 * @param {((job: Job) => unknown) | undefined} handler
 * @param {Job} job
 * @returns {Promise<Outcome>}
 */
export async function runHandler(handler, job) {
  if (!handler) {
    const reason = `the worker has no handler for queue "${job.queue}"; add one, or remove the queue from redtier.io/job-queues`;
    console.error('redtier: %s', reason);
    return failure(503, reason, {'Retry-After': '10'});
  }
  let result;
  try {
    result = await handler(job);
  } catch (error) {
    if (error instanceof RetryLater) return failure(429, error.message, {'Retry-After': String(Math.ceil(error.delay / 1000))});
    console.error('redtier: attempt %d of job %j in queue %s failed:', job.attempt, job.id, job.queue, error);
    return failure(500, error instanceof Error ? String(error) : inspect(error), error instanceof DoNotRetry ? {'Redtier-Retry': 'false'} : {});
  }
  try {
    if (result !== undefined) return {status: 200, headers: {'Content-Type': 'application/json'}, body: encode(result, 'result')};
  } catch (error) {
    console.warn('redtier: job %j completes without a result, because its result is not JSON: %s', job.id, String(error));
  }
  return {status: 200, headers: {}, body: ''};
}

/**
 * @param {number} status
 * @param {string} reason
 * @param {Record<string, string>} [headers]
 * @returns {Outcome}
 */
export function failure(status, reason, headers) {
  return {status, headers: {'Content-Type': 'text/plain; charset=utf-8', ...headers}, body: reason.slice(0, 1000)};
}
