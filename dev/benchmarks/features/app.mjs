// The app behind both proxies. The query selects the response. Usage: node app.mjs PORT
import {createServer} from 'node:http';
import {products} from './rows.mjs';

const text = Buffer.from(JSON.stringify(products));
let serial = 0;

createServer({keepAliveTimeout: 600_000}, (request, response) => {
  const query = new URL(request.url, 'http://app').searchParams;
  const body = text.subarray(0, Number(query.get('bytes')));
  response.setHeader('Content-Type', 'text/html').setHeader('ETag', '"a"');
  // A caller recognizes a hit by the repeated number.
  response.setHeader('X-Serial', ++serial);
  if (!query.has('chunks')) return response.end(body);
  // response.write() would join the chunks of one tick.
  response.flushHeaders();
  response.socket.write(`${body.length.toString(16)}\r\n${body}\r\n`.repeat(Number(query.get('chunks'))));
  response.end();
}).listen(Number(process.argv[2]), '127.0.0.1');
