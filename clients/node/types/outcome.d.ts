import type { Job } from './job.js';
export type Outcome = {
    status: number;
    headers: Record<string, string>;
    body: string;
};
/** @import {Job} from './job.js' */
/** @typedef {{status: number, headers: Record<string, string>, body: string}} Outcome */
/**
 * Runs a handler, and translates its outcome to the response for the sidecar.
 * @param {((job: Job) => unknown) | undefined} handler
 * @param {Job} job
 * @returns {Promise<Outcome>}
 */
export declare function runHandler(handler: ((job: Job) => unknown) | undefined, job: Job): Promise<Outcome>;
/**
 * @param {number} status
 * @param {string} reason
 * @param {Record<string, string>} [headers]
 * @returns {Outcome}
 */
export declare function failure(status: number, reason: string, headers?: Record<string, string>): Outcome;
