// node-redis: node node-redis.js service|sentinels|cluster
const { readFileSync } = require("node:fs");
const { createClient, createCluster, createSentinel } = require("redis");

// Where the pod has the Secret <cluster>-binding.
const binding = (entry) => readFileSync(`/binding/${entry}`, "utf8");
const options = {
  username: binding("username"),
  password: binding("password"),
  socket: { tls: true, ca: binding("ca.crt") },
};
const sentinel = () => ({ host: binding("sentinel-host"), port: Number(binding("sentinel-port")) });

const create = {
  service: () => createClient({ url: binding("uri"), socket: options.socket }),

  sentinels: () => createSentinel({
    name: binding("primary-name"),
    sentinelRootNodes: [sentinel()],
    // Always use the Service. After a disconnect, node-redis would try only the sentinels' pod addresses, which may all be gone.
    nodeAddressMap: (address) => (address.endsWith(`:${sentinel().port}`) ? sentinel() : undefined),
    sentinelClientOptions: options,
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
