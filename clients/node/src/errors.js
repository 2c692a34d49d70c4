/** A failed call. `problem` is the name of the sidecar's problem type, and `status` its HTTP status. */
export class RedtierError extends Error {
  /**
   * @param {string} detail
   * @param {{problem?: string, status?: number, cause?: unknown}} [options]
   */
  constructor(detail, options = {}) {
    super(detail, options);
    this.name = new.target.name;
    this.problem = options.problem;
    this.status = options.status;
  }
}

/** The sidecar has rejected an argument. */
export class BadRequest extends RedtierError {}
/** The workload's policies do not declare the cache, lock, limit or queue. */
export class UnknownName extends RedtierError {}
/** A value or a payload exceeds its limit. */
export class TooLarge extends RedtierError {}
/** The call may succeed later. A write may or may not have taken effect. */
export class Unavailable extends RedtierError {}
/** The sidecar does not answer, has no policies yet, or is overloaded. */
export class SidecarUnavailable extends Unavailable {}
/** Another owner has the lock. */
export class LockNotAcquired extends RedtierError {}
/** The lock has ended before its holder released it. */
export class LockLost extends RedtierError {}
/** The attempt has timed out, or the job has moved to another worker. */
export class JobLost extends RedtierError {}

const CLASSES = new Map([
  ['bad-request', BadRequest],
  ['unknown-name', UnknownName],
  ['too-large', TooLarge],
  ['no-policy', SidecarUnavailable],
  ['overloaded', SidecarUnavailable],
  ['locked', LockNotAcquired],
  ['lock-lost', LockLost],
  ['job-lost', JobLost],
]);

/**
 * @param {number} status
 * @param {string} body
 */
export function errorOf(status, body) {
  try {
    const {type, detail} = JSON.parse(body);
    const problem = type.replace('urn:redtier:problem:', '');
    return new (CLASSES.get(problem) ?? (status === 503 ? Unavailable : RedtierError))(detail, {problem, status});
  } catch {
    return status === 414
      ? new BadRequest('the URL is too long; use a shorter key or ID, or fewer tags', {problem: 'bad-request', status})
      : new RedtierError(`status ${status} came without a problem document; check REDTIER_API_URL`, {status});
  }
}

/**
 * @param {unknown} error
 * @param {string[]} problems
 */
export function isProblem(error, ...problems) {
  return error instanceof RedtierError && problems.includes(error.problem ?? '');
}
