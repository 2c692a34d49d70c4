// Runs one handler for the sidecar's deliveries and for BullMQ. The handler waits until /drain is called, so that both start
// with a full queue. Usage: node worker.cjs PORT REDIS_PORT CONCURRENCY
const {createServer} = require('node:http');
const {Queue, Worker} = require('bullmq');

const [port, redisPort, concurrency] = process.argv.slice(2).map(Number);
const connection = {host: '127.0.0.1', port: redisPort};
const token = `Bearer ${process.env.REDTIER_JOB_TOKEN}`;
let open, gate, left, done;
const close = () => { gate = new Promise(resolve => { open = resolve; }); };
close();

async function handler(mail) {
  await gate;
  if (--left === 0) done();
  return {sentTo: mail.to};
}

const queue = new Queue('mails', {connection});
new Worker('mails', job => handler(job.data), {connection, concurrency});

async function control(action, count) {
  if (action === 'fill') {
    for (let i = 0; i < count; i += 1000) {
      await queue.addBulk(Array.from({length: 1000}, () => ({name: 'mail', data: {to: 'ann@example.com'}})));
    }
    return;
  }
  left = count;
  await new Promise(resolve => { done = resolve; open(); });
  close();
}

const server = createServer((request, response) => {
  if (request.method === 'GET') {
    const [, action, count] = request.url.split('/');
    return control(action, Number(count)).then(() => response.end());
  }
  if (request.headers.authorization !== token) return response.writeHead(403).end();
  let body = '';
  request.setEncoding('utf8').on('data', part => { body += part; }).on('end', async () => {
    const result = JSON.stringify(await handler(JSON.parse(body).payload));
    response.setHeader('Content-Type', 'application/json').end(result);
  });
});
// The benchmark's connection for /fill and /drain is idle for long.
server.keepAliveTimeout = 0;
server.listen(port, '127.0.0.1');
