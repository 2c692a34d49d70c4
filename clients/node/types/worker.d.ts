import { Job } from './job.js';
import type { Transport } from './transport.js';
export type WorkerOptions = {
    host?: string;
    port?: number;
    token?: string;
};
/** Runs the handlers of queues until the process is told to stop. */
export declare class Worker {
    #private;
    /**
     * @param {Transport} transport
     * @param {WorkerOptions} options
     */
    constructor(transport: Transport, options: WorkerOptions);
    /**
     * Registers the handler of a queue. It may return a result.
     * @template [P=any]
     * @param {string} queue
     * @param {(job: Job<P>) => unknown} handler
     */
    handles<P = any>(queue: string, handler: (job: Job<P>) => unknown): this;
    /** Runs jobs until SIGTERM, SIGINT or `stop()`, and then waits for the running jobs that are not lost. */
    run(): Promise<void>;
    /** Lets `run()` take no more jobs and end. */
    stop(): void;
}
