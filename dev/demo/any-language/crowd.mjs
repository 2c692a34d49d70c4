// Sends concurrent requests to the Java shop, the Node app and the Python worker in turn, and prints a tally of the answers.
// Usage: node crowd.mjs payments|products KEY COUNT SHOP NODE PYTHON
import {setTimeout as sleep} from 'node:timers/promises';

const [kind, key, count, ...apps] = process.argv.slice(2);
const [SHOP, NODE] = [0, 1];
const ATTEMPTS = 15;

// In an overload, the shop closes the new connections of an address that already has many.
function closedByShop(url, error) {
  return url.startsWith(`${apps[SHOP]}/`) && ['UND_ERR_SOCKET', 'ECONNRESET', 'EPIPE'].includes(error.cause?.code);
}

// Status 503 means that Redis did not reply in time, or that the shop is overloaded.
async function retried(url, options) {
  for (let attempt = 1; ; attempt++) {
    try {
      const response = await fetch(url, options);
      if (response.status !== 503 || attempt === ATTEMPTS) return response;
      await response.text();
    } catch (error) {
      if (!closedByShop(url, error) || attempt === ATTEMPTS) throw error;
    }
    await sleep(1000);
  }
}

async function send(i) {
  const app = i % apps.length;
  const url = `${apps[app]}${app === SHOP ? '/api/v1' : ''}/${kind}`;
  const headers = {'X-User-Id': `crowd-${key}-${i}`, 'Content-Type': 'application/json'};
  if (kind === 'payments') {
    const body = JSON.stringify({orderId: key, userId: 'ann', amountCents: 900});
    return (await retried(app === SHOP ? url : `${url}/${key}`, {method: 'POST', headers, body})).status;
  }
  // The Node app's slow load starts first. The shop's load would end before most requests have arrived.
  if (i !== NODE) await sleep(500);
  const response = await retried(`${url}/${key}`, {headers});
  const product = await response.json();
  return product.id === Number(key) ? (product.cached ? 'cached' : 'loaded') : response.status;
}

const tally = {};
for (const answer of await Promise.all(Array.from({length: Number(count)}, (_, i) => send(i)))) {
  tally[answer] = (tally[answer] ?? 0) + 1;
}
console.log(Object.keys(tally).sort().map(answer => `${answer}=${tally[answer]}`).join(' '));
