package io.redtier.quarkus.cache;

import io.redtier.quarkus.Workers;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.method.TagTemplates;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Carries out {@link InvalidateTags}. */
@InvalidatingMethod
@Interceptor
// Outside of transactions and caches, and inside of @Locked.
@Priority(-50)
public class InvalidateTagsInterceptor {
    private final Redtier redtier;
    private final Map<Method, TagTemplates> templates = new ConcurrentHashMap<>();

    @Inject
    InvalidateTagsInterceptor(Redtier redtier) {
        this.redtier = redtier;
    }

    @AroundInvoke
    Object invalidate(InvocationContext call) throws Exception {
        TagTemplates template = templates.computeIfAbsent(
                call.getMethod(),
                method -> TagTemplates.parse(
                        method.getAnnotation(InvalidateTags.class).value(), method));
        Object[] arguments = call.getParameters();
        Function<Object, List<String>> tags = value -> template.evaluateValid(arguments, value);
        Object result = call.proceed();
        if (result instanceof Uni<?> uni) {
            return uni.call(value -> Workers.returning(
                    Uni.createFrom().completionStage(() -> redtier.invalidateTagsAsync(tags.apply(value)))));
        }
        if (result instanceof CompletionStage<?> stage) {
            // A copy, because a caller's timeout or cancellation would otherwise skip the invalidation.
            CompletionStage<?> invalidated = stage.thenCompose(value ->
                            redtier.invalidateTagsAsync(tags.apply(value)).thenApply(done -> value))
                    .toCompletableFuture()
                    .copy();
            return invalidated;
        }
        redtier.invalidateTags(tags.apply(result));
        return result;
    }
}
