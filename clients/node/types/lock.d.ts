import type { Transport } from './transport.js';
import type { Key } from './wire.js';
export type HeldLock = {
    fencingToken: number | undefined;
    /**
     * Whether another owner may have the lock. True after the release.
     */
    lost: boolean;
    /**
     * Aborts with LockLost when the lock is lost.
     */
    signal: AbortSignal;
    /**
     * Throws LockLost if the lock is lost.
     */
    check: () => void;
};
/** @import {Transport} from './transport.js' */
/** @import {Key} from './wire.js' */
/**
 * @typedef {object} HeldLock
 * @property {number | undefined} fencingToken
 * @property {boolean} lost Whether another owner may have the lock. True after the release.
 * @property {AbortSignal} signal Aborts with LockLost when the lock is lost.
 * @property {() => void} check Throws LockLost if the lock is lost.
 */
/**
 * Holds and renews a lock while `work` runs.
 * @template R
 * @param {Transport} transport
 * @param {{name: string, key: Key, wait: boolean}} lock
 * @param {(held: HeldLock) => R | Promise<R>} work
 * @returns {Promise<R>}
 */
export declare function hold<R>(transport: Transport, { name, key, wait }: {
    name: string;
    key: Key;
    wait: boolean;
}, work: (held: HeldLock) => R | Promise<R>): Promise<R>;
