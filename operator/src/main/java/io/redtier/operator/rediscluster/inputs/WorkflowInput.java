package io.redtier.operator.rediscluster.inputs;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Everything that the SDK's workflow may read besides the watched objects, and a record of its other reads. The SDK gives a
 * dependent resource only the context, so this is the one value that travels in it. Thread-safe.
 */
public final class WorkflowInput {
    private final RedisCluster cluster;
    private final DesiredState state;
    private final ClusterAccess access;
    private final Queue<BooleanSupplier> trackedReads = new ConcurrentLinkedQueue<>();
    private volatile boolean dependsOnUnwatched;

    /** @param cluster the working copy, which has the effective spec */
    public WorkflowInput(RedisCluster cluster, DesiredState state, ClusterAccess access) {
        this.cluster = cluster;
        this.state = state;
        this.access = access;
    }

    /** Returns the input of the running workflow, and fails outside it. */
    public static WorkflowInput of(Context<RedisCluster> context) {
        return context.managedWorkflowAndDependentResourceContext()
                .getMandatory(WorkflowInput.class, WorkflowInput.class);
    }

    public void runWorkflow(Context<RedisCluster> context) {
        context.managedWorkflowAndDependentResourceContext().put(WorkflowInput.class, this);
        context.managedWorkflowAndDependentResourceContext().reconcileManagedWorkflow();
    }

    public RedisCluster cluster() {
        return cluster;
    }

    public DesiredState state() {
        return state;
    }

    public ClusterAccess access() {
        return access;
    }

    /** Returns the value of {@code source}, and makes it an input. Every reconciliation calls it, so it must be cheap. */
    public <T> T track(Supplier<T> source) {
        T value = source.get();
        trackedReads.add(() -> value.equals(source.get()));
        return value;
    }

    /** Returns whether all tracked sources still have the values that the workflow has read. */
    public boolean areTrackedReadsCurrent() {
        try {
            return trackedReads.stream().allMatch(BooleanSupplier::getAsBoolean);
        } catch (KubernetesClientException e) {
            return false; // The workflow reports the failure.
        }
    }

    /** Records that the result of the workflow depends on something that can change without an event. */
    public void dependOnUnwatched() {
        dependsOnUnwatched = true;
    }

    public boolean dependsOnUnwatched() {
        return dependsOnUnwatched;
    }
}
