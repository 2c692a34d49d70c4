package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.dependent.ReconcileResult;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.OwnedUpdate;
import java.util.function.Function;

/**
 * A Kubernetes object of a RedisCluster, found by its name alone: the SDK also looks for it where its precondition is not
 * met, and what it would contain is not known there.
 */
public abstract class OwnedResource<R extends HasMetadata> extends CRUDKubernetesDependentResource<R, RedisCluster> {

    private final Function<RedisCluster, String> objectName;

    public OwnedResource(Class<R> type, Function<RedisCluster, String> objectName) {
        super(type);
        this.objectName = objectName;
    }

    /** For the proxies that Quarkus makes of those that need more than their type. */
    protected OwnedResource() {
        this.objectName = cluster -> "";
    }

    @Override
    public ReconcileResult<R> reconcile(RedisCluster stored, Context<RedisCluster> context) {
        WorkflowInput input = WorkflowInput.of(context);
        return isHeldBack(input, context)
                ? ReconcileResult.noOperation(null)
                : super.reconcile(input.cluster(), context);
    }

    /** Returns whether the object must not be applied yet. Unlike an unmet precondition, this never deletes the object. */
    protected boolean isHeldBack(WorkflowInput input, Context<RedisCluster> context) {
        return false;
    }

    /** The SDK passes the stored resource, which lacks the effective spec. */
    @Override
    protected R desired(RedisCluster stored, Context<RedisCluster> context) {
        WorkflowInput input = WorkflowInput.of(context);
        return desired(input.cluster(), input, context);
    }

    protected abstract R desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context);

    @Override
    public R update(R actual, R desired, RedisCluster cluster, Context<RedisCluster> context) {
        return OwnedUpdate.apply(
                actual, desired, context.getClient(), current -> super.update(current, desired, cluster, context));
    }

    @Override
    protected ResourceID targetSecondaryResourceID(RedisCluster cluster, Context<RedisCluster> context) {
        return new ResourceID(objectName.apply(cluster), cluster.getMetadata().getNamespace());
    }
}
