export type Response = {
    status: number;
    body: string;
};
/** @typedef {{status: number, body: string}} Response */
/** A request without a response. */
export declare class NoResponse extends Error {
    kind: "no-answer" | "not-connected" | "stale";
    /**
     * @param {Error} cause
     * @param {'not-connected' | 'stale' | 'no-answer'} kind stale: a reused connection broke
     */
    constructor(cause: Error, kind: 'not-connected' | 'stale' | 'no-answer');
}
/** Keeps connections to the sidecar open. Its own agent sets TCP_NODELAY and uses no proxy, and paths are sent unchanged. */
export declare class Connections {
    #private;
    /**
     * @param {URL} url
     * @param {string[]} headers names and values
     * @param {number} maxSockets further requests wait
     * @param {number} timeout 0 for none
     */
    constructor(url: URL, headers: string[], maxSockets: number, timeout: number);
    /**
     * @param {string} method
     * @param {string} path
     * @param {string} [body]
     * @returns {Promise<Response>}
     */
    exchange(method: string, path: string, body?: string): Promise<Response>;
    close(): void;
}
