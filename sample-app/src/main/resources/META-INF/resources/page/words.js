// Turns figures into the page's words.

/**
 * @typedef {{requests: number, queries: number, cached: boolean, retryAfter: number, slowest: number,
 *   statuses: Record<string, number>, sources: Record<string, number>}} Round
 * @typedef {{title: string, text: string, bad?: boolean}} Line
 */

/** @type {(number: number) => string} */
export const whole = number => Math.round(number).toLocaleString('en');
/** @type {(seconds: number) => string} */
export const millis = seconds => `${(1000 * seconds).toFixed(seconds < 0.01 ? 2 : 0)} ms`;
/** @type {(number: number, one: string, many?: string) => string} */
export const counted = (number, one, many = `${one}s`) => `${whole(number)} ${number === 1 ? one : many}`;

/**
 * Rounds down, so that only all is 100 %.
 * @param {number} part
 * @param {number} all
 */
export const percent = (part, all) => all > 0 ? `${Math.floor(1000 * part / all) / 10} %` : '–';

/**
 * @param {Record<string, boolean>} clusters whether each is available
 * @returns {{text: string, bad: boolean}}
 */
export function availability(clusters) {
  const names = Object.keys(clusters), silent = names.filter(name => !clusters[name]);
  if (!names.length) return {text: 'The shop has no policy, so it does not use Redis.', bad: true};
  return silent.length ? {text: `Redis ${silent.join(', ')} is unavailable.`, bad: true} : {text: 'Redis is available.', bad: false};
}

/**
 * Describes the rounds of a simulation. The first one has met the trouble.
 * @param {string} trouble
 * @param {Round[]} rounds
 * @returns {Line[]}
 */
export function outcome(trouble, [first, ...later]) {
  if (trouble === 'stampede') return [line('Stampede', [first])];
  if (trouble === 'burst') return [line('One user', [first]), line('Another user', later)];
  const titles = {expire: 'After the purge', pause: 'With the pause', visitors: warmth(first)};
  const recovering = later.filter(round => !round.cached), recovered = later.filter(round => round.cached);
  return [
    line(titles[trouble], [first]),
    ...recovering.length ? [line(recovered.length ? 'Repeated' : 'Not recovered', recovering)] : [],
    ...recovered.length ? [line(trouble === 'pause' ? 'Recovered' : 'Warm cache', recovered)] : [],
  ];
}

/** @param {Round} round */
function warmth({cached, requests, sources: {miss = 0}}) {
  if (cached) return 'Warm cache';
  if (miss === 0) return 'Without the cache';
  return miss >= requests / 10 ? 'Cold cache' : 'Partly warm cache';
}

/**
 * @param {string} title
 * @param {Round[]} rounds
 * @returns {Line}
 */
function line(title, rounds) {
  const sum = of => rounds.reduce((all, round) => all + (of(round) ?? 0), 0);
  const requests = sum(round => round.requests), rejected = sum(round => round.statuses[429]);
  const hits = sum(round => round.sources.hit), bypassed = sum(round => round.sources.bypass);
  const failed = requests - rejected - sum(round => round.statuses[200]);
  const wait = Math.max(...rounds.map(round => round.retryAfter));
  const parts = [
    counted(requests, 'request'),
    counted(sum(round => round.queries), 'database query', 'database queries'),
    counted(hits, 'hit'),
    bypassed && `${whole(bypassed)} bypassed the cache`,
    rejected && `${whole(rejected)} rejected with 429 and told to wait up to ${whole(wait)} s`,
    failed && `${whole(failed)} failed`,
  ];
  return {title, text: `${parts.filter(Boolean).join(', ')}.`, bad: failed > 0};
}
