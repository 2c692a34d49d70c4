// BullMQ: node bullmq.mjs
// Needs TLS, and the binding Secret at /binding; see docs/clients.md.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { Queue, Worker } from "bullmq";
import { Cluster, Redis } from "ioredis";

const binding = (entry) => readFileSync(`/binding/${entry}`, "utf8");
const address = { host: binding("host"), port: Number(binding("port")) };
const options = {
  username: binding("username"),
  password: binding("password"),
  tls: { ca: binding("ca.crt") },
  connectTimeout: 5000,
  maxRetriesPerRequest: null, // a worker waits through an outage
};
const connection = binding("mode") === "Cluster"
  ? new Cluster([address], {
    redisOptions: options,
    slotsRefreshInterval: 5000,
    slotsRefreshTimeout: 3000, // a worker that reconnects takes no job until it has read the slots within this time
    enableReadyCheck: false, // otherwise a worker can stop permanently after a Redis node crashes
    dnsLookup: (host, done) => done(null, host),
  })
  : new Redis({ ...address, ...options });

const withTimeout = (call) => new Promise((resolve, reject) => {
  const timer = setTimeout(() => reject(new Error("Redis timed out")), 5000);
  call.then(resolve, reject).finally(() => clearTimeout(timer));
});

const queue = new Queue("{greetings}", { connection }); // the braces keep a queue in one slot
queue.on("error", (error) => console.error(error.message));
await withTimeout(queue.add("greet", { text: "hello from BullMQ" }, { removeOnComplete: true }));

const worker = new Worker("{greetings}", async (job) => console.log(job.data.text), { connection });
worker.on("error", (error) => console.error(error.message));
await withTimeout(once(worker, "completed"));
await withTimeout(worker.close());
connection.disconnect();
