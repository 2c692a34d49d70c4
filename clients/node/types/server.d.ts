import type { Outcome } from './outcome.js';
export type Delivery = {
    queue: string;
    id: string;
    attempt: number;
    payload: any;
};
/** @import {Outcome} from './outcome.js' */
/** @typedef {{queue: string, id: string, attempt: number, payload: any}} Delivery */
/**
 * Receives the sidecar's deliveries. Returns a function that closes the port, and waits until each job is answered or lost.
 * @param {{host: string, port: number, token: string}} settings
 * @param {(delivery: Delivery, loss: AbortController) => Promise<Outcome>} deliver
 * @returns {Promise<() => Promise<void>>}
 */
export declare function serve({ host, port, token }: {
    host: string;
    port: number;
    token: string;
}, deliver: (delivery: Delivery, loss: AbortController) => Promise<Outcome>): Promise<() => Promise<void>>;
