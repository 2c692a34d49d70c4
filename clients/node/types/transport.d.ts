export type CallOptions = {
    body?: string;
    /**
     * never: the call must not run twice. stale, the default: it is sent again if a
     * reused connection breaks. outage: also after status 503.
     */
    repeat?: 'never' | 'stale' | 'outage';
    /**
     * Calls that wait must not take the connections of those that end the wait.
     */
    pool?: 'plain' | 'loads' | 'locks' | 'renewals';
};
/** Sends calls to the sidecar, and repeats those that are safe to repeat. */
export declare class Transport {
    #private;
    host: string;
    /**
     * @param {string} address
     * @param {string | undefined} token
     * @param {number} timeout
     * @param {number} retryFor
     */
    constructor(address: string, token: string | undefined, timeout: number, retryFor: number);
    /**
     * Like `once`, but waits for a starting sidecar. Calls share that wait, so they fail quickly in a long absence.
     * @param {string} method
     * @param {string} path
     * @param {CallOptions} [options]
     * @returns {Promise<any>}
     */
    call(method: string, path: string, options?: CallOptions): Promise<any>;
    /**
     * Returns the JSON of the response, or undefined if it has no body.
     * @param {string} method
     * @param {string} path
     * @param {CallOptions} [options]
     * @returns {Promise<any>}
     */
    once(method: string, path: string, { body, repeat, pool }?: CallOptions): Promise<any>;
    close(): void;
}
