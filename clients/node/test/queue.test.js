import assert from 'node:assert/strict';
import {test} from 'node:test';
import {TooLarge} from 'redtier';
import {redtier} from './support.js';

test('add, get and cancel', async () => {
  const mails = redtier.queue('mails');
  for (const id of ['..', 'a/b &c+d']) {
    assert.deepEqual(await mails.add({to: 'ann'}, {id, delay: 3_600_000}), {id, added: true});
    assert.deepEqual(await mails.add({to: 'bob'}, {id}), {id, added: false});
    assert.equal((await mails.get(id)).state, 'delayed');
    assert.deepEqual([await mails.cancel(id), await mails.cancel(id), await mails.get(id)], [true, false, undefined]);
  }
  await assert.rejects(mails.add('x'.repeat(2 << 20)), TooLarge);
  await assert.rejects(mails.add({}, {jobId: 'a'}), /unknown option jobId/);
  await assert.rejects(mails.add('welcome', {to: 'ann'}), /unknown option to/);
});

test('addAll splits its jobs after it has checked them', async () => {
  const reports = redtier.queue('reports');
  const jobs = [...Array.from({length: 1001}, (_, payload) => ({payload})), ...Array(5).fill({payload: 'ä'.repeat(300_000), id: 'large', delay: '1h'})];
  await assert.rejects(reports.addAll([...jobs, {}]), /payload is missing/);
  assert.deepEqual((await reports.addAll(jobs)).map(job => job.added), [...Array(1002).fill(true), ...Array(4).fill(false)]);
  assert.deepEqual(await reports.stats(), {waiting: 1001, running: 0, delayed: 1, dead: 0});
});
