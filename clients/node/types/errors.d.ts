/** A failed call. `problem` is the name of the sidecar's problem type, and `status` its HTTP status. */
export declare class RedtierError extends Error {
    problem: string | undefined;
    status: number | undefined;
    /**
     * @param {string} detail
     * @param {{problem?: string, status?: number, cause?: unknown}} [options]
     */
    constructor(detail: string, options?: {
        problem?: string;
        status?: number;
        cause?: unknown;
    });
}
/** The sidecar has rejected an argument. */
export declare class BadRequest extends RedtierError {
}
/** The workload's policies do not declare the cache, lock, limit or queue. */
export declare class UnknownName extends RedtierError {
}
/** A value or a payload exceeds its limit. */
export declare class TooLarge extends RedtierError {
}
/** The call may succeed later. A write may or may not have taken effect. */
export declare class Unavailable extends RedtierError {
}
/** The sidecar does not answer, has no policies yet, or is overloaded. */
export declare class SidecarUnavailable extends Unavailable {
}
/** Another owner has the lock. */
export declare class LockNotAcquired extends RedtierError {
}
/** The lock has ended before its holder released it. */
export declare class LockLost extends RedtierError {
}
/** The attempt has timed out, or the job has moved to another worker. */
export declare class JobLost extends RedtierError {
}
/**
 * @param {number} status
 * @param {string} body
 */
export declare function errorOf(status: number, body: string): RedtierError;
/**
 * @param {unknown} error
 * @param {string[]} problems
 */
export declare function isProblem(error: unknown, ...problems: string[]): boolean;
