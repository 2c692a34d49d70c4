// ioredis: node ioredis.js service|sentinels|cluster
const { readFileSync } = require("node:fs");
const { Redis, Cluster } = require("ioredis");

// Where the pod has the Secret <cluster>-binding.
const binding = (entry) => readFileSync(`/binding/${entry}`, "utf8");
const address = { host: binding("host"), port: Number(binding("port")) };
const options = { username: binding("username"), password: binding("password"), tls: { ca: binding("ca.crt") } };

const connect = {
  service: (more) => new Redis({ ...address, ...options, ...more }),

  sentinels: (more) => new Redis({
    ...options,
    ...more,
    sentinels: [{ host: binding("sentinel-host"), port: Number(binding("sentinel-port")) }],
    name: binding("primary-name"),
    sentinelUsername: binding("sentinel-username"),
    sentinelPassword: binding("sentinel-password"),
    enableTLSForSentinelMode: true,
    sentinelTLS: options.tls,
  }),

  cluster: (more, clusterOptions) => new Cluster([address], {
    ...clusterOptions,
    redisOptions: { ...options, ...more },
    slotsRefreshInterval: 5000,
    enableReadyCheck: false, // for BullMQ: if this check fails, connect() never settles, and a worker waits for it
    dnsLookup: (host, done) => done(null, host), // the certificate has the name of the Service, not its address
  }),
};

async function main() {
  const client = connect[process.argv[2]]();
  await client.set("greeting", "hello from ioredis");
  console.log(await client.get("greeting"));
  await client.quit();
}
if (require.main === module) main();
module.exports = { connect, address, options };
