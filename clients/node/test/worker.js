// The worker of ClientWorkersIT. A job's payload says what its handler does.
import {once} from 'node:events';
import {setTimeout as sleep} from 'node:timers/promises';
import {DoNotRetry, JobLost, Redtier, RetryLater} from 'redtier';

const postponed = new Set();
const actions = {
  fail() { throw new Error('no mailbox'); },
  reject() { throw new DoNotRetry('no address'); },
  postpone(job) { if (!postponed.has(job.id) && postponed.add(job.id)) throw new RetryLater(500); },
  progress: job => job.progress(33.3),
  read: job => job.attempt === 1 && once(process.stdin, 'data'),
  long: () => sleep(45_000),
  async hang(job) {
    await once(job.signal, 'abort');
    job.progress();
    await job.progress().catch(error => error instanceof JobLost && console.log(`lost ${job.id} ${job.lost}`));
    await new Promise(() => {});
  },
};

async function handle(job) {
  console.log(`started ${job.id} ${job.attempt}`);
  await actions[job.payload]?.(job);
  return job.payload === 'unserializable' ? 1n : {sent: job.id};
}

await new Redtier().worker().handles('mails', handle).handles('brief', handle).run();
console.log('stopped');
