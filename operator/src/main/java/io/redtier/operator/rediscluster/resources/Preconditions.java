package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.processing.dependent.workflow.Condition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.model.Passwords;

/** Preconditions of Kubernetes objects that not every RedisCluster has. Stateless. */
public final class Preconditions {

    private Preconditions() {}

    /** One that looks at the RedisCluster alone. */
    interface Precondition extends Condition<HasMetadata, RedisCluster> {

        boolean isMet(RedisCluster cluster, Context<RedisCluster> context);

        @Override
        default boolean isMet(
                DependentResource<HasMetadata, RedisCluster> dependent,
                RedisCluster cluster,
                Context<RedisCluster> context) {
            return isMet(OwnedResource.workingCopy(cluster, context), context);
        }
    }

    /** Of the Secret with a password that the operator makes itself. */
    public static class GeneratesPassword implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return ClusterSpec.generatesPassword(cluster);
        }
    }

    /** Of objects that a RedisCluster needs only with a password. */
    public static class HasPassword implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return ClusterSpec.hasPassword(cluster);
        }
    }

    /** Of objects that contain the password: there is one, or none is needed. */
    public static class KnowsPassword implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return !ClusterSpec.hasPassword(cluster)
                    || Passwords.of(cluster, context).isPresent();
        }
    }

    /** Of the read Service: any replica can answer any read, which is not so in mode Cluster. */
    public static class HasReadService implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return !ClusterSpec.isSharded(cluster);
        }
    }

    /** Of objects that only a RedisCluster with sentinels has. */
    public static class HasSentinels implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return ClusterSpec.hasSentinels(cluster);
        }
    }

    /** Of the Service for clients outside Kubernetes. */
    public static class LetsClientsIn implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return cluster.getSpec().getExternalAccess() != null;
        }
    }

    /** Of objects that tell how those clients get in. */
    public static class HasEntrance implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return ExternalHost.service(cluster, context).isPresent()
                    && ExternalHost.of(cluster, context).isPresent()
                    && Passwords.of(cluster, context).isPresent();
        }
    }

    /** Of exporters: the RedisCluster is to have some. */
    public static class HasExporter implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return ClusterSpec.hasExporter(cluster);
        }
    }

    /** Of disruption budgets that the user leaves to the operator. */
    public static class ManagesDisruptionBudgets implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return ClusterSpec.managesDisruptionBudgets(cluster);
        }
    }

    /** Of the disruption budget of sentinels, where there are any and the user leaves it to the operator. */
    public static class ManagesSentinelDisruptionBudget implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return ClusterSpec.hasSentinels(cluster) && ClusterSpec.managesDisruptionBudgets(cluster);
        }
    }

    /** Of the disruption budget of the gateway. */
    public static class ManagesExternalDisruptionBudget implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return cluster.getSpec().getExternalAccess() != null && ClusterSpec.managesDisruptionBudgets(cluster);
        }
    }

    /** Of the NetworkPolicy: the RedisCluster is to have one. */
    public static class IsolatesNetwork implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, Context<RedisCluster> context) {
            return NetworkIsolation.isWanted(cluster, isThere(cluster, context));
        }

        /** Whether the RedisCluster has its NetworkPolicy. */
        public static boolean isThere(RedisCluster cluster, Context<RedisCluster> context) {
            return context.getSecondaryResources(NetworkPolicy.class).stream()
                    .anyMatch(policy -> policy.getMetadata().getName().equals(ClusterNames.networkPolicy(cluster)));
        }
    }
}
