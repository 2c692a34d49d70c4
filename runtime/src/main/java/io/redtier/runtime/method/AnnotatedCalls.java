package io.redtier.runtime.method;

import io.redtier.runtime.Decision;
import io.redtier.runtime.Lock;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.key.KeyText;
import io.redtier.runtime.thread.DaemonThreads;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what {@link RateLimited} and {@link Locked} say, for a framework that intercepts calls and has evaluated the keys.
 * Thread-safe.
 */
public final class AnnotatedCalls {
    private static final Logger LOG = LoggerFactory.getLogger(AnnotatedCalls.class);
    /** What is counted or locked if no key is given. */
    private static final String ALL = "-";
    /** Packages of results whose work begins only after the method has returned. */
    private static final Set<String> LAZY = Set.of("reactor.core.publisher", "io.smallrye.mutiny");

    /** On small machines the default executor of CompletableFuture starts threads that inherit thread-locals. */
    private static final Executor TURNS =
            Executors.newCachedThreadPool(task -> DaemonThreads.create(task, "redtier-turn"));

    private final Redtier redtier;
    private final LockEntries entries;
    private final Map<String, Lock> locks = new ConcurrentHashMap<>();
    private final Set<String> unknownLimits = ConcurrentHashMap.newKeySet();

    public AnnotatedCalls(Redtier redtier) {
        this.redtier = redtier;
        this.entries = new LockEntries(redtier);
    }

    /** Returns what carries out {@link Locked} for the calls of a scheduler. */
    public ScheduledCalls scheduled() {
        return new ScheduledCalls(redtier);
    }

    /**
     * To be called for each annotated method at the start of the application.
     *
     * @throws IllegalStateException if the annotation can't do there what it says
     */
    public static void check(Locked lock, Method method) {
        if (LAZY.contains(method.getReturnType().getPackageName())) {
            throw new IllegalStateException("@Locked(\"" + lock.value() + "\") on " + method
                    + ": the lock would be released before the "
                    + method.getReturnType().getSimpleName() + " starts; return a CompletionStage, or acquire the lock"
                    + " inside the method with Redtier.asyncLock(\"" + lock.value() + "\")");
        }
    }

    /**
     * Counts a call, and waits if it is to come later.
     *
     * @param key the evaluated key; null without one
     * @throws RateLimitedException if it is over the limit
     */
    public void count(RateLimited limit, Object key) {
        Decision decision;
        try {
            decision = redtier.limiter().check(limit.value(), text(key), limit.cost());
        } catch (UnknownPolicyException e) {
            report(limit, e);
            return;
        }
        if (!decision.allowed()) {
            throw new RateLimitedException(decision);
        }
        try {
            decision.awaitTurn();
        } catch (InterruptedException e) {
            // The method decides what this means to it.
            Thread.currentThread().interrupt();
        }
    }

    static String text(Object key) {
        return key == null ? ALL : KeyText.ofCall(key);
    }

    private void report(RateLimited limit, UnknownPolicyException cause) {
        if (unknownLimits.add(limit.value())) {
            LOG.warn("@RateLimited(\"{}\") has no effect: {}", limit.value(), cause.getMessage());
        }
    }

    /** As {@link #count}, without a thread; the stage is complete when the call may go on. */
    public CompletionStage<Void> countLater(RateLimited limit, Object key) {
        return redtier.asyncLimiter()
                .check(limit.value(), text(key), limit.cost())
                .handle((decision, failure) -> {
                    if (failure instanceof UnknownPolicyException unknown) {
                        report(limit, unknown);
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    if (failure != null) {
                        return CompletableFuture.<Void>failedFuture(failure);
                    }
                    return decision.allowed()
                            ? redtier.internals().traced().stage(turn(decision.delay()))
                            : CompletableFuture.<Void>failedFuture(new RateLimitedException(decision));
                })
                .thenCompose(goesOn -> goesOn);
    }

    /** What follows runs in a pool: the thread of the timer is that of all time-outs. */
    private CompletableFuture<Void> turn(Duration delay) {
        return delay.isZero()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        () -> {},
                        CompletableFuture.delayedExecutor(
                                delay.toNanos(),
                                TimeUnit.NANOSECONDS,
                                redtier.internals().appContext().on(TURNS)));
    }

    /**
     * Enters the lock without blocking a thread.
     *
     * @param ended completes at the end of the method's work, or to stop waiting
     * @return completes when the method may run
     */
    public CompletionStage<?> enter(
            Locked lock, Object key, CallerTransactions transactions, CompletionStage<?> ended) {
        SharedLock.Call call =
                entries.enter(new HeldLocks.Name(redtier, lock.value(), text(key)), transactions, List.of());
        CompletionStage<?> unused = ended.whenComplete((value, failure) -> call.leave(false));
        return redtier.internals().traced().stage(call.entered());
    }

    /**
     * Runs a method while it holds the lock. A blocking method that is called from one with the same lock and key runs under
     * that lock; an asynchronous one never does, because its work may outlast its caller.
     *
     * @param key      the evaluated key; null without one
     * @param returned type of the method's result: if it is a {@link CompletionStage}, the lock is held until that is complete
     * @return what the method returns
     */
    public Object whileLocked(
            Locked lock, Object key, Class<?> returned, CallerTransactions transactions, Callable<?> method)
            throws Exception {
        HeldLocks.Name name = new HeldLocks.Name(redtier, lock.value(), text(key));
        boolean asynchronous = CompletionStage.class.isAssignableFrom(returned);
        if (!asynchronous && HeldLocks.isHeld(name)) {
            return method.call();
        }
        List<HeldLocks.Name> callers = HeldLocks.names();
        // A caller with the same lock has the transaction's turn, even if it has lost the lock.
        CallerTransactions around = callers.contains(name) ? CallerTransactions.NONE : transactions;
        if (!asynchronous && around.open().isEmpty()) {
            LockHandle held = locks.computeIfAbsent(lock.value(), redtier::lock).acquire(name.key());
            return run(name, held, method, waits -> held.close());
        }
        SharedLock.Call call = entries.enter(name, around, callers);
        return run(name, await(call, name), method, waits -> call.leave(waits && !asynchronous));
    }

    /** @param leave is told whether it may wait for Redis: a stage may be completed by an event loop */
    private static Object run(HeldLocks.Name name, LockHandle held, Callable<?> method, Consumer<Boolean> leave)
            throws Exception {
        boolean continues = false;
        try {
            Object result = HeldLocks.call(name, held, method);
            if (result instanceof CompletionStage<?> stage) {
                continues = true;
                // The second stage keeps a caller's cancellation from skipping the release.
                return stage.whenComplete((value, error) -> leave.accept(false)).whenComplete((value, error) -> {});
            }
            return result;
        } finally {
            if (!continues) {
                leave.accept(true);
            }
        }
    }

    private static LockHandle await(SharedLock.Call call, HeldLocks.Name name) {
        // An earlier interrupt does not keep the method from a free lock.
        boolean interrupted = Thread.interrupted();
        try {
            return call.entered().get();
        } catch (InterruptedException e) {
            interrupted = true;
            call.leave(false);
            throw new LockNotAcquiredException(name.lock(), name.key());
        } catch (ExecutionException e) {
            // The transaction may call the method again before another thread has removed the failed call.
            call.leave(false);
            if (e.getCause() instanceof LockNotAcquiredException contended) {
                // Shows the application's call instead of the library's thread.
                contended.fillInStackTrace();
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new CompletionException(e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
