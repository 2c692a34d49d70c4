// Adds up the figures of all instances.

const WINDOW_SECONDS = 60;

/**
 * @typedef {{at: number, counts?: Record<string, number>, outage?: boolean}} Second
 * @typedef {{instance: string, at: number, generation: number, timeline?: Second[],
 *   meters: Record<string, Record<string, Record<string, number>>>}} Report
 */

export class History {
  /** @type {Map<string, Report>} The last report of each instance. It outlasts an outage, during which only one reports. */
  #reports = new Map();
  /** @type {Report[]} */
  #current = [];
  #now = 0;

  /**
   * Takes in an answer of /figures.
   * @param {{at: number, instances: Report[]}} figures
   */
  add({at, instances}) {
    this.#now = Math.floor(at / 1000);
    this.#current = instances;
    for (const report of instances) {
      // Another instance may have answered, which heard of this one earlier.
      if (report.at >= (this.#reports.get(report.instance)?.at ?? 0)) this.#reports.set(report.instance, report);
    }
    for (const [name, report] of this.#reports) {
      if (at - report.at > 1000 * WINDOW_SECONDS && !instances.includes(report)) this.#reports.delete(name);
    }
  }

  /** The names that a meter counts, such as those of all caches. */
  subjects(meter) {
    return [...new Set(this.#reports.values().flatMap(report => Object.keys(report.meters[meter] ?? {})))].sort();
  }

  /** What was counted since the instances started; of results that are added up. */
  total(meter, subject, ...results) {
    return sum(this.#reports.values().flatMap(report => results.map(result => report.meters[meter]?.[subject]?.[result] ?? 0)));
  }

  /** How much there is now of something that all instances see, such as the jobs in a queue. */
  level(meter, subject, state) {
    return Math.max(0, ...this.#current.map(report => report.meters[meter]?.[subject]?.[state] ?? 0));
  }

  /** A count of the timeline, in the last minute. */
  lately(name) { return count(this.#seconds().filter(second => second.at > this.#now - WINDOW_SECONDS), name); }

  /** A count of the timeline, for each complete second of the last minute. */
  series(name) {
    const seconds = Map.groupBy(this.#seconds(), second => second.at);
    return Array.from({length: WINDOW_SECONDS + 1}, (_, i) => this.#now - WINDOW_SECONDS - 1 + i)
      .map(at => ({at, value: count(seconds.get(at) ?? [], name)}));
  }

  /** Returns the periods of the last minute in which an instance could not use Redis. */
  outages() {
    const periods = [];
    // The charts end with the last complete second, and must show an outage immediately.
    const times = this.#seconds().filter(second => second.outage).map(second => Math.min(second.at, this.#now - 1)).sort((a, b) => a - b);
    for (const at of times) {
      if (periods.at(-1)?.to >= at - 1) periods.at(-1).to = at;
      else periods.push({from: at - 1, to: at});
    }
    return periods;
  }

  /** @returns {Second[]} */
  #seconds() {
    return [...this.#reports.values()].flatMap(report => report.timeline ?? [])
      .filter(second => second.at >= this.#now - WINDOW_SECONDS - 1);
  }
}

const sum = numbers => numbers.reduce((all, number) => all + number, 0);
const count = (seconds, name) => sum(seconds.map(second => second.counts?.[name] ?? 0));
