// node-redis: node node-redis.js service|sentinels|cluster
const { readFileSync } = require("node:fs");
const { checkServerIdentity } = require("node:tls");
const { createClient, createCluster, createSentinel } = require("redis");

// Where the pod has the Secret <cluster>-binding.
const binding = (entry) => readFileSync(`/binding/${entry}`, "utf8");
const options = {
  username: binding("username"),
  password: binding("password"),
  socket: { tls: true, ca: binding("ca.crt") },
};

const create = {
  service: () => createClient({ url: binding("uri"), socket: options.socket }),

  sentinels: () => createSentinel({
    name: binding("primary-name"),
    sentinelRootNodes: [{ host: binding("sentinel-host"), port: Number(binding("sentinel-port")) }],
    // It also connects to the sentinels' pod addresses, which their certificate lacks.
    sentinelClientOptions: {
      ...options,
      socket: { ...options.socket, checkServerIdentity: (_, peer) => checkServerIdentity(binding("sentinel-host"), peer) },
    },
    nodeClientOptions: options,
  }),

  cluster: () => createCluster({ rootNodes: [{ url: binding("uri") }], defaults: options }),
};

async function connect(way) {
  const client = create[way]();
  client.on("error", (error) => console.error(error.message)); // without a listener an error ends the process
  await client.connect();
  return client;
}

async function main() {
  const client = await connect(process.argv[2]);
  await client.set("greeting", "hello from node-redis");
  console.log(await client.get("greeting"));
  await client.close();
}
if (require.main === module) main();
module.exports = { connect };
