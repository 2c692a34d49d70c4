package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.IndexedResourceCache;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations;
import io.javaoperatorsdk.operator.api.reconciler.RetryInfo;
import io.javaoperatorsdk.operator.api.reconciler.dependent.managed.ManagedWorkflowAndDependentResourceContext;
import io.javaoperatorsdk.operator.processing.event.EventSourceRetriever;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.LastResults;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/**
 * The SDK's context, except that a lookup returns the set of {@code OwnedObjects} as it is. The SDK would copy the objects
 * into a hash set, which hashes all their fields, dozens of times per reconciliation.
 *
 * @param lastResults those of this RedisCluster
 */
record ClusterContext(Context<RedisCluster> sdk, LastResults lastResults)
        implements Context<RedisCluster>, LastResults.Holder {

    @Override
    public <R> Set<R> getSecondaryResources(Class<R> type, boolean deduplicate) {
        List<EventSource<R, RedisCluster>> sources = eventSourceRetriever().getEventSourcesFor(type);
        return sources.size() == 1
                ? sources.get(0).getSecondaryResources(getPrimaryResource())
                : sdk.getSecondaryResources(type, deduplicate);
    }

    @Override
    public Optional<RetryInfo> getRetryInfo() {
        return sdk.getRetryInfo();
    }

    @Override
    public <R> Stream<R> getSecondaryResourcesAsStream(Class<R> type, boolean deduplicate) {
        return getSecondaryResources(type, deduplicate).stream();
    }

    @Override
    public <R> Optional<R> getSecondaryResource(Class<R> type, String eventSourceName) {
        return sdk.getSecondaryResource(type, eventSourceName);
    }

    @Override
    public ControllerConfiguration<RedisCluster> getControllerConfiguration() {
        return sdk.getControllerConfiguration();
    }

    @Override
    public ManagedWorkflowAndDependentResourceContext managedWorkflowAndDependentResourceContext() {
        return sdk.managedWorkflowAndDependentResourceContext();
    }

    @Override
    public EventSourceRetriever<RedisCluster> eventSourceRetriever() {
        return sdk.eventSourceRetriever();
    }

    @Override
    public KubernetesClient getClient() {
        return sdk.getClient();
    }

    @Override
    public ResourceOperations<RedisCluster> resourceOperations() {
        return sdk.resourceOperations();
    }

    @Override
    public ExecutorService getWorkflowExecutorService() {
        return sdk.getWorkflowExecutorService();
    }

    @Override
    public RedisCluster getPrimaryResource() {
        return sdk.getPrimaryResource();
    }

    @Override
    public IndexedResourceCache<RedisCluster> getPrimaryCache() {
        return sdk.getPrimaryCache();
    }

    @Override
    public boolean isNextReconciliationImminent() {
        return sdk.isNextReconciliationImminent();
    }

    @Override
    public boolean isPrimaryResourceDeleted() {
        return sdk.isPrimaryResourceDeleted();
    }

    @Override
    public boolean isPrimaryResourceFinalStateUnknown() {
        return sdk.isPrimaryResourceFinalStateUnknown();
    }
}
