package io.redtier.spring.cache;

import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.method.TagTemplates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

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
        Object result = call.proceed();
        if (templates == null) {
            return result;
        }
        Function<Object, CompletionStage<Boolean>> later =
                value -> redtier.get().invalidateTagsAsync(templates.evaluateValid(call.getArguments(), value));
        if (result instanceof CompletionStage<?> stage) {
            // A copy, because a caller's timeout or cancellation would otherwise skip the invalidation.
            return stage.thenCompose(value -> later.apply(value).thenApply(done -> value))
                    .toCompletableFuture()
                    .copy();
        }
        if (result != null && result.getClass().getName().startsWith("reactor.core.")) {
            return ReactorResults.followedBy(result, templates.usesResult(), later);
        }
        List<String> tags = templates.evaluateValid(call.getArguments(), result);
        // Before the commit of a caller's transaction, another reader could cache the old state again.
        // A rollback invalidates too, because the method may have committed a transaction of its own.
        Runnable invalidate = () -> redtier.get().invalidateTags(tags);
        Transactions.afterCommit(invalidate, invalidate);
        return result;
    }

    /** Loaded only if the application has Reactor. */
    private static final class ReactorResults {
        static Object followedBy(
                Object result, boolean usesResult, Function<Object, CompletionStage<Boolean>> invalidate) {
            if (result instanceof Mono<?> mono) {
                return mono.singleOptional().flatMap(value -> Mono.fromCompletionStage(invalidate.apply(value))
                        .then(Mono.justOrEmpty(value)));
            }
            return result instanceof Flux<?> flux ? Flux.defer(() -> followedBy(flux, usesResult, invalidate)) : result;
        }

        private static <T> Flux<T> followedBy(
                Flux<T> flux, boolean usesResult, Function<Object, CompletionStage<Boolean>> invalidate) {
            List<T> emitted = Collections.synchronizedList(new ArrayList<>());
            Supplier<CompletionStage<Boolean>> end = () -> invalidate.apply(List.copyOf(emitted));
            return (usesResult ? flux.doOnNext(emitted::add) : flux)
                    // A subscriber that takes only the first elements cancels after changes have been made.
                    .doOnCancel(() -> {
                        CompletionStage<Boolean> unused = end.get();
                    })
                    .concatWith(Mono.fromCompletionStage(end).then(Mono.empty()));
        }
    }
}
