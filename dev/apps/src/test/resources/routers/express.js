// Each handler names itself in a header, which a response to HEAD has too.
const express = require('express');

const handler = name => (request, response) => response.set('X-Handler', name).end();
express()
  .get('/projects/:id/export', handler('export'))
  .get('/report', handler('report'))
  .post('/orders/:id', handler('order'))
  .get('/files/*rest', handler('files'))
  .use((error, request, response, next) => response.status(400).end())
  .listen(Number(process.env.PORT), '127.0.0.1');
