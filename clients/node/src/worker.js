import {RedtierError} from './errors.js';
import {Job} from './job.js';
import {runHandler} from './outcome.js';
import {serve} from './server.js';
import {text} from './wire.js';

/** @import {Transport} from './transport.js' */
/** @typedef {{host?: string, port?: number, token?: string}} WorkerOptions */

const SIGNALS = ['SIGTERM', 'SIGINT'];

/** Runs the handlers of queues until the process is told to stop. */
export class Worker {
  #transport;
  #options;
  /** @type {Map<string, (job: Job) => unknown>} */
  #handlers = new Map();
  /** @type {PromiseWithResolvers<void>} */
  #stopping = Promise.withResolvers();

  /**
   * @param {Transport} transport
   * @param {WorkerOptions} options
   */
  constructor(transport, options) {
    this.#transport = transport;
    this.#options = options;
  }

  /**
   * Registers the handler of a queue. It may return a result.
   * @template [P=any]
   * @param {string} queue
   * @param {(job: Job<P>) => unknown} handler
   */
  handles(queue, handler) {
    if (typeof handler !== 'function') throw new TypeError('handler is not a function; call handles(queue, async job => {...})');
    if (this.#handlers.has(text(queue, 'queue'))) throw new RangeError(`queue "${queue}" already has a handler; register only one`);
    this.#handlers.set(queue, handler);
    return this;
  }

  /** Runs jobs until SIGTERM, SIGINT or `stop()`, and then waits for the running jobs that are not lost. */
  async run() {
    const settings = this.#settings();
    const close = await serve(settings, (delivery, loss) => runHandler(this.#handlers.get(delivery.queue), new Job(this.#transport, delivery, loss)))
      .catch(cause => {
        throw new RedtierError(`the worker cannot listen on ${settings.host}:${settings.port}: ${cause.message}; run one worker per pod,`
          + ' and set the annotation redtier.io/job-port or REDTIER_JOB_PORT to a free port', {cause});
      });
    const stop = () => this.stop();
    SIGNALS.forEach(signal => process.on(signal, stop));
    await this.#stopping.promise;
    SIGNALS.forEach(signal => process.off(signal, stop));
    await close();
  }

  /** Lets `run()` take no more jobs and end. */
  stop() {
    this.#stopping.resolve();
  }

  #settings() {
    const token = this.#options.token || process.env.REDTIER_JOB_TOKEN;
    if (!token) throw new RedtierError("REDTIER_JOB_TOKEN is missing; set the pod's annotation redtier.io/job-queues, or the sidecar's token");
    if (!this.#handlers.size) throw new RedtierError('the worker has no handler; register one with handles() before run()');
    const given = this.#options.port || process.env.REDTIER_JOB_PORT || 15903;
    const port = Number(given);
    if (!(Number.isInteger(port) && port > 0 && port < 65536)) throw new RedtierError(`REDTIER_JOB_PORT is "${given}"; use a number from 1 to 65535`);
    const host = this.#options.host || (['127.0.0.1', 'localhost', '[::1]'].includes(this.#transport.host) ? '127.0.0.1' : '0.0.0.0');
    return {host, port, token: token.trim()};
  }
}
