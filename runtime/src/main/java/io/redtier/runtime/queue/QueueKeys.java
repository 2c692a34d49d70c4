package io.redtier.runtime.queue;

/**
 * The names of a queue's keys and channels; dev/stored-formats.md describes their content.
 *
 * @param base start of all, with the hash tag; also the channel that wakes workers
 */
record QueueKeys(String base) {
    String ready() {
        return base + ":ready";
    }

    String delayed() {
        return base + ":delayed";
    }

    String dead() {
        return base + ":dead";
    }

    String leases() {
        return base + ":leases";
    }

    String forgotten() {
        return base + ":forgotten";
    }

    String unreadable() {
        return base + ":unreadable";
    }

    String meta() {
        return base + ":meta";
    }

    String job(String id) {
        return base + ":job:" + id;
    }

    /** Returns the channel that wakes all instances that stand by. */
    String wake() {
        return base + ":wake";
    }

    /** The channel of events. */
    String events() {
        return base + ":events";
    }
}
