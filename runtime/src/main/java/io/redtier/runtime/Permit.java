package io.redtier.runtime;

import java.util.concurrent.CompletionStage;

/**
 * A permit of a {@link DistributedSemaphore}. Its lease is renewed until it is closed. Thread-safe; closing it again has
 * no effect. If Redis is unavailable when it is closed, the permit expires with its lease.
 */
public interface Permit extends AutoCloseable {
    /** Releases the permit, and waits for Redis. */
    @Override
    void close();

    /** Releases the permit without waiting. The stage completes when Redis has answered or is unavailable. */
    CompletionStage<Void> closeAsync();
}
