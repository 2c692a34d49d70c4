// node-redis: node node-redis.mjs
// Needs TLS, and the binding Secret at /binding; see docs/clients.md.
import { readFileSync } from "node:fs";
import { createClient, createCluster } from "redis";

const binding = (entry) => readFileSync(`/binding/${entry}`, "utf8");
const options = {
  username: binding("username"),
  password: binding("password"),
  socket: { tls: true, ca: binding("ca.crt"), connectTimeout: 5000 },
};
const commandOptions = { timeout: 5000, rejectInFlight: true }; // also for commands that are already sent
const client = binding("mode") === "Cluster"
  ? createCluster({ rootNodes: [{ url: binding("uri") }], defaults: options, commandOptions })
  : createClient({ url: binding("uri"), ...options, commandOptions });
client.on("error", (error) => console.error(error.message)); // without a listener, an error exits the process

// connect() retries indefinitely, so limit the wait for the first connection.
const deadline = setTimeout(() => { throw new Error("Timed out connecting to Redis"); }, 15000);
await client.connect();
clearTimeout(deadline);

await client.set("greeting", "hello from node-redis");
console.log(await client.get("greeting"));
client.destroy();
