import type { Transport } from './transport.js';
import type { Duration, Key } from './wire.js';
export type NewJob = {
    payload: unknown;
    id?: Key;
    delay?: Duration;
};
export type Added = {
    id: string;
    added: boolean;
};
export type QueueStats = {
    waiting: number;
    running: number;
    delayed: number;
    dead: number;
};
export type JobState = {
    id: string;
    state: 'waiting' | 'delayed' | 'running' | 'completed' | 'dead';
    attempts: number;
    progress: number;
    error?: string;
    payload?: any;
};
/** Adds, inspects and cancels jobs. */
export declare class Queue {
    #private;
    /**
     * @param {Transport} transport
     * @param {string} name
     */
    constructor(transport: Transport, name: string);
    /**
     * @param {unknown} payload
     * @param {{id?: Key, delay?: Duration}} [options]
     */
    add(payload: unknown, options?: {
        id?: Key;
        delay?: Duration;
    }): Promise<Added>;
    /** @param {Iterable<NewJob>} jobs */
    addAll(jobs: Iterable<NewJob>): Promise<Added[]>;
    /**
     * Returns undefined if the queue does not know the job.
     * @param {Key} id
     * @returns {Promise<JobState | undefined>}
     */
    get(id: Key): Promise<JobState | undefined>;
    /**
     * Deletes a waiting or delayed job. Returns false if the job has started, or is unknown.
     * @param {Key} id
     */
    cancel(id: Key): Promise<boolean>;
    /** @returns {Promise<QueueStats>} */
    stats(): Promise<QueueStats>;
}
