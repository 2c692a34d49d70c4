import {JobLost, Unavailable} from './errors.js';
import {millis, query, segment} from './wire.js';

/** @import {Transport} from './transport.js' */

/** Runs the job again after a delay, without using an attempt. */
export class RetryLater extends Error {
  /** @param {number} delay in milliseconds */
  constructor(delay, reason = 'the handler asked for a later retry') {
    super(reason);
    this.name = 'RetryLater';
    this.delay = millis(delay, 'delay');
  }
}

/** Makes the job a dead letter immediately. */
export class DoNotRetry extends Error {
  name = 'DoNotRetry';
}

/**
 * One attempt of a job. It is valid until its handler ends.
 * @template [P=any]
 */
export class Job {
  #transport;
  #loss;

  /**
   * @param {Transport} transport
   * @param {{queue: string, id: string, attempt: number, payload: P}} delivery
   * @param {AbortController} loss
   */
  constructor(transport, {queue, id, attempt, payload}, loss) {
    this.queue = queue;
    this.id = id;
    this.attempt = attempt;
    this.payload = payload;
    /** @type {AbortSignal} Aborts with JobLost when the job is lost. */
    this.signal = loss.signal;
    this.#transport = transport;
    this.#loss = loss;
  }

  /** Whether the attempt has timed out, or the job may have moved to another worker. */
  get lost() {
    return this.signal.aborted;
  }

  /** Throws JobLost if the job is lost. */
  check() {
    this.signal.throwIfAborted();
  }

  /**
   * Restarts the queue's timeout. Rejects with JobLost if the job is lost, and only logs an outage.
   * @param {number} [percent]
   */
  progress(percent) {
    const reported = this.#report(percent);
    // A caller that does not await the report must not end the process.
    reported.catch(() => {});
    return reported;
  }

  /** @param {number} [percent] */
  async #report(percent) {
    this.check();
    const parameters = query({percent: percent === undefined ? undefined : Math.trunc(percent), attempt: this.attempt});
    try {
      await this.#transport.once('POST', `queues/${segment(this.queue)}/jobs/${segment(this.id)}/progress${parameters}`, {pool: 'renewals'});
    } catch (error) {
      if (error instanceof JobLost) this.#loss.abort(error);
      if (!(error instanceof Unavailable)) throw error;
      console.warn('redtier: the progress of job %j was not reported: %s', this.id, error.message);
    }
  }
}
