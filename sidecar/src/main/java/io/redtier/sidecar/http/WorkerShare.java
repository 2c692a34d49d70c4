package io.redtier.sidecar.http;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Callable;

/** Lets one kind of work occupy only some threads of a pool. Further tasks wait in their order, without a thread. Thread-safe. */
final class WorkerShare implements WorkerExecutor {
    private final Vertx vertx;
    private final WorkerExecutor pool;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int free;

    WorkerShare(Vertx vertx, WorkerExecutor pool, int threads) {
        this.vertx = vertx;
        this.pool = pool;
        this.free = threads;
    }

    @Override
    public <T> Future<T> executeBlocking(Callable<T> work, boolean ordered) {
        synchronized (this) {
            if (free == 0) {
                Context caller = vertx.getOrCreateContext();
                Promise<T> result = Promise.promise();
                waiting.add(() -> caller.runOnContext(turn -> run(work, ordered).onComplete(result)));
                return result.future();
            }
            free--;
        }
        return run(work, ordered);
    }

    private <T> Future<T> run(Callable<T> work, boolean ordered) {
        return pool.executeBlocking(
                () -> {
                    try {
                        return work.call();
                    } finally {
                        release();
                    }
                },
                ordered);
    }

    private void release() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            if (next == null) {
                free++;
                return;
            }
        }
        next.run();
    }

    /** Does nothing, because the pool has other users. */
    @Override
    public Future<Void> close() {
        return Future.succeededFuture();
    }
}
