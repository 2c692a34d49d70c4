package io.redtier.spring.cache;

import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.method.TagTemplates;
import io.redtier.spring.deferred.DeferredCalls;
import io.redtier.spring.deferred.Execution;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;

/**
 * Carries out {@link InvalidateTags}. Thread-safe.
 *
 * @param redtier is asked at the first call, because advisors are created before other beans
 */
record TagInvalidationAdvice(TaggedMethods methods, Supplier<Redtier> redtier) implements MethodInterceptor {
    @Override
    public Object invoke(MethodInvocation call) throws Throwable {
        TagTemplates templates =
                methods.invalidated(call.getMethod(), call.getThis().getClass());
        if (templates == null) {
            return call.proceed();
        }
        ReactiveEvictions repeated = new ReactiveEvictions();
        Supplier<Execution> executions = () -> new Invalidation(redtier, templates, call.getArguments(), repeated);
        if (DeferredCalls.isSuspending(call.getMethod())) {
            return repeated.attachTo(DeferredCalls.aroundCall(call, executions), call.getMethod(), call.getThis());
        }
        Object result;
        try {
            result = call.proceed();
        } catch (Throwable failure) {
            invalidateAfter(failure, templates, call.getArguments());
            throw failure;
        }
        if (result instanceof CompletionStage<?> stage) {
            return followedBy(stage, executions.get());
        }
        Object deferred = DeferredCalls.aroundResult(call.getMethod(), result, executions);
        if (deferred != null) {
            return repeated.attachTo(deferred, call.getMethod(), call.getThis());
        }
        invalidate(templates.evaluateValid(call.getArguments(), result));
        return result;
    }

    private void invalidate(List<String> tags) {
        // Before the commit of a caller's transaction, another reader could cache the old state again.
        // A rollback invalidates too, because the method may have committed a transaction of its own.
        Runnable invalidate = () -> redtier.get().invalidateTags(tags);
        Transactions.afterCommit(invalidate, invalidate);
    }

    /** An exception does not imply a rollback: Spring commits after a checked exception, and with noRollbackFor. */
    private void invalidateAfter(Throwable failure, TagTemplates templates, Object[] arguments) {
        if (!CallingThread.mayBlock()) {
            CompletionStage<?> unused =
                    new Invalidation(redtier, templates, arguments, new ReactiveEvictions()).endAfter(failure);
            return;
        }
        try {
            invalidate(templates.evaluateValid(arguments, null));
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    private static <T> CompletionStage<T> followedBy(CompletionStage<T> stage, Execution invalidation) {
        return stage.handle((value, failure) -> {
                    invalidation.emitted(value);
                    return failure == null ? invalidation.end() : invalidation.endAfter(failure);
                })
                .thenCompose(invalidated -> invalidated.thenCompose(done -> stage))
                .toCompletableFuture()
                // A copy, because a caller's timeout or cancellation would otherwise skip the invalidation.
                .copy();
    }

    /** Invalidates the tags of an asynchronous call when its work has ended. */
    private static final class Invalidation implements Execution {
        private final Supplier<Redtier> redtier;
        private final TagTemplates templates;
        private final Object[] arguments;
        private final ReactiveEvictions repeated;
        private final boolean usesResults;
        private final Queue<Object> results = new ConcurrentLinkedQueue<>();

        Invalidation(
                Supplier<Redtier> redtier, TagTemplates templates, Object[] arguments, ReactiveEvictions repeated) {
            this.repeated = repeated;
            this.redtier = redtier;
            this.templates = templates;
            this.arguments = arguments;
            this.usesResults = templates.usesResult();
        }

        @Override
        public void emitted(Object value) {
            if (usesResults && value != null) {
                results.add(value);
            }
        }

        @Override
        public CompletionStage<?> end() {
            Redtier library = redtier.get();
            List<String> tags = templates.evaluateValid(arguments, results);
            repeated.add(tags, LaterPuts.watchTagged(library), () -> library.invalidateTags(tags));
            return library.invalidateTagsAsync(tags);
        }
    }
}
