// The app of RealServerBurstsIT for Node.js. Records the ID of each request.
const fs = require('node:fs');
const http = require('node:http');

http.createServer((request, response) => {
  request.resume().on('end', () => {
    fs.appendFileSync('ids', `${request.headers['x-id']}\n`);
    response.end('ok');
  });
}).listen(Number(process.argv[2]), '127.0.0.1');
