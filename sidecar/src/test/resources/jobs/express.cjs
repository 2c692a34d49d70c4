// Runs the jobs of RealServersIT in Express, with its default settings.
const fs = require('node:fs');
const express = require('express');

const block = millis => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis);
const server = express().use(express.json()).post('/_redtier/jobs/:queue', (request, response) => {
  const {id, payload: {kind, millis}} = request.body;
  fs.appendFileSync('starts', `${id}\n`);
  if (kind === 'RAISES') throw new Error('no such mailbox');
  if (kind === 'CRASHES') process.exit(1);
  if (kind === 'HANGS') block(Infinity);
  if (kind === 'BLOCKS') block(millis);
  setTimeout(() => response.end(), kind === 'WAITS' ? millis : 0);
}).listen(process.env.PORT, '127.0.0.1');

process.on('SIGTERM', () => {
  server.close(() => process.exit());
  setInterval(() => server.closeIdleConnections(), 50);
});
