package io.redtier.spring.context;

import io.redtier.runtime.ContextPropagation;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.task.TaskDecorator;

/** Propagates a caller's context with Micrometer and the application's task decorators. Thread-safe. */
final class SpringContextPropagation implements ContextPropagation {
    private static final Logger LOG = LoggerFactory.getLogger(SpringContextPropagation.class);

    /** A decorator needs its task on the caller's thread, before the task is known, so it gets one that looks here. */
    private static final ThreadLocal<Runnable> TASK = new ThreadLocal<>();

    private final TaskDecorator registered;
    private final ObjectProvider<TaskDecorator> beans;
    private final AtomicBoolean warned = new AtomicBoolean();
    /** Resolved at the first use, because a decorator may depend on the library. */
    private volatile List<TaskDecorator> decorators;

    /** @param registered propagates the variables in Micrometer's registry, and restores them after the task */
    SpringContextPropagation(TaskDecorator registered, ObjectProvider<TaskDecorator> beans) {
        this.registered = registered;
        this.beans = beans;
    }

    @Override
    public Executor capture() {
        return captureWith(this::decorateOrSkip);
    }

    private Executor captureWith(BiFunction<TaskDecorator, Runnable, Runnable> decorate) {
        if (decorators == null) {
            decorators = beans.orderedStream().toList();
        }
        Runnable decorated = () -> {
            Runnable task = TASK.get();
            // Marks the task as started.
            TASK.remove();
            task.run();
        };
        for (TaskDecorator decorator : decorators) {
            decorated = decorate.apply(decorator, decorated);
        }
        Runnable inContext = decorate.apply(registered, decorated);
        return task -> {
            TASK.set(task);
            try {
                inContext.run();
            } finally {
                TASK.remove();
            }
        };
    }

    /** Skips a decorator that fails on either thread, because another one may carry the tenant. */
    private Runnable decorateOrSkip(TaskDecorator decorator, Runnable inner) {
        Runnable decorated;
        try {
            decorated = decorator.decorate(inner);
        } catch (RuntimeException | LinkageError e) {
            decorated = () -> warn(decorator, e);
        }
        Runnable outer = decorated;
        return () -> {
            try {
                outer.run();
            } catch (RuntimeException | LinkageError e) {
                if (TASK.get() == null) {
                    throw e;
                }
                warn(decorator, e);
            }
            if (TASK.get() != null) {
                inner.run();
            }
        };
    }

    private void warn(TaskDecorator decorator, Throwable failure) {
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "the TaskDecorator {} failed, so a load runs without its variables; make it work for every caller",
                    decorator.getClass().getName(),
                    failure);
        } else {
            LOG.debug("the TaskDecorator {} failed", decorator.getClass().getName(), failure);
        }
    }

    @Override
    public Executor captureForBackground() {
        return withoutCallerScopes(capture());
    }

    @Override
    public Executor captureForRefresh() {
        return withoutCallerScopes(captureWith(TaskDecorator::decorate));
    }

    private static Executor withoutCallerScopes(Executor context) {
        return task -> context.execute(() -> CallerScopes.runWithout(task));
    }

    /** Does not use the application's decorators, which may require a caller. */
    @Override
    public void isolate(Runnable task) {
        registered.decorate(task).run();
    }
}
