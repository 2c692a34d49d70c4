// Sends requests to one address as a gateway does with HTTP/2: it opens another connection when all streams are in use.
import {connect, constants} from 'node:http2';
import {TIMEOUT} from './traffic.mjs';

/** What the sidecar allows per connection. */
const MAX_STREAMS = 100;

/** @typedef {{session: import('node:http2').ClientHttp2Session, streams: number}} Connection */

/** @type {Connection[]} */
let pool = [];

/**
 * @param {string} address
 * @returns {Connection}
 */
function connectionTo(address) {
  pool = pool.filter(({session}) => !session.closed && !session.destroyed);
  let connection = pool.find(({streams}) => streams < MAX_STREAMS);
  if (!connection) {
    const session = connect(`http://${address}`, {localAddress: '127.0.0.2'});
    session.on('error', () => session.destroy()).unref();
    connection = {session, streams: 0};
    pool.push(connection);
  }
  return connection;
}

/**
 * @param {string} address host and port
 * @param {string} method
 * @param {string} path
 * @param {object} headers
 * @returns {Promise<import('./traffic.mjs').Response>} without its body
 */
export function sendHttp2(address, method, path, headers) {
  const connection = connectionTo(address);
  connection.streams++;
  return new Promise(resolve => {
    const fail = status => resolve({status, headers: {}, body: ''});
    const stream = connection.session.request({':method': method, ':path': path, ...headers});
    const timer = setTimeout(() => {
      fail('timeout');
      stream.close(constants.NGHTTP2_CANCEL);
    }, TIMEOUT);
    stream.on('response', head => stream.on('end', () => resolve({status: head[':status'], headers: head, body: ''})));
    stream.on('error', () => fail('reset')).on('close', () => {
      clearTimeout(timer);
      connection.streams--;
      fail('reset');
    }).resume();
  });
}
