package io.redtier.runtime.redis.health;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.IllegalStateTransitionException;
import io.redtier.runtime.document.UnusableNode;
import io.redtier.runtime.redis.health.Failure.Cause;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The health of one primary, shard or replica. A failure makes the node a suspect until a probe succeeds. After several, a circuit
 * breaker fails calls at once, except a few each second. Silent writes do not affect reads, because the node may only have paused
 * writes. Thread-safe.
 */
public final class NodeHealth {
    private static final CircuitBreakerConfig CONFIG = CircuitBreakerConfig.custom()
            .slidingWindowSize(20)
            .minimumNumberOfCalls(5)
            .failureRateThreshold(50)
            .waitDurationInOpenState(Duration.ofSeconds(1))
            .permittedNumberOfCallsInHalfOpenState(3)
            .build();

    /** A later constant includes the earlier ones. */
    private enum Suspicion {
        NONE,
        SILENT_WRITES,
        /** Often just a closed connection. */
        FAILED_CALL,
        FAILED_PROBE
    }

    private final CircuitBreaker breaker;
    /** Whether there were failures lately. Without any, recording each success would only cost a lock. */
    private volatile boolean troubled;
    /** Whether a read has failed since the last success. */
    private volatile boolean readsFail;

    private volatile Suspicion suspicion = Suspicion.NONE;
    private volatile String reason = UnusableNode.UNREACHABLE;

    public NodeHealth(String name) {
        this.breaker = CircuitBreaker.of(name, CONFIG);
    }

    /** Returns whether a call may be made. It must then end with one of the following three methods. */
    public boolean permits(boolean read) {
        return acquirePermission() || (read && mayBePaused());
    }

    /** @param started {@link System#nanoTime} before the call */
    public void succeeded(long started) {
        // A half-open breaker starts with empty metrics, and closes only after it has the result of every probe.
        if (troubled || !isClosed()) {
            readsFail = false;
            breaker.onSuccess(System.nanoTime() - started, TimeUnit.NANOSECONDS);
            troubled = breaker.getMetrics().getNumberOfFailedCalls() > 0;
        }
    }

    /** Records a failed call, and returns whether the node needs a probe. */
    public boolean failed(Failure failure, long started, boolean read) {
        if (failure.isAnswer()) {
            succeeded(started);
            return false;
        }
        if (failure.ofShard() || failure.cause() == Cause.CALLER || failure.cause() == Cause.NO_FREE_CONNECTION) {
            abstained();
            return false;
        }
        boolean held = failure.cause() == Cause.WRITES_PAUSED && !isDown();
        reason = Failure.reason(failure.error());
        raise(held || (failure.isSilence() && !read) ? Suspicion.SILENT_WRITES : Suspicion.FAILED_CALL);
        if (held) {
            // An open breaker would still reject writes after the pause.
            abstained();
            return true;
        }
        if (read) {
            readsFail = true;
        }
        breaker.onError(System.nanoTime() - started, TimeUnit.NANOSECONDS, failure.error());
        troubled = true;
        return true;
    }

    /** Ends a call that says nothing about the node. */
    public void abstained() {
        breaker.releasePermission();
    }

    private boolean acquirePermission() {
        try {
            return breaker.tryAcquirePermission();
        } catch (IllegalStateTransitionException e) {
            // It was reset between its look at the clock and its change to half open.
            return breaker.tryAcquirePermission();
        }
    }

    private synchronized void raise(Suspicion least) {
        suspicion = least.compareTo(suspicion) > 0 ? least : suspicion;
    }

    public void probeFailed() {
        raise(Suspicion.FAILED_PROBE);
    }

    public synchronized void probeSucceeded() {
        suspicion = Suspicion.NONE;
    }

    /** Forgets all failures, because a client has connected. */
    public void reset() {
        readsFail = false;
        breaker.reset();
        probeSucceeded();
    }

    /** Returns whether no failure has cast doubt on such calls, so that they need no path that can retry. */
    public boolean isTrusted(boolean read) {
        Suspicion now = suspicion;
        return now == Suspicion.NONE ? isClosed() || (read && !readsFail) : read && now == Suspicion.SILENT_WRITES;
    }

    /** Returns whether the circuit breaker permits all calls. */
    public boolean isClosed() {
        return breaker.getState() == CircuitBreaker.State.CLOSED;
    }

    /** Returns whether the last probe has failed. */
    public boolean isDown() {
        return suspicion == Suspicion.FAILED_PROBE;
    }

    /** Returns whether the node has failed neither a read nor a probe, as when it has paused writes. */
    public boolean mayBePaused() {
        return !readsFail && !isDown();
    }

    /** Returns the {@link UnusableNode#reason} if the node is down or calls are suspended, and otherwise null. */
    public @Nullable String whyUnusable() {
        return isDown() || !isClosed() ? reason : null;
    }
}
