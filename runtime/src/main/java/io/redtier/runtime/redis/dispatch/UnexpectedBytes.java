package io.redtier.runtime.redis.dispatch;

/** Learns the sizes of the replies of one batch, and ends a batch that is much larger than expected. Not thread-safe. */
final class UnexpectedBytes implements Batch.Observer {
    private final CallSizes sizes;
    private final boolean repeatable;
    private long unexpected;

    /** Tells a read to queue again, now that more sizes are known. */
    static final class Requeue extends RuntimeException {
        Requeue() {
            super("the batch was larger than expected", null, false, false);
        }
    }

    /** @param repeatable whether the callers handle {@link Requeue} */
    UnexpectedBytes(CallSizes sizes, boolean repeatable) {
        this.sizes = sizes;
        this.repeatable = repeatable;
    }

    @Override
    public void replied(QueuedCall call, Object reply, boolean last) {
        unexpected += sizes.record(call.command(), call.bytes(), reply) - call.bytes();
        if (!last && isExceeded()) {
            throw new Requeue();
        }
    }

    boolean isExceeded() {
        return repeatable && unexpected > CallSizes.LARGE_BATCH;
    }
}
