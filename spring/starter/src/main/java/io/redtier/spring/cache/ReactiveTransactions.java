package io.redtier.spring.cache;

import io.redtier.spring.deferred.DeferredCalls;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.core.Ordered;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Repeats evictions when a reactive transaction ends. Loaded only if the application has Reactor and spring-tx. Thread-safe. */
final class ReactiveTransactions {
    private static final TransactionAttributeSource ATTRIBUTES = new AnnotationTransactionAttributeSource(false);

    private ReactiveTransactions() {}

    static Object repeating(ReactiveEvictions evictions, Object result, Method method, Object target) {
        Mono<Void> repetition = Mono.defer(() -> evictions.isEmpty()
                ? Mono.<Void>empty()
                : Mono.<Void>fromRunnable(evictions::repeat).subscribeOn(Schedulers.boundedElastic()));
        Object work = result;
        if (!evictions.isEmpty() && ATTRIBUTES.getTransactionAttribute(method, target.getClass()) != null) {
            // These evictions precede the method, whose transaction may begin and end within the result.
            work = Objects.requireNonNullElse(
                    DeferredCalls.aroundResult(method, result, () -> repetition::toFuture), result);
        }
        if (work instanceof Mono<?> mono) {
            return register(repetition).then(mono);
        }
        return work instanceof Flux<?> flux ? register(repetition).thenMany(flux) : work;
    }

    private static Mono<?> register(Mono<Void> repetition) {
        return TransactionContextManager.currentContext()
                .onErrorComplete(NoTransactionException.class)
                .doOnNext(context -> {
                    // Parallel branches share the transaction, whose synchronizations are not thread-safe.
                    synchronized (context) {
                        TransactionSynchronizationManager current = new TransactionSynchronizationManager(context);
                        if (current.isSynchronizationActive()) {
                            current.registerSynchronization(new AfterEnd(repetition));
                        }
                    }
                });
    }

    private static final class AfterEnd implements TransactionSynchronization, Ordered {
        private final AtomicBoolean started = new AtomicBoolean();
        private final Mono<Void> once;

        AfterEnd(Mono<Void> repetition) {
            once = Mono.defer(() -> started.getAndSet(true) ? Mono.empty() : repetition);
        }

        /** The application's listeners must not read an old value. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public Mono<Void> afterCommit() {
            return once;
        }

        @Override
        public Mono<Void> afterCompletion(int status) {
            return once;
        }
    }
}
