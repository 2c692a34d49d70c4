// Exports an ioredis client that is replaced when the Secret at /binding changes.
// See docs/clients.md#credentials-for-one-app.
import { existsSync, readFileSync } from "node:fs";
import { Cluster, Redis } from "ioredis";

const binding = (entry) => existsSync(`/binding/${entry}`) ? readFileSync(`/binding/${entry}`, "utf8") : undefined;

function connect() {
  const address = { host: binding("host"), port: Number(binding("port")) };
  const options = {
    username: binding("username"),
    password: binding("password"),
    keyPrefix: binding("key-prefix"),
    tls: binding("tls") && { ca: binding("ca.crt"), cert: binding("tls.crt"), key: binding("tls.key") },
    connectTimeout: 5000,
    commandTimeout: 5000,
  };
  const client = binding("mode") === "Cluster"
    ? new Cluster([address], {
      redisOptions: options,
      commandTimeoutIncludesOfflineQueue: true,
      slotsRefreshInterval: 5000,
      dnsLookup: (host, done) => done(null, host),
    })
    : new Redis({ ...address, ...options });
  return client.on("error", (error) => console.error(error.message));
}

const settings = () => ["uri", "key-prefix", "ca.crt", "tls.crt"].map(binding).join();
let current = settings();
export let redis = connect();

setInterval(() => {
  if (settings() === current) return;
  const previous = redis;
  current = settings();
  redis = connect();
  setTimeout(() => previous.disconnect(), 10000); // lets its commands finish
}, 5000).unref();
