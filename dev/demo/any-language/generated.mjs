// Calls the local API through the client that swagger-typescript-api has generated from docs/openapi.yaml.
import {Api} from '/opt/packages/client/api.js';

const {v1} = new Api({baseUrl: process.env.REDTIER_API_URL, baseApiParams: {headers: {'Redtier-Api': '1'}}});
const product = {id: 5000, name: 'Generated tea', priceCents: 100, version: 1, tags: []};

const miss = (await v1.readValue('products', '5000')).data;
const written = (await v1.writeValue('products', '5000', product, {lease: miss.lease, ttl: '5m'})).data;
const hit = (await v1.readValue('products', '5000')).data;
await v1.addJob('mails', {}, {id: 'generated', delay: '24h'});
const job = (await v1.getJob('mails', 'generated')).data;
const decision = (await v1.checkLimit('per-user', {subject: 'generated', cost: 5})).data;
const unknown = await v1.getQueue('other').catch(response => response.error);
console.log(miss.status, written.stored, hit.value.name, job.state, decision.remaining, unknown.type);
