package io.redtier.quarkus.cache;

import io.quarkus.runtime.BlockingOperationControl;
import io.redtier.quarkus.Workers;
import io.redtier.quarkus.method.StaticMethods;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.method.TagTemplates;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Carries out {@link InvalidateTags}. */
@InvalidatingMethod
@Interceptor
// Outside of transactions and caches, and inside of @Locked.
@Priority(-50)
public class InvalidateTagsInterceptor {
    private final Provider<Redtier> provider;
    private final Map<Method, TagTemplates> templates = new ConcurrentHashMap<>();
    private Redtier redtier;

    /** Quarkus creates the interceptor of a static method before the configuration that Redtier needs is available. */
    @Inject
    InvalidateTagsInterceptor(Provider<Redtier> provider) {
        this.provider = provider;
    }

    private synchronized Redtier redtier() {
        if (redtier == null) {
            redtier = provider.get();
        }
        return redtier;
    }

    @AroundInvoke
    Object invalidate(InvocationContext call) throws Exception {
        TagTemplates template = templates.computeIfAbsent(
                call.getMethod(),
                method -> TagTemplates.parse(
                        method.getAnnotation(InvalidateTags.class).value(), StaticMethods.withParameterNames(method)));
        Object[] arguments = call.getParameters();
        Function<Object, List<String>> tags = value -> template.evaluateValid(arguments, value);
        Object result;
        try {
            result = call.proceed();
        } catch (Exception | Error failure) {
            // An exception does not imply a rollback: a transaction commits after a checked exception.
            if (BlockingOperationControl.isBlockingAllowed()) {
                try {
                    invalidateBlocking(tags.apply(null));
                } catch (RuntimeException later) {
                    failure.addSuppressed(later);
                }
            } else {
                CompletionStage<?> unused = invalidateAfter(failure, tags);
            }
            throw failure;
        }
        if (result instanceof Uni<?> uni) {
            return uni.onFailure()
                    .call(failure ->
                            Workers.returning(Uni.createFrom().completionStage(invalidateAfter(failure, tags))))
                    .call(value -> Workers.returning(
                            Uni.createFrom().completionStage(() -> redtier().invalidateTagsAsync(tags.apply(value)))));
        }
        if (result instanceof CompletionStage<?> stage) {
            // A copy, because a caller's timeout or cancellation would otherwise skip the invalidation.
            CompletionStage<?> invalidated = stage.handle((value, failure) -> failure == null
                            ? redtier().invalidateTagsAsync(tags.apply(value))
                            : invalidateAfter(failure, tags))
                    .thenCompose(invalidation -> invalidation.thenCompose(done -> stage))
                    .toCompletableFuture()
                    .copy();
            return invalidated;
        }
        invalidateBlocking(tags.apply(result));
        return result;
    }

    private void invalidateBlocking(List<String> tags) {
        Transactions.invalidateTwice(() -> redtier().invalidateTags(tags));
    }

    /** Invalidates the tags that need no result. The stage never fails, so that the caller gets the method's failure. */
    private CompletionStage<Boolean> invalidateAfter(Throwable failure, Function<Object, List<String>> tags) {
        return CompletableFuture.completedFuture(null)
                .thenCompose(started -> redtier().invalidateTagsAsync(tags.apply(null)))
                .exceptionally(later -> {
                    failure.addSuppressed(later);
                    return false;
                });
    }
}
