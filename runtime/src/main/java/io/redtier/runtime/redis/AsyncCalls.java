package io.redtier.runtime.redis;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.redis.CallQueue.Kind;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.thread.DaemonThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import redis.clients.jedis.CommandObject;

/**
 * Calls Redis for callers that hold no thread meanwhile. A few threads send what has gathered, in one round trip; each
 * Redis cluster has its own threads, so that one that hangs delays no other. Thread-safe; to be closed.
 */
public final class AsyncCalls implements AutoCloseable {
    private static final long IDLE_SECONDS = 10;
    private static final long CLOSE_SECONDS = 1;

    /** The queues bound their number. */
    private final ExecutorService senders = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> DaemonThreads.create(task, "redtier-async-calls"));

    private final Executor callbacks;
    private final ScheduledExecutorService timer;

    /**
     * @param callbacks completes the futures, so that what depends on them delays no call
     * @param timer     starts retries; closed by the caller
     */
    public AsyncCalls(Executor callbacks, ScheduledExecutorService timer) {
        this.callbacks = callbacks;
        this.timer = timer;
    }

    /** As {@link RedisConnection#eval(ScriptCall, Repeat)}, except that every reply has the command timeout. */
    public CompletableFuture<Object> eval(RedisConnection redis, ScriptCall call, Repeat repeat) {
        if (!repeat.waits()) {
            return attempt(redis, call, repeat);
        }
        CompletableFuture<Object> result = new CompletableFuture<>();
        evalPatiently(
                () -> attempt(redis, call, repeat), redis.attempts(call.keys().get(0), repeat), result);
        return result;
    }

    private CompletableFuture<Object> attempt(RedisConnection redis, ScriptCall call, Repeat repeat) {
        return repeat.reads()
                ? send(redis, Kind.READ, call.readOnly(), reply -> reply)
                : send(redis, repeat.isIdempotent() ? Kind.SAFE : Kind.UNSAFE, call, reply -> reply);
    }

    private void evalPatiently(
            Supplier<CompletableFuture<Object>> attempt, Retries.Attempts attempts, CompletableFuture<Object> result) {
        Future<?> unused = attempt.get().whenComplete((reply, failure) -> {
            long pause = failure instanceof RedisUnavailableException e ? attempts.failed(e) : -1;
            if (failure == null) {
                attempts.succeeded();
                result.complete(reply);
            } else if (pause < 0) {
                result.completeExceptionally(failure);
            } else {
                try {
                    Future<?> unusedRetry = timer.schedule(
                            () -> evalPatiently(attempt, attempts, result), pause, TimeUnit.MILLISECONDS);
                } catch (RejectedExecutionException closed) {
                    result.completeExceptionally(failure);
                }
            }
        });
    }

    /** An entry of a cache, as of {@link EntryReads#read}. */
    @SuppressWarnings("unchecked")
    public CompletableFuture<List<byte[]>> read(RedisConnection redis, ReadFrom from, String key, boolean hash) {
        return (CompletableFuture<List<byte[]>>) (CompletableFuture<?>) send(
                redis,
                from == ReadFrom.PreferReplica ? Kind.REPLICA : Kind.READ,
                EntryReads.command(key, hash),
                reply -> EntryReads.entryOrFailure(reply, hash));
    }

    private CompletableFuture<Object> send(
            RedisConnection redis, Kind kind, CommandObject<?> command, UnaryOperator<Object> convert) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        CallQueue.Waiting call = new CallQueue.Waiting(
                command,
                convert,
                (reply, failure) -> callbacks.execute(() -> {
                    if (failure == null) {
                        result.complete(reply);
                    } else {
                        result.completeExceptionally(failure);
                    }
                }),
                System.nanoTime());
        redis.queues().add(kind, call, senders);
        return result;
    }

    /** Ends the calls under way, after a moment for those that give locks back. */
    @Override
    public void close() {
        senders.shutdown();
        try {
            boolean unused = senders.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        senders.shutdownNow();
    }
}
