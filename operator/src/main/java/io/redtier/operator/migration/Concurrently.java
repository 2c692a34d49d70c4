package io.redtier.operator.migration;

import io.redtier.operator.DaemonThreads;
import io.redtier.operator.externalredis.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Calls all nodes simultaneously, so that the pause of a cut-over does not grow with the number of shards. */
final class Concurrently {

    private static final Executor THREADS = Executors.newCachedThreadPool(new DaemonThreads("cut-over"));

    private Concurrently() {}

    interface Call<T, R> {
        R on(T item) throws Obstacle;
    }

    /** Returns the results in order. Throws a failure only after every call has ended. */
    static <T, R> List<R> map(List<T> items, Call<T, R> call) throws Obstacle {
        List<CompletableFuture<R>> running = new ArrayList<>();
        for (T item : items) {
            running.add(CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            return call.on(item);
                        } catch (Obstacle e) {
                            throw new CompletionException(e);
                        }
                    },
                    items.size() == 1 ? Runnable::run : THREADS));
        }
        try {
            CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Obstacle obstacle) {
                throw obstacle;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        return running.stream().map(CompletableFuture::join).toList();
    }
}
