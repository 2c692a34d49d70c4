package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.processing.dependent.workflow.Condition;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ExternalAccessTls;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsGap;
import java.util.Optional;
import java.util.stream.Stream;

/** Preconditions of Kubernetes objects that not every RedisCluster has. Stateless. */
public final class Preconditions {

    private Preconditions() {}

    /** Returns whether the RedisCluster has no Redis or sentinel pods, and has never served clients or copied a source. */
    static boolean isNew(RedisCluster cluster, Context<RedisCluster> context) {
        boolean hasServed = Ready.TYPE
                        .findIn(ClusterSpec.conditions(cluster))
                        .filter(ready -> !Ready.FORMING.matches(ready) && !Ready.READ_ONLY.matches(ready))
                        .isPresent()
                || Optional.ofNullable(cluster.getStatus())
                                .map(RedisClusterStatus::getSlotsAssigned)
                                .orElse(0)
                        > 0
                || Following.status(cluster).map(SourceStatus::getStartedAt).isPresent();
        return !hasServed
                && Stream.<HasMetadata>concat(
                                ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class)).stream(),
                                context.getSecondaryResourcesAsStream(Pod.class)
                                        .filter(pod -> !pod.isMarkedForDeletion()))
                        .map(object -> object.getMetadata().getLabels().get(Labels.COMPONENT))
                        .noneMatch(component -> Labels.REDIS.equals(component) || Labels.SENTINEL.equals(component));
    }

    private static boolean hasExternalService(
            RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return cluster.getSpec().getExternalAccess() != null
                && externalTls(cluster, input, context) != ExternalAccessTls.REQUIRED;
    }

    private static ExternalAccessTls externalTls(
            RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return ExternalAccessTls.of(
                cluster, TlsDirectives.areOn(input.state().config().live()), context);
    }

    /** A precondition that reads the input of the workflow. */
    interface Precondition extends Condition<HasMetadata, RedisCluster> {
        boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context);

        @Override
        default boolean isMet(
                DependentResource<HasMetadata, RedisCluster> dependent,
                RedisCluster stored,
                Context<RedisCluster> context) {
            WorkflowInput input = WorkflowInput.of(context);
            return isMet(input.cluster(), input, context);
        }
    }

    /** Of the Secret with a password that the operator makes itself. */
    public static class GeneratesPassword implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return ClusterSpec.generatesPassword(cluster);
        }
    }

    /** Of objects that a RedisCluster needs only with a password. */
    public static class HasPassword implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return ClusterSpec.hasPassword(cluster);
        }
    }

    /** Of objects that contain the password: there is one, or none is needed. */
    public static class KnowsPassword implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return !ClusterSpec.hasPassword(cluster)
                    || Passwords.of(cluster, input.access().passwords(), context)
                            .isPresent();
        }
    }

    /** Of the read Service: any replica can answer any read, which is not so in mode Cluster. */
    public static class HasReadService implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return !ClusterSpec.isSharded(cluster);
        }
    }

    /** Of objects that only a RedisCluster with sentinels has. */
    public static class HasSentinels implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return ClusterSpec.hasSentinels(cluster);
        }
    }

    /** Of the Service for clients outside Kubernetes. */
    public static class LetsClientsIn implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return hasExternalService(cluster, input, context);
        }
    }

    /** Of objects that tell how those clients get in. */
    public static class HasEntrance implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return ExternalHost.service(cluster, context).isPresent()
                    && input.access().externalHost().isPresent()
                    && Passwords.of(cluster, input.access().passwords(), context)
                            .isPresent()
                    && externalTls(cluster, input, context) != ExternalAccessTls.WITHHELD
                    // External access that already works is kept and repaired, also while a change of TLS waits.
                    && (ExternalAccessTls.isPublished(cluster, context)
                            || TlsGap.of(cluster, input.state().config().live()).isEmpty());
        }
    }

    /** Of exporters: the RedisCluster is to have some. */
    public static class HasExporter implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return ClusterSpec.hasExporter(cluster);
        }
    }

    /** Of disruption budgets that the user leaves to the operator. */
    public static class ManagesDisruptionBudgets implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return ClusterSpec.managesDisruptionBudgets(cluster);
        }
    }

    /** Of the disruption budget of sentinels, where there are any and the user leaves it to the operator. */
    public static class ManagesSentinelDisruptionBudget implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return ClusterSpec.hasSentinels(cluster) && ClusterSpec.managesDisruptionBudgets(cluster);
        }
    }

    /** Of the disruption budget of the gateway. */
    public static class ManagesExternalDisruptionBudget implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return hasExternalService(cluster, input, context) && ClusterSpec.managesDisruptionBudgets(cluster);
        }
    }

    /** Of the NetworkPolicy: the RedisCluster is to have one. */
    public static class IsolatesNetwork implements Precondition {
        @Override
        public boolean isMet(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
            return NetworkIsolation.isWanted(cluster, isThere(cluster, context));
        }

        /** Whether the RedisCluster has its NetworkPolicy. */
        public static boolean isThere(RedisCluster cluster, Context<RedisCluster> context) {
            return ClientNetworkPolicy.find(cluster, context).isPresent();
        }
    }
}
