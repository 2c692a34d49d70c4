package io.redtier.quarkus.context;

import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableContext.ContextState;
import io.quarkus.arc.ManagedContext;
import io.quarkus.runtime.StartupEvent;
import io.redtier.runtime.ContextPropagation;
import io.smallrye.context.SmallRyeThreadContext;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.util.concurrent.Executor;
import org.eclipse.microprofile.context.ThreadContext;

/**
 * Propagates the contexts of SmallRye Context Propagation, except for the transaction, which its caller could commit while
 * the library's thread is still in it. Thread-safe.
 *
 * <p>This class sets the request scope itself. SmallRye replaces a cleared or destroyed scope with an empty one, in which a
 * loader would read a bean's default tenant instead of failing.
 */
@Singleton
@Typed(SmallRyePropagation.class)
public class SmallRyePropagation implements ContextPropagation {
    private final ManagedContext requests = Arc.container().requestContext();
    private volatile ThreadContext foreground = propagating();
    private volatile ThreadContext background = propagatingWithoutRequest();

    /** Quarkus registers the providers during the start, possibly after it has created this bean. */
    void start(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent event) {
        foreground = propagating();
        background = propagatingWithoutRequest();
    }

    private static ThreadContext propagating() {
        return ThreadContext.builder()
                .propagated(ThreadContext.ALL_REMAINING)
                .unchanged(ThreadContext.CDI, ThreadContext.TRANSACTION)
                .cleared(ThreadContext.NONE)
                .build();
    }

    private static ThreadContext propagatingWithoutRequest() {
        return ThreadContext.builder()
                .propagated(ThreadContext.ALL_REMAINING)
                .unchanged(ThreadContext.CDI)
                .cleared(ThreadContext.TRANSACTION, "JAX-RS", "Servlet")
                .build();
    }

    @Override
    public Executor capture() {
        return snapshot(foreground, requests.getStateIfActive());
    }

    @Override
    public Executor captureForBackground() {
        return snapshot(background, null);
    }

    @Override
    public void isolate(Runnable task) {
        capture().execute(task);
    }

    private Executor snapshot(ThreadContext contexts, ContextState request) {
        Executor captured = contexts.currentContextExecutor();
        return task -> {
            ContextState previous = requests.getStateIfActive();
            setRequest(request);
            try {
                captured.execute(() -> runWithDefaultPropagation(task));
            } finally {
                setRequest(previous);
            }
        };
    }

    private void setRequest(ContextState request) {
        if (request != null && request.isValid()) {
            requests.activate(request);
        } else {
            requests.deactivate();
        }
    }

    /** Mutiny would otherwise adopt this class's selection of contexts, and lose a transaction that the task begins. */
    private static void runWithDefaultPropagation(Runnable task) {
        SmallRyeThreadContext.withThreadContext(null, task);
    }
}
