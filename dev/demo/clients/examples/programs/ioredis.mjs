// ioredis: node ioredis.mjs
// Needs TLS, and the binding Secret at /binding; see docs/clients.md.
import { readFileSync } from "node:fs";
import { Cluster, Redis } from "ioredis";

const binding = (entry) => readFileSync(`/binding/${entry}`, "utf8");
const address = { host: binding("host"), port: Number(binding("port")) };
const options = {
  username: binding("username"),
  password: binding("password"),
  tls: { ca: binding("ca.crt") },
  connectTimeout: 5000,
  commandTimeout: 5000,
};
const client = binding("mode") === "Cluster"
  ? new Cluster([address], {
    redisOptions: options,
    commandTimeoutIncludesOfflineQueue: true,
    slotsRefreshInterval: 5000,
    dnsLookup: (host, done) => done(null, host), // the certificate has the Service's name, not its address
  })
  : new Redis({ ...address, ...options });
client.on("error", (error) => console.error(error.message));

await client.set("greeting", "hello from ioredis");
console.log(await client.get("greeting"));
client.disconnect();
