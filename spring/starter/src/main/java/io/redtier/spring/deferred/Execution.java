package io.redtier.spring.deferred;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import reactor.util.context.ContextView;

/** The callbacks for one subscription, collection or call of a suspend function. They must not block. */
public interface Execution {
    /** Receives the subscriber's context before {@link #begin}. A flow may have none. */
    default void subscribed(ContextView context) {}

    /** Returns a stage for which the work waits. If the stage fails, the work does not run. */
    default CompletionStage<?> begin() {
        return CompletableFuture.completedFuture(null);
    }

    /** Returns whether the execution completes without the work. Is called after {@link #begin} has completed. */
    default boolean skipsWork() {
        return false;
    }

    /** Receives each result of the work. */
    default void emitted(Object value) {}

    /** Is called once after completion, failure or cancellation, even if {@link #begin} has not completed. */
    CompletionStage<?> end();

    /** As {@link #end}, and adds its own failure to that of the work instead of replacing it. */
    default CompletionStage<?> endAfter(Throwable failure) {
        return CompletableFuture.completedFuture(null)
                .thenCompose(started -> end())
                .handle((done, later) -> {
                    if (later != null) {
                        failure.addSuppressed(later);
                    }
                    return null;
                });
    }
}
