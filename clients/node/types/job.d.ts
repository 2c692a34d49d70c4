import type { Transport } from './transport.js';
/** @import {Transport} from './transport.js' */
/** Runs the job again after a delay, without using an attempt. */
export declare class RetryLater extends Error {
    delay: number;
    /** @param {number} delay in milliseconds */
    constructor(delay: number, reason?: string);
}
/** Makes the job a dead letter immediately. */
export declare class DoNotRetry extends Error {
    name: string;
}
/**
 * One attempt of a job. It is valid until its handler ends.
 * @template [P=any]
 */
export declare class Job<P = any> {
    #private;
    queue: string;
    id: string;
    attempt: number;
    payload: P;
    /** @type {AbortSignal} Aborts with JobLost when the job is lost. */
    signal: AbortSignal;
    /**
     * @param {Transport} transport
     * @param {{queue: string, id: string, attempt: number, payload: P}} delivery
     * @param {AbortController} loss
     */
    constructor(transport: Transport, { queue, id, attempt, payload }: {
        queue: string;
        id: string;
        attempt: number;
        payload: P;
    }, loss: AbortController);
    /** Whether the attempt has timed out, or the job may have moved to another worker. */
    get lost(): boolean;
    /** Throws JobLost if the job is lost. */
    check(): void;
    /**
     * Restarts the queue's timeout. Rejects with JobLost if the job is lost, and only logs an outage.
     * @param {number} [percent]
     */
    progress(percent?: number): Promise<void>;
}
