import type { Transport } from './transport.js';
import type { Key } from './wire.js';
export type Decision = {
    allowed: boolean;
    /**
     * Whether Redis was unavailable, so that onRedisFailure decided.
     */
    degraded: boolean;
    delay: number;
    remaining: number | undefined;
    /**
     * Undefined if waiting cannot help.
     */
    retryAfter: number | undefined;
    resetAfter: number | undefined;
    /**
     * For the app's own response.
     */
    headers: Record<string, string>;
};
/** @import {Transport} from './transport.js' */
/** @import {Key} from './wire.js' */
/**
 * @typedef {object} Decision Times are in milliseconds.
 * @property {boolean} allowed
 * @property {boolean} degraded Whether Redis was unavailable, so that onRedisFailure decided.
 * @property {number} delay
 * @property {number | undefined} remaining
 * @property {number | undefined} retryAfter Undefined if waiting cannot help.
 * @property {number | undefined} resetAfter
 * @property {Record<string, string>} headers For the app's own response.
 */
/** Checks a rate limit. */
export declare class Limit {
    #private;
    /**
     * @param {Transport} transport
     * @param {string} name
     */
    constructor(transport: Transport, name: string);
    /**
     * Counts the cost if the limit allows it. With `wait`, it sleeps for the decision's `delay`.
     * @param {Key} subject
     * @param {{cost?: number, plan?: string, wait?: boolean}} [options]
     * @returns {Promise<Decision>}
     */
    check(subject: Key, { cost, plan, wait }?: {
        cost?: number;
        plan?: string;
        wait?: boolean;
    }): Promise<Decision>;
}
