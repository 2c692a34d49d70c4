package io.redtier.runtime.load;

/** What Redis answers to a request for the lease of a key that has no value. */
public sealed interface LeaseAnswer {

    /** The caller holds the lease, so the value that it loads can be stored. */
    record Granted() implements LeaseAnswer {}

    /**
     * Another caller holds the lease.
     *
     * @param loader identifies that caller's load; null if it writes the origin instead
     * @param nanosLeft until the lease expires
     */
    record Held(String loader, long nanosLeft) implements LeaseAnswer {}

    /** The caller gets no lease, and no value is to be expected. */
    record Denied() implements LeaseAnswer {}
}
