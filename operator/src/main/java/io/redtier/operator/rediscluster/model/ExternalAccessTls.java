package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.FeatureConditions.ExternallyReachable;
import io.redtier.crds.rediscluster.EndpointsStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.PasswordEntry;
import java.util.Optional;

/**
 * What happens to {@code spec.externalAccess} without {@code spec.tls}. External access becomes unencrypted only with
 * {@code tls: {enabled: false}}, and external access that is already unencrypted keeps working. Pure.
 */
public enum ExternalAccessTls {
    /** The spec applies as it is. */
    AS_SPECIFIED,
    /** External access is new, so none of its objects is created. */
    REQUIRED,
    /** {@code spec.tls} was removed while Redis uses TLS, so TLS stays on. */
    KEPT,
    /** {@code spec.tls} was removed and Redis does not use TLS, so the Service gets no proxy. */
    WITHHELD;

    /**
     * Decides from the RedisCluster's objects and its status, because a restore may bring back only some of them.
     *
     * @param redisUsesTls whether the Redis nodes are configured for TLS
     */
    public static ExternalAccessTls of(RedisCluster cluster, boolean redisUsesTls, Context<RedisCluster> context) {
        if (cluster.getSpec().getExternalAccess() == null || cluster.getSpec().getTls() != null) {
            return AS_SPECIFIED;
        }
        if (!hadService(cluster, context)) {
            return REQUIRED;
        }
        if (redisUsesTls) {
            return KEPT;
        }
        return hadTls(cluster, context) ? WITHHELD : AS_SPECIFIED;
    }

    /** Returns whether the RedisCluster has, or just had, a proxy for external clients. */
    public static boolean isPublished(RedisCluster cluster, Context<RedisCluster> context) {
        return ExternallyReachable.TYPE.isTrueIn(ClusterSpec.conditions(cluster))
                || owns(Deployment.class, cluster, context)
                || owns(Secret.class, cluster, context);
    }

    /** Returns whether the last choice for external access was TLS, even if it never took effect. */
    private static boolean hadTls(RedisCluster cluster, Context<RedisCluster> context) {
        boolean hadCertificates =
                cluster.getStatus() != null && cluster.getStatus().getTls() != null;
        return ClusterSpec.conditions(cluster).stream().anyMatch(ExternallyReachable.TLS_REMOVED::matches)
                || (hadCertificates && !isPublished(cluster, context))
                || context.getSecondaryResourcesAsStream(Secret.class)
                        .filter(secret -> secret.getMetadata().getName().equals(ClusterNames.external(cluster)))
                        .anyMatch(secret -> PasswordEntry.read(secret, "tls").equals(Optional.of("true")));
    }

    private static boolean hadService(RedisCluster cluster, Context<RedisCluster> context) {
        return isPublished(cluster, context)
                || owns(Service.class, cluster, context)
                || owns(NetworkPolicy.class, cluster, context)
                || Optional.ofNullable(cluster.getStatus())
                        .map(RedisClusterStatus::getEndpoints)
                        .map(EndpointsStatus::getExternal)
                        .isPresent();
    }

    /** A Service that is being deleted can outlive its external access by minutes, until its load balancer is gone. */
    private static boolean owns(
            Class<? extends HasMetadata> kind, RedisCluster cluster, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(kind)
                .anyMatch(object -> object.getMetadata().getName().equals(ClusterNames.external(cluster))
                        && object.hasOwnerReferenceFor(cluster)
                        && !(object instanceof Service && object.isMarkedForDeletion()));
    }
}
