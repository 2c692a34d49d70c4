import { Cache } from './cache.js';
import { Limit } from './limit.js';
import { Queue } from './queue.js';
import { Worker } from './worker.js';
import type { HeldLock } from './lock.js';
import type { Key } from './wire.js';
import type { WorkerOptions } from './worker.js';
/** @import {HeldLock} from './lock.js' */
/** @import {Key} from './wire.js' */
/** @import {WorkerOptions} from './worker.js' */
/** A client of the sidecar's local API. It connects at the first call, and idle connections do not keep the process alive. */
export declare class Redtier {
    #private;
    /** @param {{url?: string, token?: string, timeout?: number, retryFor?: number}} [options] Times are in milliseconds. */
    constructor(options?: {
        url?: string;
        token?: string;
        timeout?: number;
        retryFor?: number;
    });
    /** @param {string} name */
    cache(name: string): Cache;
    /**
     * Invalidates values and HTTP responses in all caches. Returns false if the sidecar completes that later.
     * @param {Iterable<Key>} tags
     */
    invalidateTags(tags: Iterable<Key>): Promise<boolean>;
    /**
     * Holds a lock while `work` runs, and returns its result. Rejects with LockNotAcquired before the work, or LockLost after it.
     * @template R
     * @param {string} name
     * @param {Key} key
     * @param {(held: HeldLock) => R | Promise<R>} work
     * @param {{wait?: boolean}} [options]
     */
    lock<R>(name: string, key: Key, work: (held: HeldLock) => R | Promise<R>, { wait }?: {
        wait?: boolean;
    }): Promise<R>;
    /** @param {string} name */
    limit(name: string): Limit;
    /** @param {string} name */
    queue(name: string): Queue;
    /** @param {WorkerOptions} [options] */
    worker(options?: WorkerOptions): Worker;
    /** Closes the idle connections. A later call opens a new one. */
    close(): void;
}
