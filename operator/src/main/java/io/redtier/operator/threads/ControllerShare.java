package io.redtier.operator.threads;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.IndexedResourceCache;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.redtier.operator.threads.FairQueue.Lane;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Runs the reconciliations of one controller within the {@link NamespaceShares}. The controller must also register it as an
 * event source. Thread-safe.
 *
 * @param <P> the controller's kind
 */
public final class ControllerShare<P extends HasMetadata> extends AbstractEventSource<Void, P> {

    /** An unused reservation is noticed only by another reconciliation. */
    private static final Duration UNLESS_WOKEN = Duration.ofSeconds(10);

    private final NamespaceShares shares;
    private final String kind;

    ControllerShare(NamespaceShares shares, String kind) {
        super(Void.class, "namespace-share");
        this.shares = shares;
        this.kind = kind;
    }

    /** Runs a reconciliation now, or has the SDK repeat it when its namespace has a thread for it. */
    public UpdateControl<P> run(P object, Context<P> context, Supplier<UpdateControl<P>> reconciliation) {
        ResourceID id = ResourceID.fromResource(object);
        IndexedResourceCache<P> cache = context.getPrimaryCache();
        Lane lane = new Lane(object.getMetadata().getNamespace(), kind);
        return shares.use(lane, id.getName(), () -> wake(id, cache), reconciliation)
                .orElseGet(() -> UpdateControl.<P>noUpdate().rescheduleAfter(UNLESS_WOKEN));
    }

    private boolean wake(ResourceID id, IndexedResourceCache<P> cache) {
        boolean possible = isRunning() && cache.get(id).isPresent();
        if (possible) {
            getEventHandler().handleEvent(new Event(id));
        }
        return possible;
    }

    @Override
    public Set<Void> getSecondaryResources(P object) {
        return Set.of();
    }
}
