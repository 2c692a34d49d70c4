// Asks for the figures of all instances once a second, and shows them. What comes from elsewhere becomes text, never markup.

import {History} from './history.js';
import {drawBar, drawLines} from './chart.js';

const EVERY_MS = 1000;
const HITS = ['hit', 'negative_hit', 'near_hit', 'stale'];
const LOADS = ['load', 'bulk_miss', 'bypass'];
const SHARED = ['shared', 'stampede_averted'];
const CALLS = 'redtier.cache.calls', DECISIONS = 'redtier.limit.decisions', LOCKS = 'redtier.lock.calls';

const history = new History();
let policies = [];
const at = id => document.getElementById(id);
const whole = number => Math.round(number).toLocaleString('en');
const percent = share => `${(100 * share).toFixed(share > 0.99 && share < 1 ? 2 : 0)} %`;
const millis = seconds => `${(1000 * seconds).toFixed(seconds < 0.01 ? 2 : 0)} ms`;

function show(figures) {
  history.add(figures.instances, performance.now(), Object.values(figures.clusters).every(Boolean));
  policies = figures.policies;
  at('summary').textContent = summary(figures);
  showTraffic();
  showCaches();
  showLatency();
  showLimits();
  rows('locks', names('lock', LOCKS), lock => {
    const waits = history.total('redtier.lock.wait', lock, 'count');
    return [lock, history.total(LOCKS, lock, 'acquired'), bad(history.total(LOCKS, lock, 'contended')),
      waits ? millis(history.total('redtier.lock.wait', lock, 'count seconds') / waits) : '–'];
  });
  rows('queues', names('queue', 'redtier.queue.depth'), queue => {
    const depth = state => history.total('redtier.queue.depth', queue, state);
    return [queue, depth('waiting'), depth('running'), depth('delayed'), bad(depth('dead'))];
  });
  showPolicies(figures);
  showTroubles(figures.troubles);
}

/** All that policies define, and all that a meter has counted. */
function names(kind, meter) {
  const defined = policies.filter(policy => policy.kind === kind).map(policy => policy.name);
  return [...new Set([...defined, ...history.subjects(meter)])].sort();
}

function summary({instances, clusters}) {
  const silent = Object.keys(clusters).filter(name => !clusters[name]);
  const who = instances.length === 1 ? '1 instance' : `${instances.length} instances`;
  return `${who}: ${instances.map(each => each.instance).join(', ')}. `
    + (silent.length ? `Redis ${silent.join(', ')} is unavailable, and the shop keeps serving.` : 'Redis is available.');
}

/**
 * Returns the figures of the product cache.
 * @param {(meter: string, subject: string, ...results: string[]) => number} count
 */
function products(count) {
  const of = (...results) => count(CALLS, 'products', ...results);
  // No request waits for a refresh.
  const requests = Math.max(0, of(...HITS, ...LOADS, 'shared', 'rejected') - of('refresh'));
  return {requests, queries: of('load', 'bypass'), hits: of(...HITS), shared: of(...SHARED), rejected: of('rejected')};
}

function showTraffic() {
  const {requests, queries, hits, shared, rejected} = products((...what) => history.lately(...what));
  at('requests').textContent = whole(requests);
  at('queries').textContent = whole(queries);
  at('hit-rate').textContent = requests > 0 ? percent(hits / requests) : '–';
  at('shared').textContent = whole(shared);
  at('rejected-loads').textContent = whole(rejected);
  const lines = ['requests', 'queries'].map(figure => (
    {points: history.series((gain, seconds) => products(gain)[figure] / seconds), bad: figure === 'queries'}));
  drawLines(at('traffic-chart'), `${whole(requests)} requests and ${whole(queries)} database queries in the last minute`,
    lines, 240, history.outages());
}

function showCaches() {
  rows('caches', history.subjects(CALLS), cache => [cache, history.total(CALLS, cache, ...HITS),
    history.total(CALLS, cache, ...LOADS), history.total(CALLS, cache, ...SHARED)]);
}

function showLatency() {
  const hit = mean('shop.reads', ['hit', 'stale']), miss = mean('shop.reads', ['miss', 'bypass']);
  const longest = Math.max(hit ?? 0, miss ?? 0);
  for (const [id, time] of [['with-tier', hit], ['without-tier', miss]]) {
    drawBar(at(id), time === null ? 'no reads yet' : millis(time), time === null ? 0 : time / longest);
  }
}

/** Of the last minute, or since the start where there was nothing in it. */
function mean(meter, results) {
  const seconds = results.map(result => `${result} seconds`);
  for (const count of [history.lately, history.total]) {
    const times = count.call(history, meter, 'products', ...results);
    if (times > 0) return count.call(history, meter, 'products', ...seconds) / times;
  }
  return null;
}

function showLimits() {
  const limits = history.subjects(DECISIONS);
  const all = (count, result) => limits.reduce((sum, limit) => sum + count(DECISIONS, limit, result), 0);
  const rejected = all((...what) => history.lately(...what), 'rejected');
  at('rejected').textContent = whole(rejected);
  const lines = ['allowed', 'rejected'].map(result => (
    {points: history.series((gain, seconds) => all(gain, result) / seconds), bad: result === 'rejected'}));
  drawLines(at('limits-chart'), `Allowed and rejected requests per second; ${whole(rejected)} rejected in the last minute`, lines, 130);
  rows('limits', names('limit', DECISIONS), limit =>
    [limit, history.total(DECISIONS, limit, 'allowed'), bad(history.total(DECISIONS, limit, 'rejected'))]);
}

function showPolicies({generation, revision, instances}) {
  const same = instances.filter(instance => instance.generation === generation).length;
  at('revision').textContent = generation === 0
    ? 'None: products come from PostgreSQL, nothing is limited, and payments are rejected.'
    : `Revision ${revision}, generation ${generation}, in ${same} of ${instances.length} instances.`;
  rows('policies', policies, ({name, kind, rule, policy}) => [name, kind, rule, policy]);
}

/** A number that is shown as a warning unless it is 0. */
const bad = number => ({number, bad: number > 0});

function rows(id, items, cells) {
  const made = items.map(item => {
    const row = document.createElement('tr');
    cells(item).forEach((cell, column) => {
      const made = document.createElement(column === 0 ? 'th' : 'td');
      if (column === 0) made.scope = 'row';
      const number = cell?.number ?? cell;
      made.textContent = typeof number === 'number' ? whole(number) : number;
      if (typeof number === 'number') made.classList.add('number');
      if (cell?.bad) made.classList.add('bad');
      row.append(made);
    });
    return row;
  });
  if (!made.length) {
    const row = document.createElement('tr'), cell = document.createElement('td');
    cell.textContent = 'none yet';
    cell.colSpan = at(id).parentElement.tHead.rows[0].cells.length;
    row.append(cell);
    made.push(row);
  }
  at(id).replaceChildren(...made);
}

const buttons = [...document.querySelectorAll('[data-trouble]')];

function showTroubles(allowed) {
  at('no-troubles').hidden = allowed.length > 0;
  buttons.forEach(button => { button.parentElement.hidden = !allowed.includes(button.dataset.trouble); });
}

async function cause(button) {
  if (button.ariaDisabled === 'true') return;
  buttons.forEach(each => { each.ariaDisabled = 'true'; });
  at('outcome').textContent = `${button.textContent}: running…`;
  try {
    const response = await fetch(`admin/trouble/${button.dataset.trouble}`, {method: 'POST'});
    const answer = await response.json();
    at('outcome').textContent = `${button.textContent}: ${response.ok ? outcome(answer) : answer.detail}`;
  } catch (failure) {
    at('outcome').textContent = `${button.textContent}: the shop did not answer (${failure.message}).`;
  } finally {
    buttons.forEach(each => { each.ariaDisabled = 'false'; });
  }
}

function outcome({requests, millis: time, slowest, statuses, sources}) {
  const count = (of, ...names) => names.reduce((all, name) => all + (of[name] ?? 0), 0);
  const fine = count(statuses, '200'), refused = count(statuses, '429');
  const failed = requests - fine - refused;
  return `${whole(requests)} requests in ${whole(time)} ms, the slowest took ${whole(slowest)} ms. `
    + `Cache hits: ${whole(count(sources, 'hit', 'stale'))}, misses: ${whole(count(sources, 'miss', 'bypass'))}`
    + (refused ? `, rejected with 429: ${whole(refused)}` : '') + '. '
    + (failed ? `${whole(failed)} failed.` : 'None failed.');
}

buttons.forEach(button => button.addEventListener('click', () => cause(button)));

async function follow() {
  try {
    const response = await fetch('figures');
    if (!response.ok) throw new Error(`status ${response.status}`);
    show(await response.json());
  } catch (failure) {
    at('summary').textContent = `The shop does not answer (${failure.message}); trying again.`;
  }
  setTimeout(follow, EVERY_MS);
}
follow();
