// node capacity.mjs ADDRESS...
// Makes the database pool the shop's bottleneck, and prints what the shop can then serve, as JSON.
import {slowDownProducts, takeProductQueries} from './database.mjs';
import {send, throughput} from './traffic.mjs';

const addresses = process.argv.slice(2);
const read = index => send(addresses[index % addresses.length], 'GET', `/api/v1/products/${1 + index % 1000}`);

// Warms up the JVMs and opens the connections.
await throughput(30, 15, read);
await slowDownProducts();
console.log(JSON.stringify({perSecond: await throughput(30, 10, read), queries: await takeProductQueries()}));
