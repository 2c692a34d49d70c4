package io.redtier.operator.rediscluster.adoption;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.FeatureConditions.PasswordSecretsAllowed;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RestoredStatus;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import io.redtier.operator.rediscluster.model.IsolationFencing;
import io.redtier.operator.rediscluster.model.UpgradeRecord;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.GitOpsConditions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the status of a RedisCluster during an adoption. Pure. */
final class AdoptionStatus {

    /** Conditions without this one would mark the RedisCluster as exempt from the opt-in label. */
    private static final StatusCondition SECRETS_UNCHECKED =
            PasswordSecretsAllowed.ADOPTING.with("the Secrets in spec.auth are checked after the adoption");

    private AdoptionStatus() {}

    /** Returns the status of a RedisCluster that cannot adopt its objects. */
    static RedisClusterStatus blocked(RedisCluster cluster, String message, Instant now) {
        StatusCondition ready = Ready.ADOPTION_BLOCKED.with(message);
        List<StatusCondition> conditions = new ArrayList<>(List.of(ready, SECRETS_UNCHECKED));
        GitOpsConditions.of(Optional.of(ready), Optional.empty()).ifPresent(conditions::add);
        MeshMembership.condition(cluster).ifPresent(conditions::add);
        IsolationFencing.condition(cluster).ifPresent(conditions::add);
        RedisClusterStatus status = copy(cluster);
        status.setPhase(Phase.Pending);
        status.setObservedGeneration(cluster.getMetadata().getGeneration());
        status.setConditions(Conditions.merge(
                status.getConditions(), conditions, cluster.getMetadata().getGeneration(), now));
        return status;
    }

    /** Returns the status with the decisions of the earlier RedisCluster that its objects show; empty if it has them. */
    static Optional<RedisClusterStatus> recalled(FoundObjects found, Instant now) {
        RedisCluster cluster = found.cluster();
        RedisClusterStatus status = copy(cluster);
        if (status.getUpdate() == null) {
            found.configMap().flatMap(UpgradeRecord::read).ifPresent(status::setUpdate);
        }
        if (cluster.getSpec().getRestoreFrom() != null && status.getRestored() == null && hasLoadedBackup(found)) {
            RestoredStatus restored = new RestoredStatus();
            restored.setCompletedAt(now.truncatedTo(ChronoUnit.SECONDS).toString());
            status.setRestored(restored);
        }
        if (predatesMeshSettings(found)) {
            status.setConditions(withoutMesh(status.getConditions(), cluster, now));
        }
        return Optional.of(status).filter(recalled -> !recalled.equals(copy(cluster)));
    }

    private static boolean hasLoadedBackup(FoundObjects found) {
        return found.file("start.env")
                .filter(environment -> environment.lines().noneMatch(line -> line.startsWith("STORE=")))
                .isPresent();
    }

    /** Adding the settings would restart the pods, and take them out of a mesh that they may be in. */
    private static boolean predatesMeshSettings(FoundObjects found) {
        return found.cluster().getSpec().getServiceMesh() == null
                && MeshMembership.of(found.cluster()).isPresent()
                && found.redisTemplate()
                        .filter(template -> !template.getMetadata().getLabels().containsKey("istio.io/dataplane-mode"))
                        .isPresent();
    }

    private static List<Condition> withoutMesh(List<Condition> before, RedisCluster cluster, Instant now) {
        return Conditions.merge(
                before, List.of(SECRETS_UNCHECKED), cluster.getMetadata().getGeneration(), now);
    }

    private static RedisClusterStatus copy(RedisCluster cluster) {
        return cluster.getStatus() == null ? new RedisClusterStatus() : Serialization.clone(cluster.getStatus());
    }
}
