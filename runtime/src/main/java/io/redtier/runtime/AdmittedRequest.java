package io.redtier.runtime;

import java.util.concurrent.CompletionStage;

/**
 * Follows an allowed HTTP request until its response ends: charges the cost that the response reports, and releases the
 * request's permits. For HTTP filters and proxies. Thread-safe; no method waits for Redis.
 */
public interface AdmittedRequest {
    /**
     * Charges the cost in a header or trailer of the response to each limit whose {@code responseCost} names that
     * field. If a cost is reported several times, the highest one counts. A value that is not a non-negative decimal
     * number is ignored. A cost can be reported after {@link #finish}.
     */
    void report(String header, String value);

    /**
     * Refunds the request to each limit whose {@code when.statuses} lacks the status of the response. Only the first call
     * has an effect, also after {@link #finish}. Without a call, the request stays counted. If Redis is unavailable, the
     * refund is repeated in the background.
     */
    default void responded(int status) {}

    /**
     * Releases the permits. May be called more than once.
     *
     * @return completes when Redis has the release, the refunds and the costs reported so far, or is unavailable; never fails
     */
    CompletionStage<Void> finish();
}
