// The counters of all instances, added up, and what they gained lately.

const WINDOW_MS = 60_000;
const KEPT_MS = 120_000;
// These say how much there is now, of the same thing in every instance.
const LEVELS = new Set(['redtier.queue.depth', 'redtier.queue.age', 'redtier.cache.pending', 'redtier.cache.dead']);

const key = (meter, subject, result) => `${meter}|${subject}|${result}`;

export class History {
  #seen = new Map();      // by instance: its last figures
  #samples = [];          // {at, totals}, oldest first
  #subjects = new Map();  // by meter: what it is about

  /** Takes in an answer of /figures. */
  add(instances, at, redisAvailable) {
    const totals = new Map(this.#samples.at(-1)?.totals);
    for (const figures of instances) {
      const before = this.#seen.get(figures.instance);
      if (before && before.at >= figures.at) continue;  // another instance answered, which heard of this one earlier
      const levels = new Map();
      const now = this.#flat(figures.meters, levels);
      for (const [name, value] of now) {
        const earlier = before?.values.get(name) ?? 0;
        const gain = value >= earlier ? value - earlier : value;  // it was restarted under its old name
        totals.set(name, (totals.get(name) ?? 0) + gain);
        // What an instance counted before it was heard of did not happen just now.
        // Without Redis, other instances report late. Their counts are spread over the time since their last report.
        for (const sample of this.#samples) {
          const share = before ? Math.max(0, (sample.at - before.heard) / (at - before.heard)) : 1;
          if (share > 0) sample.totals.set(name, (sample.totals.get(name) ?? 0) + gain * share);
        }
      }
      this.#seen.set(figures.instance, {at: figures.at, heard: at, values: now, levels});
    }
    // What is 0 is not sent.
    for (const name of totals.keys()) if (LEVELS.has(name.split('|')[0])) totals.set(name, 0);
    for (const {instance} of instances) {
      this.#seen.get(instance).levels.forEach((value, name) => totals.set(name, Math.max(value, totals.get(name) ?? 0)));
    }
    this.#samples.push({at, totals, redisAvailable});
    while (at - this.#samples[0].at > KEPT_MS) this.#samples.shift();
  }

  #flat(meters, levels) {
    const values = new Map();
    for (const [meter, subjects] of Object.entries(meters)) {
      for (const [subject, results] of Object.entries(subjects)) {
        if (!this.#subjects.has(meter)) this.#subjects.set(meter, new Set());
        this.#subjects.get(meter).add(subject);
        for (const [result, value] of Object.entries(results)) {
          (LEVELS.has(meter) ? levels : values).set(key(meter, subject, result), value);
        }
      }
    }
    return values;
  }

  /** The names that a meter counts, such as those of all caches. */
  subjects(meter) { return [...(this.#subjects.get(meter) ?? [])].sort(); }

  /** What was counted since the instances started; of results that are added up. */
  total(meter, subject, ...results) { return sum(this.#samples.at(-1), meter, subject, results); }

  /** What was counted in the last minute. */
  lately(meter, subject, ...results) {
    const last = this.#samples.at(-1);
    const first = this.#samples.find(sample => last.at - sample.at <= WINDOW_MS);
    return sum(last, meter, subject, results) - sum(first, meter, subject, results);
  }

  /** Returns the periods in which Redis was unavailable. */
  outages() {
    const periods = [];
    this.#samples.forEach((sample, i) => {
      if (sample.redisAvailable || i === 0) return;
      const from = this.#samples[i - 1].at;
      if (periods.at(-1)?.to === from) periods.at(-1).to = sample.at;
      else periods.push({from, to: sample.at});
    });
    return periods;
  }

  /** For each sample but the first ones what `measure` makes of what was counted in the three before it. */
  series(measure) {
    return this.#samples.slice(3).map((sample, i) => {
      const earlier = this.#samples[i];
      const gain = (meter, subject, ...results) =>
        sum(sample, meter, subject, results) - sum(earlier, meter, subject, results);
      return {at: sample.at, value: measure(gain, (sample.at - earlier.at) / 1000)};
    });
  }
}

function sum(sample, meter, subject, results) {
  return results.reduce((all, result) => all + (sample.totals.get(key(meter, subject, result)) ?? 0), 0);
}
