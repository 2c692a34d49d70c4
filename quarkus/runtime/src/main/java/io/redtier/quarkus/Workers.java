package io.redtier.quarkus;

import io.quarkus.runtime.BlockingOperationControl;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import org.jetbrains.annotations.ApiStatus;

/** Keeps event loops from waiting for Redis. */
@ApiStatus.Internal
public final class Workers {
    private Workers() {}

    /**
     * A call that may wait: in the thread that subscribes, or if that must not wait, in one of the workers. What follows
     * goes on where it would have without this.
     */
    public static <T> Uni<T> call(Callable<T> call) {
        return Uni.createFrom().deferred(() -> {
            Uni<T> result = Uni.createFrom().emitter(end -> {
                try {
                    end.complete(call.call());
                } catch (Exception e) {
                    end.fail(e);
                }
            });
            if (BlockingOperationControl.isBlockingAllowed()) {
                return result;
            }
            return returning(result.runSubscriptionOn(Infrastructure.getDefaultWorkerPool()));
        });
    }

    /** The same result, after which all goes on where it was subscribed to. */
    public static <T> Uni<T> returning(Uni<T> result) {
        return Uni.createFrom().deferred(() -> {
            Context context = Vertx.currentContext();
            return context == null ? result : result.emitOn(next -> context.runOnContext(unused -> next.run()));
        });
    }
}
