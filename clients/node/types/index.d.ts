export { Cache } from './cache.js';
export { Redtier } from './client.js';
export { BadRequest, JobLost, LockLost, LockNotAcquired, RedtierError, SidecarUnavailable, TooLarge, Unavailable, UnknownName, } from './errors.js';
export { DoNotRetry, Job, RetryLater } from './job.js';
export { Limit } from './limit.js';
export { Queue } from './queue.js';
export { Worker } from './worker.js';
export type Decision = import('./limit.js').Decision;
export type HeldLock = import('./lock.js').HeldLock;
export type Added = import('./queue.js').Added;
export type JobState = import('./queue.js').JobState;
export type NewJob = import('./queue.js').NewJob;
export type QueueStats = import('./queue.js').QueueStats;
/** @typedef {import('./limit.js').Decision} Decision */
/** @typedef {import('./lock.js').HeldLock} HeldLock */
/** @typedef {import('./queue.js').Added} Added */
/** @typedef {import('./queue.js').JobState} JobState */
/** @typedef {import('./queue.js').NewJob} NewJob */
/** @typedef {import('./queue.js').QueueStats} QueueStats */
