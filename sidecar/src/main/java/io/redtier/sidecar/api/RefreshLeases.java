package io.redtier.sidecar.api;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.proxy.CacheLease;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Asks for the lease to refresh a value that a read has found. The request is a write, so hits are answered without a lease
 * while Redis does not answer writes. For one event loop.
 */
final class RefreshLeases {
    /** While a request has taken longer, the other hits in that Redis send none. */
    private static final long STALLED_MILLIS = 50;
    /** Bounds the wait of the hits that find a pause first. */
    private static final long MAX_WAIT_MILLIS = 1_000;
    /** After a stalled request has failed, no hit sends another for this long. */
    private static final long RETRY_MILLIS = 5_000;

    private final Vertx vertx;
    /** The number of stalled requests, by Redis cluster. */
    private final Map<String, Integer> stalled = new HashMap<>();

    RefreshLeases(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Returns the lease, or null. Never fails. */
    Future<CacheLease<RawJson>> ask(Call call, String cluster, Callable<CacheLease<RawJson>> request) {
        if (stalled.containsKey(cluster)) {
            return Future.succeededFuture();
        }
        Promise<CacheLease<RawJson>> answer = Promise.promise();
        long stall = vertx.setTimer(STALLED_MILLIS, timer -> stalled.merge(cluster, 1, Integer::sum));
        long deadline = vertx.setTimer(MAX_WAIT_MILLIS, timer -> answer.tryComplete());
        call.blocking(request).onComplete(done -> {
            vertx.cancelTimer(deadline);
            boolean hasStalled = !vertx.cancelTimer(stall);
            if (hasStalled && done.failed()) {
                vertx.setTimer(RETRY_MILLIS, timer -> endStall(cluster));
            } else if (hasStalled) {
                endStall(cluster);
            }
            if (!answer.tryComplete(done.result()) && done.result() != null) {
                Leases.decline(call, done.result());
            }
        });
        return answer.future();
    }

    private void endStall(String cluster) {
        stalled.computeIfPresent(cluster, (same, count) -> count == 1 ? null : count - 1);
    }
}
