// Keeps asking for the figures of all instances, and shows them.

import {drawLines} from './chart.js';
import {at, fill, write} from './elements.js';
import {History} from './history.js';
import {offerSimulations} from './simulations.js';
import {availability, counted, millis, percent, whole} from './words.js';

const BETWEEN_REQUESTS_MS = 400, LONGEST_WAIT_MS = 3000;
const HITS = ['hit', 'negative_hit', 'near_hit', 'stale'];
const LOADS = ['load', 'bulk_miss', 'bypass'];
const SHARED = ['shared', 'stampede_averted'];
const CALLS = 'redtier.cache.calls', DECISIONS = 'redtier.limit.decisions', LOCKS = 'redtier.lock.calls', DEPTH = 'redtier.queue.depth';

const history = new History();
let policies = [];

function show(figures) {
  history.add(figures);
  policies = figures.policies;
  const {text, bad} = availability(figures.clusters), names = figures.instances.map(each => each.instance);
  write(at('summary'), text, bad);
  write(at('instances'), `${counted(names.length, 'instance reports', 'instances report')}: ${names.join(', ')}`);
  showTraffic();
  showLatency();
  showLimits();
  showTables();
  showPolicies(figures);
  offerSimulations(figures.troubles);
}

/** All that policies define, and all that a meter has counted. */
function names(kind, meter) {
  const defined = policies.filter(policy => policy.kind === kind).map(policy => policy.name);
  return [...new Set([...defined, ...history.subjects(meter)])].sort();
}

function showTraffic() {
  const reads = history.lately('reads'), queries = history.lately('queries');
  write(at('requests'), whole(reads));
  write(at('queries'), whole(queries));
  write(at('hit-rate'), percent(history.lately('hits'), reads));
  write(at('shared'), whole(history.lately('shared')));
  write(at('rejected-loads'), whole(history.lately('rejectedLoads')));
  drawLines(at('traffic-chart'), `${whole(reads)} reads and ${whole(queries)} database queries in the last minute`,
    [{points: history.series('reads')}, {points: history.series('queries'), bad: true}], 170, history.outages());
}

function showLatency() {
  const hit = meanRead('hit'), miss = meanRead('miss');
  for (const [id, time] of [['with-tier', hit], ['without-tier', miss]]) {
    const [text, bar] = at(id).children;
    write(text, time ? millis(time) : 'no reads yet');
    bar.style.width = `${time && 100 * time / Math.max(hit, miss)}%`;
  }
}

/** In seconds; 0 without such reads. */
function meanRead(source) {
  const reads = history.total('shop.reads', 'products', source);
  return reads && history.total('shop.reads', 'products', `${source} seconds`) / reads;
}

function showLimits() {
  const allowed = whole(history.lately('allowed')), rejected = whole(history.lately('rejected'));
  write(at('allowed'), allowed);
  write(at('rejected'), rejected);
  drawLines(at('limits-chart'), `${allowed} requests allowed and ${rejected} rejected in the last minute`,
    [{points: history.series('allowed')}, {points: history.series('rejected'), bad: true}], 130, history.outages());
}

/** A number that is shown as a warning unless it is 0. */
const bad = number => ({number, bad: number > 0});

function showTables() {
  fill('caches', history.subjects(CALLS).map(cache =>
    [cache, ...[HITS, LOADS, SHARED].map(results => history.total(CALLS, cache, ...results))]));
  fill('limits', names('limit', DECISIONS).map(limit =>
    [limit, history.total(DECISIONS, limit, 'allowed', 'shadow_rejected'), bad(history.total(DECISIONS, limit, 'rejected'))]));
  fill('locks', names('lock', LOCKS).map(lock => {
    const waits = history.total('redtier.lock.wait', lock, 'count');
    return [lock, history.total(LOCKS, lock, 'acquired'), bad(history.total(LOCKS, lock, 'contended')),
      waits ? millis(history.total('redtier.lock.wait', lock, 'count seconds') / waits) : '–'];
  }));
  fill('queues', names('queue', DEPTH).map(queue => {
    const depth = state => history.level(DEPTH, queue, state);
    return [queue, depth('waiting'), depth('running'), depth('delayed'), bad(depth('dead'))];
  }));
}

function showPolicies({generation, revision, instances}) {
  const same = instances.filter(instance => instance.generation === generation).length;
  write(at('revision'), generation === 0
    ? 'None: products come from PostgreSQL, nothing is limited, and payments are rejected.'
    : `Revision ${revision}, generation ${generation}, in ${same} of ${counted(instances.length, 'instance')}.`);
  fill('policies', policies.map(({name, kind, rule, policy}) => [name, kind, rule, policy]));
}

async function follow() {
  try {
    const response = await fetch('figures', {signal: AbortSignal.timeout(LONGEST_WAIT_MS)});
    if (!response.ok) throw new Error(`status ${response.status}`);
    show(await response.json());
    document.body.classList.remove('outdated');
  } catch (failure) {
    const reason = failure.name === 'TimeoutError' ? `within ${LONGEST_WAIT_MS / 1000} s` : `(${failure.message})`;
    write(at('summary'), `The shop does not answer ${reason}, so the figures are outdated. Trying again.`, true);
    document.body.classList.add('outdated');
  }
  setTimeout(follow, BETWEEN_REQUESTS_MS);
}
follow();
