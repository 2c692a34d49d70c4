package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import java.util.function.Function;

/** A Kubernetes object that follows from the RedisCluster alone, not from its nodes or other objects. */
public abstract class SpecifiedResource<R extends HasMetadata> extends OwnedResource<R> {

    private final Function<RedisCluster, R> wanted;

    public SpecifiedResource(
            Class<R> type, Function<RedisCluster, String> objectName, Function<RedisCluster, R> wanted) {
        super(type, objectName);
        this.wanted = wanted;
    }

    @Override
    protected R desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return wanted.apply(cluster);
    }
}
