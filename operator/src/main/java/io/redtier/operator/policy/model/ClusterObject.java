package io.redtier.operator.policy.model;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.externalredis.OwnUserNames;
import io.redtier.runtime.document.Workload;

/**
 * What a policy's {@code clusterRef} leads to, as last seen. Immutable as long as nobody changes the object.
 *
 * @param object a RedisCluster or an ExternalRedis
 */
public record ClusterObject(HasMetadata object) {

    public ClusterFacts facts() {
        return object instanceof ExternalRedis external
                ? ClusterFacts.of(external)
                : ClusterFacts.of((RedisCluster) object);
    }

    public ClusterConnection connection() {
        return object instanceof ExternalRedis external
                ? ClusterConnection.of(external)
                : ClusterConnection.of((RedisCluster) object);
    }

    /** Returns {@code status.usage}; null if there is none. */
    public ClusterUsageStatus usage() {
        if (object instanceof ExternalRedis external) {
            return external.getStatus() == null ? null : external.getStatus().getUsage();
        }
        RedisCluster cluster = (RedisCluster) object;
        return cluster.getStatus() == null ? null : cluster.getStatus().getUsage();
    }

    /** What the user of a workload is called there. */
    public String userName(Workload workload) {
        return object instanceof ExternalRedis external
                ? OwnUserNames.of(external).of(workload)
                : WorkloadUser.name(workload);
    }
}
