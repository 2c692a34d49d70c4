package io.redtier.operator.rediscluster.adoption;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.operator.Labels;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Decides whether a RedisCluster may adopt an object. Pure. */
final class Adoptable {

    private static final Map<Class<?>, List<Function<RedisCluster, String>>> NAMES = Map.of(
            ConfigMap.class,
            List.of(ClusterNames::configMap, ClusterNames::sourceRecord),
            Secret.class,
            List.of(
                    ClusterNames::authSecret,
                    ClusterNames::usersSecret,
                    ClusterNames::clientSecret,
                    ClusterNames::bindingSecret,
                    ClusterNames::authoritySecret,
                    ClusterNames::certificateSecret,
                    ClusterNames::sentinelCertificateSecret,
                    ClusterNames::external,
                    ClusterNames::relay),
            Service.class,
            List.of(
                    ClusterNames::primary,
                    ClusterNames::readService,
                    ClusterNames::nodesService,
                    ClusterNames::sentinel,
                    ClusterNames::sentinelNodesService,
                    ClusterNames::external,
                    ClusterNames::relay),
            StatefulSet.class,
            List.of(ClusterNames::primary, ClusterNames::sentinel, ClusterNames::exporter),
            Deployment.class,
            List.of(ClusterNames::external, ClusterNames::relay),
            PodDisruptionBudget.class,
            List.of(
                    ClusterNames::primary,
                    ClusterNames::sentinel,
                    ClusterNames::external,
                    cluster -> ClusterNames.temporaryBudget(cluster, Labels.IN_SYNC),
                    cluster -> ClusterNames.temporaryBudget(cluster, Labels.UNREADY)),
            NetworkPolicy.class,
            List.of(ClusterNames::networkPolicy, ClusterNames::external, ClusterNames::relay));

    private Adoptable() {}

    /** Returns whether the object has no owner, and has the labels and a name that the operator gives to such an object. */
    static boolean is(HasMetadata object, RedisCluster cluster) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return isOrphan(object)
                && Labels.MANAGER.equals(labels.get("app.kubernetes.io/managed-by"))
                && cluster.getMetadata().getName().equals(labels.get(Labels.CLUSTER))
                && hasOwnName(object, cluster)
                && !(object instanceof Secret
                        && isUserProvided(object.getMetadata().getName(), cluster));
    }

    static boolean isOrphan(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().isEmpty() && !object.isMarkedForDeletion();
    }

    private static boolean hasOwnName(HasMetadata object, RedisCluster cluster) {
        String name = object.getMetadata().getName();
        if (object instanceof Secret secret && UserSecret.is(secret)) {
            boolean ofWorkload = UserSecret.workloadOf(secret)
                    .filter(workload -> UserSecret.name(cluster.getMetadata().getName(), workload)
                            .equals(name))
                    .isPresent();
            if (ofWorkload) {
                return true;
            }
        }
        return NAMES.getOrDefault(object.getClass(), List.of()).stream()
                .anyMatch(own -> own.apply(cluster).equals(name));
    }

    /** The new spec may refer to a Secret that was generated before. The operator would delete it as no longer needed. */
    private static boolean isUserProvided(String secret, RedisCluster cluster) {
        return secret.equals(ClusterNames.authSecret(cluster)) && !ClusterSpec.generatesPassword(cluster)
                || Optional.ofNullable(cluster.getSpec().getTls())
                        .map(TlsSpec::getSecretRef)
                        .filter(ref -> secret.equals(ref.getName()))
                        .isPresent();
    }
}
