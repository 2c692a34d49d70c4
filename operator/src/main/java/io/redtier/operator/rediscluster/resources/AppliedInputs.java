package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the Kubernetes objects of each RedisCluster were last made from. While nothing of it has changed, a look at the nodes
 * need not make all of them again to find them as they are, which is most of what such a look costs. Thread-safe.
 */
public final class AppliedInputs {

    /** Some things are read from no object that is watched, such as the limits of the namespace. */
    private static final Duration VALID = Duration.ofSeconds(30);

    private static final List<Class<? extends HasMetadata>> WATCHED = List.of(
            ConfigMap.class,
            Secret.class,
            Service.class,
            StatefulSet.class,
            Deployment.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class,
            Pod.class);

    /**
     * @param version of the RedisCluster
     * @param found what this look has found out; its text may hold passwords
     * @param objects the versions of all that belongs to the RedisCluster
     */
    public record Inputs(String version, List<Object> found, Set<String> objects) {

        public static Inputs of(RedisCluster cluster, DesiredState desired, Context<RedisCluster> context) {
            Optional<UserReconciliation.Files> users = ClusterSpec.hasPassword(cluster)
                    ? Optional.of(UserReconciliation.files(context))
                    : Optional.empty();
            return new Inputs(
                    cluster.getMetadata().getResourceVersion(),
                    List.of(
                            desired,
                            Passwords.of(cluster, context),
                            users,
                            Certificates.files(context),
                            Certificates.clientAuthentication(context)),
                    WATCHED.stream()
                            .flatMap(type -> context.getSecondaryResourcesAsStream(type))
                            .map(HasMetadata::getMetadata)
                            .map(object -> object.getUid() + "/" + object.getResourceVersion())
                            .collect(Collectors.toSet()));
        }

        @Override
        public String toString() {
            return "Inputs";
        }
    }

    private record Applied(Inputs inputs, Instant at) {}

    private final Clock clock;
    private final Slot<Applied> last;

    public AppliedInputs(ClusterMemory memory, Clock clock) {
        this.last = memory.slot();
        this.clock = clock;
    }

    /** Whether the objects were made from these a moment ago. */
    public boolean isApplied(RedisCluster cluster, Inputs inputs) {
        Applied applied = last.get(cluster.getMetadata().getUid());
        // Clients come in by addresses of Kubernetes' own nodes, which are not watched.
        return applied != null
                && cluster.getSpec().getExternalAccess() == null
                && applied.inputs().equals(inputs)
                && applied.at().plus(VALID).isAfter(clock.instant());
    }

    public void applied(RedisCluster cluster, Inputs inputs) {
        last.put(cluster.getMetadata().getUid(), new Applied(inputs, clock.instant()));
    }
}
