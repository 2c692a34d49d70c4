// BullMQ: node bullmq.js service|sentinels|cluster
const { Queue, Worker } = require("bullmq");
const { connect } = require("./ioredis.js");

function start(way, name, handler) {
  // After a failover, a worker can reconnect to a Redis Cluster. It takes no job until it has read the slots within this time.
  const connection = connect[way]({ maxRetriesPerRequest: null }, { slotsRefreshTimeout: 3000 });
  const queue = new Queue(`{${name}}`, { connection }); // the braces keep a queue in one slot
  const worker = new Worker(`{${name}}`, handler, { connection, removeOnComplete: { count: 0 } });
  for (const each of [connection, queue, worker]) each.on("error", (error) => console.error(error.message));
  return queue;
}

if (require.main === module) {
  start(process.argv[2], "greetings", async (job) => {
    console.log(job.data.text);
    process.exit(0);
  }).add("greet", { text: "hello from BullMQ" });
}
module.exports = { start };
