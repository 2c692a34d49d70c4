import {hash, timingSafeEqual} from 'node:crypto';
import {once} from 'node:events';
import {createServer} from 'node:http';
import {json} from 'node:stream/consumers';
import {JobLost} from './errors.js';
import {failure} from './outcome.js';

/** @import {Outcome} from './outcome.js' */
/** @typedef {{queue: string, id: string, attempt: number, payload: any}} Delivery */

/**
 * Receives the sidecar's deliveries. Returns a function that closes the port, and waits until each job is answered or lost.
 * @param {{host: string, port: number, token: string}} settings
 * @param {(delivery: Delivery, loss: AbortController) => Promise<Outcome>} deliver
 * @returns {Promise<() => Promise<void>>}
 */
export async function serve({host, port, token}, deliver) {
  const expected = hash('sha256', `Bearer ${token}`, 'buffer');

  /**
   * @param {import('node:http').IncomingMessage} request
   * @param {import('node:http').ServerResponse} response
   */
  async function receive(request, response) {
    if (!timingSafeEqual(hash('sha256', request.headers.authorization ?? '', 'buffer'), expected)) {
      return failure(403, 'the token is wrong; give the app and the sidecar the same REDTIER_JOB_TOKEN');
    }
    const loss = new AbortController();
    response.once('close', () => {
      if (!response.writableEnded) loss.abort(new JobLost('the job has timed out, or has moved to another worker; stop the work', {problem: 'job-lost'}));
    });
    const delivery = /** @type {Delivery | undefined} */ (await json(request).catch(() => undefined));
    if (typeof delivery?.queue !== 'string') return failure(400, 'the body is not a job');
    // After status 503 from a closed port, the sidecar returns the job without using an attempt.
    return server.listening ? deliver(delivery, loss) : failure(503, 'the worker is stopping');
  }

  /** @type {Set<Promise<unknown>>} */
  const open = new Set();
  const server = createServer({noDelay: true}, async (request, response) => {
    /** @type {Promise<unknown>} */
    const closed = new Promise(resolve => response.once('close', resolve)).then(() => open.delete(closed));
    open.add(closed);
    const {status, headers, body} = await receive(request, response);
    response.writeHead(status, {...headers, 'Content-Length': Buffer.byteLength(body)}).end(body);
  });
  await once(server.listen({host, port, backlog: 4096}), 'listening');
  return async () => {
    server.close();
    while (open.size) await Promise.all(open);
    server.closeAllConnections();
  };
}
