package io.redtier.runtime.context;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The thread-local context of one caller. Thread-safe. */
public final class CapturedContext {
    /** Runs tasks without a context. */
    public static final CapturedContext NONE = new CapturedContext(Runnable::run, false, failure -> {});

    private final Executor scope;
    private final boolean required;
    private final Consumer<Throwable> onFailure;
    private volatile Thread caller;

    /**
     * @param scope     the application's code that runs a task with the context
     * @param required  whether a task must not run without the context
     * @param onFailure gets the failures of {@code scope}
     */
    CapturedContext(Executor scope, boolean required, Consumer<Throwable> onFailure) {
        this.scope = scope;
        this.required = required;
        this.onFailure = onFailure;
    }

    /** Runs the part of a call that is still on the caller's thread, where the context {@link #isPresent}. */
    public <R> R inCaller(Supplier<R> call) {
        if (equals(NONE)) {
            return call.get();
        }
        caller = Thread.currentThread();
        try {
            return call.get();
        } finally {
            caller = null;
        }
    }

    /** Returns whether the current thread already has the context. */
    public boolean isPresent() {
        return equals(NONE) || Thread.currentThread().equals(caller);
    }

    /**
     * Runs a task with the context. Call this only at the start of a task of the library: many task decorators clear the
     * thread afterwards, instead of restoring it.
     *
     * @throws IllegalStateException if the context is required and cannot be applied
     */
    public void run(Runnable task) {
        if (isPresent()) {
            task.run();
            return;
        }
        Attempt attempt = new Attempt(task);
        try {
            scope.execute(attempt);
            if (!attempt.started.get()) {
                throw new IllegalStateException("the context propagation did not run the task on the current thread");
            }
        } catch (RuntimeException | Error e) {
            onFailure.accept(e);
            if (required && !attempt.started.get()) {
                throw new IllegalStateException("the caller's context could not be propagated: " + e, e);
            }
            attempt.run();
        }
        attempt.rethrow();
    }

    /** Runs a task at most once, and hides its failure from a decorator, which might swallow it. */
    private static final class Attempt implements Runnable {
        private final Runnable task;
        private final Thread thread = Thread.currentThread();
        private final AtomicBoolean started = new AtomicBoolean();
        private Throwable failure;

        Attempt(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            if (thread.equals(Thread.currentThread()) && started.compareAndSet(false, true)) {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    failure = e;
                }
            }
        }

        void rethrow() {
            if (failure instanceof Error error) {
                throw error;
            }
            if (failure instanceof RuntimeException exception) {
                throw exception;
            }
        }
    }
}
