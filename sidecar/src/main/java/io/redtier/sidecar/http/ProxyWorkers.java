package io.redtier.sidecar.http;

import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;

/**
 * The proxy's threads that may wait for Redis, as three views of one pool. A write holds its thread while Redis pauses writes,
 * so writes never get all threads.
 *
 * @param reads     for work that never writes; may use every thread
 * @param decisions for rate limits, which hits also wait for; leaves a quarter of the threads to reads
 * @param writes    for leases, stores and invalidations; leaves one more thread to decisions
 */
public record ProxyWorkers(WorkerExecutor reads, WorkerExecutor decisions, WorkerExecutor writes) {
    public static ProxyWorkers of(Vertx vertx, int threads) {
        WorkerExecutor all = vertx.createSharedWorkerExecutor("redtier-limits", threads);
        int writers = threads - threads / 4;
        WorkerExecutor decisions = new WorkerShare(vertx, all, writers);
        return new ProxyWorkers(all, decisions, new WorkerShare(vertx, decisions, writers - 1));
    }
}
