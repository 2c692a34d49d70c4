package io.redtier.operator.apiclient;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An informer of the SDK that gives a reconciler whole objects. Only {@code get} and {@code list} may return a {@link Placeholder}. */
public class ResolvingEventSource<T extends HasMetadata, P extends HasMetadata> extends InformerEventSource<T, P> {

    private final KubernetesClient kubernetes;

    public ResolvingEventSource(InformerEventSourceConfiguration<T> configuration, EventSourceContext<P> context) {
        super(configuration, context);
        this.kubernetes = context.getClient();
    }

    @Override
    public Set<T> getSecondaryResources(P primary) {
        return new HashSet<>(resolve(List.copyOf(super.getSecondaryResources(primary))));
    }

    protected final List<T> resolve(List<T> objects) {
        return Placeholder.resolveAll(objects, kubernetes);
    }
}
