package io.redtier.spring.method;

import io.redtier.runtime.method.AnnotatedCalls;
import io.redtier.runtime.method.CallerTransactions;
import io.redtier.spring.deferred.Execution;
import io.redtier.spring.method.GuardedMethods.Guard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.aopalliance.intercept.MethodInvocation;
import reactor.util.context.ContextView;

/** Counts and locks one execution of a reactive method or suspend function, without blocking a thread. Thread-safe. */
final class GuardedExecution implements Execution {
    private final AnnotatedCalls calls;
    private final Guard guard;
    private final MethodInvocation call;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile CallerTransactions transactions = CallerTransactions.NONE;

    GuardedExecution(AnnotatedCalls calls, Guard guard, MethodInvocation call) {
        this.calls = calls;
        this.guard = guard;
        this.call = call;
    }

    @Override
    public void subscribed(ContextView context) {
        if (guard.lock() != null) {
            transactions = guard.propagation().ofSubscriber(context);
        }
    }

    @Override
    public CompletionStage<?> begin() {
        Object lockKey = MethodGuard.key(guard.lockKey(), call);
        CompletionStage<Void> counted = guard.limit() == null
                ? CompletableFuture.completedFuture(null)
                : calls.countLater(guard.limit(), MethodGuard.key(guard.limitKey(), call));
        return guard.lock() == null
                ? counted
                : counted.thenCompose(allowed -> calls.enter(guard.lock(), lockKey, transactions, ended));
    }

    @Override
    public CompletionStage<?> end() {
        ended.complete(null);
        return ended;
    }
}
