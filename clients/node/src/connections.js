import {Agent, request} from 'node:http';

/** @typedef {{status: number, body: string}} Response */

/** A request without a response. */
export class NoResponse extends Error {
  /**
   * @param {Error} cause
   * @param {'not-connected' | 'stale' | 'no-answer'} kind stale: a reused connection broke
   */
  constructor(cause, kind) {
    super(cause.message || String(Reflect.get(cause, 'code')), {cause});
    this.kind = kind;
  }
}

/** Keeps connections to the sidecar open. Its own agent sets TCP_NODELAY and uses no proxy, and paths are sent unchanged. */
export class Connections {
  #agent;
  #host;
  #port;
  #headers;

  /**
   * @param {URL} url
   * @param {string[]} headers names and values
   * @param {number} maxSockets further requests wait
   * @param {number} timeout 0 for none
   */
  constructor(url, headers, maxSockets, timeout) {
    this.#agent = new Agent({keepAlive: true, maxSockets, timeout});
    this.#host = url.hostname.replace(/^\[|\]$/g, '');
    this.#port = Number(url.port || 80);
    this.#headers = ['Host', url.host, ...headers];
  }

  /**
   * @param {string} method
   * @param {string} path
   * @param {string} [body]
   * @returns {Promise<Response>}
   */
  exchange(method, path, body = '') {
    return new Promise((resolve, reject) => {
      const headers = method === 'GET' ? this.#headers : [...this.#headers, 'Content-Length', String(Buffer.byteLength(body))];
      const sent = request({agent: this.#agent, host: this.#host, port: this.#port, method, path, headers}, response => {
        /** @type {Buffer[]} */
        const chunks = [];
        response.on('data', chunk => chunks.push(chunk));
        response.on('end', () => resolve({status: response.statusCode ?? 0, body: (chunks.length === 1 ? chunks[0] : Buffer.concat(chunks)).toString()}));
        response.on('error', error => reject(new NoResponse(error, 'no-answer')));
      });
      sent.on('timeout', () => sent.destroy(new Error('timed out')));
      sent.on('error', error => reject(new NoResponse(error, kindOf(error, sent.reusedSocket))));
      sent.end(body);
    });
  }

  close() {
    Object.values(this.#agent.freeSockets).flat().forEach(socket => socket?.destroy());
  }
}

/**
 * @param {NodeJS.ErrnoException} error
 * @param {boolean} reused
 */
function kindOf(error, reused) {
  if (error instanceof AggregateError || error.syscall === 'connect' || error.syscall === 'getaddrinfo') return 'not-connected';
  return reused && (error.code === 'ECONNRESET' || error.code === 'EPIPE') ? 'stale' : 'no-answer';
}
