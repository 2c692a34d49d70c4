import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {test} from 'node:test';
import {setTimeout as sleep} from 'node:timers/promises';
import {Redtier, SidecarUnavailable} from 'redtier';
import {absentUrl, redtier, reservedPort, startRelay} from './support.js';

test('a lost response neither adds nor counts twice', async t => {
  const relay = await startRelay(t);
  const client = new Redtier({url: relay.url});
  const [mails, exports] = [client.queue('mails'), client.limit('exports')];
  const {waiting} = await mails.stats();
  relay.loseNext = true;
  assert.equal((await mails.add({})).added, true);
  assert.deepEqual([(await mails.stats()).waiting, relay.connections], [waiting + 1, 2]);
  relay.loseNext = true;
  await assert.rejects(exports.check('once'), SidecarUnavailable);
  assert.equal((await exports.check('once')).remaining, 98);
});

test('a call waits for a starting sidecar', async t => {
  await assert.rejects(new Redtier({url: absentUrl, retryFor: 200}).limit('exports').check('early'), /REDTIER_API_URL/);
  const decision = new Redtier({url: absentUrl, retryFor: 60_000}).limit('exports').check('early');
  await sleep(300);
  await startRelay(t, reservedPort);
  assert.equal((await decision).remaining, 99);
});

test('a silent sidecar times out', async t => {
  const relay = Object.assign(await startRelay(t), {silent: true});
  await assert.rejects(new Redtier({url: relay.url, timeout: 100}).cache('products').get('k'), /timed out/);
});

test('a burst of calls stays within the connections of the sidecar', async () => {
  const values = await Promise.all(Array.from({length: 3000}, () => redtier.cache('products').get('burst')));
  assert.deepEqual(new Set(values), new Set([undefined]));
});

test('proxies are ignored, and idle connections let the process end', () => {
  const program = "import {Redtier} from 'redtier'; await new Redtier({timeout: 3_600_000}).cache('products').get('direct');";
  const env = {...process.env, NODE_USE_ENV_PROXY: '1', http_proxy: absentUrl, no_proxy: '', NO_PROXY: ''};
  execFileSync(process.execPath, ['--input-type=module', '--eval', program], {env, timeout: 60_000});
});

test('wrong settings', async () => {
  await assert.rejects(new Redtier({token: 'wrong'}).cache('products').get('k'), /REDTIER_API_TOKEN/);
  assert.throws(() => new Redtier({url: `localhost:${reservedPort}`}), /REDTIER_API_URL/);
});
