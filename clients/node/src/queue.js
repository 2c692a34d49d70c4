import {randomUUID} from 'node:crypto';
import {isProblem} from './errors.js';
import {batches, duration, encode, query, segment, text} from './wire.js';

/** @import {Transport} from './transport.js' */
/** @import {Duration, Key} from './wire.js' */

/** @typedef {{payload: unknown, id?: Key, delay?: Duration}} NewJob */
/** @typedef {{id: string, added: boolean}} Added `added` is false if the queue already knew the ID that the caller gave. */
/** @typedef {{waiting: number, running: number, delayed: number, dead: number}} QueueStats */
/**
 * @typedef {{id: string, state: 'waiting' | 'delayed' | 'running' | 'completed' | 'dead', attempts: number, progress: number,
 *   error?: string, payload?: any}} JobState
 */

const BULK_JOBS = 1000;
const BULK_BYTES = 2 << 20;

/** Adds, inspects and cancels jobs. */
export class Queue {
  #transport;
  #path;

  /**
   * @param {Transport} transport
   * @param {string} name
   */
  constructor(transport, name) {
    this.#transport = transport;
    this.#path = `queues/${segment(name, 'name')}`;
  }

  /**
   * @param {unknown} payload
   * @param {{id?: Key, delay?: Duration}} [options]
   */
  async add(payload, options = {}) {
    const job = {payload, ...options};
    const target = `${this.#path}/jobs${query(parameters(job))}`;
    return added(job, await this.#transport.call('POST', target, {body: encode(payload, 'payload'), repeat: 'outage'}));
  }

  /** @param {Iterable<NewJob>} jobs */
  async addAll(jobs) {
    const given = [...jobs];
    const items = given.map(job => encode({...parameters(job), payload: job.payload}));
    const answers = [];
    for (const batch of batches(items, BULK_JOBS, BULK_BYTES)) {
      answers.push(...(await this.#transport.call('POST', `${this.#path}/bulk`, {body: `{"jobs":[${batch}]}`, repeat: 'outage'})).jobs);
    }
    return answers.map((answer, index) => added(given[index], answer));
  }

  /**
   * Returns undefined if the queue does not know the job.
   * @param {Key} id
   * @returns {Promise<JobState | undefined>}
   */
  async get(id) {
    try {
      return await this.#transport.call('GET', `${this.#path}/jobs/${segment(id, 'id')}`);
    } catch (error) {
      if (isProblem(error, 'job-not-found')) return undefined;
      throw error;
    }
  }

  /**
   * Deletes a waiting or delayed job. Returns false if the job has started, or is unknown.
   * @param {Key} id
   */
  async cancel(id) {
    try {
      await this.#transport.call('DELETE', `${this.#path}/jobs/${segment(id, 'id')}`, {repeat: 'never'});
      return true;
    } catch (error) {
      if (isProblem(error, 'job-not-found', 'job-started')) return false;
      throw error;
    }
  }

  /** @returns {Promise<QueueStats>} */
  async stats() {
    const {waiting, running, delayed, dead} = await this.#transport.call('GET', this.#path);
    return {waiting, running, delayed, dead};
  }
}

/**
 * Every job gets an ID, so that a repeated request does not add it again.
 * @param {NewJob} job
 */
function parameters({payload, id, delay, ...unknown}) {
  for (const name of Object.keys(unknown)) throw new TypeError(`a job has the unknown option ${name}; use payload, id and delay`);
  if (payload === undefined || payload === null) throw new TypeError('payload is missing; use {} for a job without data');
  return {id: id === undefined ? randomUUID() : text(id, 'id'), delay: duration(delay, 'delay')};
}

/**
 * @param {NewJob} job
 * @param {Added} answer
 * @returns {Added}
 */
function added(job, answer) {
  return {id: answer.id, added: answer.added || job.id === undefined};
}
