// node clients.js WAY...; see run.sh.
const { randomUUID } = require("node:crypto");
const { EventEmitter, once } = require("node:events");
const { readFileSync } = require("node:fs");
const { setTimeout: sleep } = require("node:timers/promises");
const { Cluster } = require("ioredis");
const bullmq = require("../bullmq.js");
const ioredis = require("../ioredis.js");
const nodeRedis = require("../node-redis.js");

const quiet = (/** @type {EventEmitter} */ client) => client.on("error", () => {});
const setKeys = (/** @type {{set: Function}} */ client) => () => Promise.all([..."abcdefghijkl"].map((key) => client.set(key, "x")));
const arrivals = new EventEmitter();

/** Sends a new token, and waits until it has arrived. */
function roundTrip(/** @type {(token: string) => Promise<unknown>} */ send) {
  const token = randomUUID();
  return Promise.all([once(arrivals, token, { signal: AbortSignal.timeout(3000) }), send(token)]);
}

/** @type {Record<string, (way: string, name: string) => Promise<() => Promise<unknown>>>} */
const clients = {
  ioredis: async (way) => setKeys(quiet(ioredis.connect[way]())),

  "node-redis": async (way) => setKeys(await nodeRedis.connect(way)),

  BullMQ: async (way, name) => {
    const queue = bullmq.start(way, name, async (job) => arrivals.emit(job.name));
    return () => roundTrip((token) => queue.add(token, {}));
  },

  "ioredis subscriber": async (way, name) => {
    const [subscriber, publisher] = [quiet(ioredis.connect[way]()), quiet(ioredis.connect[way]())];
    await subscriber.on("message", (_, token) => arrivals.emit(token)).subscribe(name);
    // A replica also delivers messages, so the write and the count check that both connections are on the primary.
    return () => roundTrip(async (token) => {
      await publisher.set(name, token);
      if ((await publisher.publish(name, token)) === 0 && way !== "cluster") throw new Error("the subscriber is on another node");
    });
  },
};

if (process.env.HOSTNAMES === "true") {
  clients["ioredis without refresh"] = async () =>
    setKeys(quiet(new Cluster([ioredis.address], { redisOptions: ioredis.options, dnsLookup: (host, done) => done(null, host) })));
}

async function run(/** @type {string} */ client, /** @type {string} */ way, /** @type {string} */ kind) {
  const write = await clients[client](way, `${way}-${kind}`);
  for (let finished = "", last = ""; ; await sleep(1000)) {
    const round = readFileSync("/tmp/round", "utf8").trim();
    if (kind === "idle" && round === finished) continue;
    const name = `${round}|${client}|${way}|${kind}`;
    let line = last;
    try {
      await write();
      if (round !== finished) line = `wrote ${name}`;
      finished = round;
    } catch (error) {
      line = `failed ${name} ${error.message}`;
    }
    if (line !== last) console.log((last = line));
  }
}

for (const client of Object.keys(clients)) {
  for (const way of process.argv.slice(2)) for (const kind of ["busy", "idle"]) run(client, way, kind);
}
