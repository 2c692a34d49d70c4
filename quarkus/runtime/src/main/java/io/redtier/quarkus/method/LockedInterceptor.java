package io.redtier.quarkus.method;

import io.quarkus.runtime.BlockingOperationControl;
import io.redtier.quarkus.Workers;
import io.redtier.runtime.Locked;
import io.redtier.runtime.lock.Tick;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.concurrent.CompletionStage;

/** Runs methods that are {@link Locked} while they hold their lock. */
@Locked("")
@Interceptor
@Priority(AnnotatedMethods.LOCKS)
public class LockedInterceptor {
    private final AnnotatedMethods methods;

    @Inject
    LockedInterceptor(AnnotatedMethods methods) {
        this.methods = methods;
    }

    @AroundInvoke
    Object lock(InvocationContext call) throws Exception {
        Locked lock = call.getInterceptorBinding(Locked.class);
        Tick tick = methods.tick(call.getMethod());
        if (CompletionStage.class.isAssignableFrom(call.getMethod().getReturnType())
                && !BlockingOperationControl.isBlockingAllowed()) {
            CompletionStage<?> result = Workers.call(() -> methods.whileLocked(lock, tick, call))
                    .chain(stage -> Uni.createFrom().completionStage((CompletionStage<?>) stage))
                    .subscribeAsCompletionStage();
            return result;
        }
        return methods.whileLocked(lock, tick, call);
    }
}
