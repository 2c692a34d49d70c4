package io.redtier.operator.externalredis;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.operator.threads.SharedExecutor;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Takes the users of a deleted ExternalRedis away from its servers. Not by a finalizer, which would keep namespaces from
 * going while no operator runs. Thread-safe.
 */
final class DeletedExternalRedis extends AbstractEventSource<Void, ExternalRedis>
        implements ResourceEventAware<ExternalRedis> {

    private static final Logger LOG = Logger.getLogger(DeletedExternalRedis.class);
    private static final int THREADS = 8;

    private final KubernetesClient client;
    private final Observation observation;
    private SharedExecutor executor;

    DeletedExternalRedis(KubernetesClient client, Observation observation) {
        super(Void.class, "deleted");
        this.client = client;
        this.observation = observation;
    }

    @Override
    public synchronized void start() {
        super.start();
        executor = new SharedExecutor("deleted-externalredis", THREADS);
    }

    @Override
    public synchronized void stop() {
        super.stop();
        if (executor != null) {
            executor.pool().shutdownNow();
            executor = null;
        }
    }

    /** Also told when this operator stops acting; then the object is there still. */
    @Override
    public synchronized void onResourceDeleted(ExternalRedis external) {
        if (executor != null) {
            executor.of(external.getMetadata().getNamespace()).execute(() -> removeUsers(external));
        }
    }

    private void removeUsers(ExternalRedis external) {
        try {
            ExternalRedis present = client.resource(external).get();
            if (present == null
                    || !present.getMetadata()
                            .getUid()
                            .equals(external.getMetadata().getUid())) {
                observation.removeUsers(external, ExternalRedisReconciler.access(client, external));
            }
        } catch (RuntimeException e) {
            LOG.warnf(
                    e,
                    "The users created for %s may remain on its servers; their names end with %s",
                    external.getFullResourceName(),
                    OwnUserNames.of(external).mark());
        }
    }

    @Override
    public Set<Void> getSecondaryResources(ExternalRedis external) {
        return Set.of();
    }
}
