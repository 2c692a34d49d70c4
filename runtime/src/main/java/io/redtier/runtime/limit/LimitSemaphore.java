package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.DistributedSemaphore;
import io.redtier.runtime.Permit;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.policy.ActivePolicy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Implements a semaphore with a concurrency limit. */
public final class LimitSemaphore implements DistributedSemaphore {
    private static final long MIN_POLL_MILLIS = 20;
    private static final long MAX_POLL_MILLIS = 100;

    private final String name;
    private final ScriptedRateLimiter limiter;
    private final AsyncScriptedRateLimiter async;

    /** @param name the limit's name in the policy document */
    public LimitSemaphore(String name, ScriptedRateLimiter limiter) {
        this.name = name;
        this.limiter = limiter.withPermits();
        this.async = new AsyncScriptedRateLimiter(this.limiter);
    }

    @Override
    public Optional<Permit> tryAcquire(String subject) {
        requireConcurrency(limiter.active());
        return permit(limiter.check(name, subject, 1));
    }

    @Override
    public Optional<Permit> tryAcquire(String subject, Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        long patience = TimeUnit.NANOSECONDS.convert(timeout);
        Optional<Permit> permit = tryAcquire(subject);
        while (permit.isEmpty() && System.nanoTime() - start < patience) {
            long poll = ThreadLocalRandom.current().nextLong(MIN_POLL_MILLIS, MAX_POLL_MILLIS);
            TimeUnit.NANOSECONDS.sleep(
                    Math.min(TimeUnit.MILLISECONDS.toNanos(poll), patience - (System.nanoTime() - start)));
            // A peek is not counted as a rejection in the metrics.
            if (limiter.peek(name, subject, 1).allowed()) {
                permit = tryAcquire(subject);
            }
        }
        return permit;
    }

    @Override
    public CompletionStage<Optional<Permit>> tryAcquireAsync(String subject) {
        return limiter.decider()
                .operations()
                .run(
                        () -> {
                            requireConcurrency(limiter.active());
                            return async.check(name, subject, 1)
                                    .thenApply(this::permit)
                                    .toCompletableFuture();
                        },
                        unwanted -> unwanted.ifPresent(Permit::closeAsync));
    }

    @Override
    public long availablePermits(String subject) {
        requireConcurrency(limiter.active());
        return limiter.peek(name, subject, 1).limits().get(0).remaining();
    }

    @Override
    public DistributedSemaphore forPlan(String plan) {
        return new LimitSemaphore(name, limiter.forPlan(plan));
    }

    private void requireConcurrency(ActivePolicy active) {
        Algorithm algorithm = active.limit(name).algorithm();
        if (algorithm != Algorithm.Concurrency) {
            throw new IllegalArgumentException("limit \"" + name + "\" has the algorithm " + algorithm
                    + "; a semaphore needs a limit with the algorithm Concurrency");
        }
    }

    private Optional<Permit> permit(Decision decision) {
        if (!decision.allowed()) {
            return Optional.empty();
        }
        return Optional.of(new Permit() {
            @Override
            public void close() {
                limiter.release(decision);
            }

            @Override
            public CompletionStage<Void> closeAsync() {
                return async.release(decision);
            }
        });
    }
}
