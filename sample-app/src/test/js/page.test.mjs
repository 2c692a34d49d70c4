import assert from 'node:assert/strict';
import {test} from 'node:test';
import {History} from '../../main/resources/META-INF/resources/page/history.js';
import {availability, outcome, percent} from '../../main/resources/META-INF/resources/page/words.js';

const report = (instance, second, timeline, meters = {}) => ({instance, at: 1000 * second, timeline, meters});
const reads = (at, number) => ({at, counts: {reads: number}});
const round = (queries, sources, statuses = {200: 1000}) =>
  ({requests: 1000, queries, cached: sources.hit === 1000, retryAfter: 0, sources, statuses});
const WARM = round(0, {hit: 1000});
const titles = (trouble, ...rounds) => outcome(trouble, rounds).map(line => line.title);

test('the first answer has the last minute of all instances', () => {
  const history = new History();
  history.add({at: 500_000, instances: [report('a', 500, [reads(400, 1), reads(490, 20)]), report('b', 500, [reads(490, 300)])]});
  assert.equal(history.lately('reads'), 320);
  assert.deepEqual(history.series('reads').filter(point => point.value), [{at: 490, value: 320}]);
});

test('an instance that is silent or heard late keeps its counts, but not its levels', () => {
  const history = new History(), meters = {depth: {mails: {waiting: 7}}};
  history.add({at: 500_000, instances: [report('a', 500, [reads(499, 5)], meters), report('b', 500, [reads(499, 3)], meters)]});
  assert.equal(history.level('depth', 'mails', 'waiting'), 7);
  history.add({at: 510_000, instances: [report('a', 498, [])]});
  assert.equal(history.lately('reads'), 8);
  assert.equal(history.level('depth', 'mails', 'waiting'), 0);
});

test('the outages of all instances are joined', () => {
  const history = new History(), down = (...times) => times.map(at => ({at, outage: true}));
  history.add({at: 500_000, instances: [report('a', 500, down(481, 482, 490)), report('b', 500, down(480, 481))]});
  assert.deepEqual(history.outages(), [{from: 479, to: 482}, {from: 489, to: 490}]);
});

test('an outage of the current second is within the chart', () => {
  const history = new History();
  history.add({at: 500_000, instances: [report('a', 500, [{at: 500, outage: true}])]});
  assert.equal(history.outages()[0].to, history.series('reads').at(-1).at);
});

test('a shop without a cluster does not call Redis available', () => {
  assert.doesNotMatch(availability({}).text, /available/);
});

test('only all is 100 %', () => {
  assert.deepEqual([percent(99_999, 100_000), percent(3, 3), percent(0, 0)], ['99.9 %', '100 %', '–']);
});

test('the answers decide whether the cache was cold', () => {
  assert.deepEqual(titles('visitors', WARM), ['Warm cache']);
  assert.deepEqual(titles('visitors', round(350, {miss: 350, hit: 650}), WARM), ['Cold cache', 'Warm cache']);
  assert.deepEqual(titles('visitors', round(900, {bypass: 1000})), ['Without the cache']);
});

test('a pause has recovered only if the cache has answered a whole round', () => {
  const bypassed = round(400, {bypass: 1000});
  assert.deepEqual(titles('pause', bypassed, bypassed, WARM), ['With the pause', 'Repeated', 'Recovered']);
  assert.deepEqual(titles('pause', bypassed, bypassed), ['With the pause', 'Not recovered']);
});

test('a result names its queries and its failures', () => {
  assert.deepEqual(outcome('stampede', [round(1, {miss: 1, hit: 997}, {200: 998, 503: 2})]),
    [{title: 'Stampede', text: '1,000 requests, 1 database query, 997 hits, 2 failed.', bad: true}]);
});
