package io.redtier.runtime.redis.flow;

/** Decides when a pipelined connection sends its next batch. Not thread-safe. */
public final class SendWindow {
    /** The result of {@link #delay} if a reply must arrive first. */
    public static final long AFTER_REPLY = -1;

    private static final int NEAR_BATCHES = 4;
    private static final int BATCHES_PER_ROUND_TRIP = 8;
    private static final int DISTANT_BATCHES = 2 * BATCHES_PER_ROUND_TRIP;
    private static final long MAX_BYTES = 8 << 20;

    private final RoundTripTime roundTrip = new RoundTripTime();
    private int batches;
    private long bytes;
    private int lastCalls;
    private long lastSent;

    /**
     * Returns how long some calls wait, in ns. While a batch is in flight, the next batch waits until it is half as large, but across a
     * network only for a fraction of a round trip.
     */
    public long delay(int calls, long now) {
        long gap = roundTrip.gap(BATCHES_PER_ROUND_TRIP);
        if (batches >= (gap == 0 ? NEAR_BATCHES : DISTANT_BATCHES) || bytes >= MAX_BYTES) {
            return AFTER_REPLY;
        }
        if (batches == 0 || (batches < NEAR_BATCHES && calls >= lastCalls / 2)) {
            return 0;
        }
        return gap == 0 ? AFTER_REPLY : Math.max(0, lastSent + gap - now);
    }

    /** @param replyBytes the maximum size of the batch's replies */
    public void sent(int calls, long replyBytes, long now) {
        batches++;
        bytes += replyBytes;
        lastCalls = calls;
        lastSent = now;
    }

    public void answered(long replyBytes, long sent, long now) {
        batches--;
        bytes -= replyBytes;
        roundTrip.record(sent, now);
    }
}
