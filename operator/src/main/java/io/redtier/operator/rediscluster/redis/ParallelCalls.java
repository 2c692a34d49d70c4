package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.DaemonThreads;
import io.redtier.operator.rediscluster.model.PodRef;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Queries many nodes in parallel, so that silent ones cost their time limit only once. Thread-safe. */
public final class ParallelCalls implements AutoCloseable {

    // Without a limit of its own: the operator looks at a bounded number of RedisClusters at a time, and threads shared
    // by them would let the silent nodes of one delay the look at another.
    private final ExecutorService threads;

    public ParallelCalls(String threadName) {
        threads = Executors.newCachedThreadPool(new DaemonThreads(threadName));
    }

    /** What each of {@code pods} says, in their order. */
    public <T> List<T> ask(List<PodRef> pods, Function<PodRef, T> question) {
        return begin(pods, question).stream().map(CompletableFuture::join).toList();
    }

    /** The same without waiting for the answers. */
    <T> List<CompletableFuture<T>> begin(List<PodRef> pods, Function<PodRef, T> question) {
        return pods.stream()
                .map(pod -> CompletableFuture.supplyAsync(() -> question.apply(pod), threads))
                .toList();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
