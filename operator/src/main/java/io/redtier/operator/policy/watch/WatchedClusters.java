package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.UseConsent;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.externalredis.ExternalAccess;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/** The RedisClusters and ExternalRedises, by their informers, and the Secrets of the latter. Thread-safe. */
final class WatchedClusters {

    private static final Logger LOG = Logger.getLogger(WatchedClusters.class);

    private final WatchedObjects<RedisCluster> clusters;
    private final WatchedObjects<ExternalRedis> externals;
    private final WatchedObjects<Secret> allowedSecrets;

    /**
     * @param informers not started yet
     * @param secretListener told of each change of a Secret with the opt-in label
     */
    WatchedClusters(
            Informers informers,
            KubernetesClient client,
            WatchScope scope,
            AffectedPolicies affected,
            Consumer<Secret> secretListener) {
        clusters = informers.add(scope.all(client.resources(RedisCluster.class)), affected::clusterChanged);
        externals = externals(informers, client, scope, affected);
        // Those alone that somebody has labelled for us: all Secrets would fill the memory.
        allowedSecrets = informers.add(
                scope.all(client.secrets(), all -> all.withLabel(UseConsent.LABEL, UseConsent.ALLOWED)),
                (before, after) -> {
                    Secret secret = before == null ? after : before;
                    secretChanged(secret, affected);
                    secretListener.accept(secret);
                });
    }

    private static WatchedObjects<ExternalRedis> externals(
            Informers informers, KubernetesClient client, WatchScope scope, AffectedPolicies affected) {
        if (client.supports(ExternalRedis.class)) {
            return informers.add(scope.all(client.resources(ExternalRedis.class)), affected::clusterChanged);
        }
        LOG.warn("The ExternalRedis CRD is not installed, so no ExternalRedis can be used. To install it, run"
                + " kubectl apply -f crds and restart the operator");
        return new WatchedObjects<>(client, List.of());
    }

    Optional<ClusterObject> get(ClusterId id) {
        HasMetadata object = id.kind() == ClusterKind.ExternalRedis
                ? externals.get(id.namespace(), id.objectName())
                : clusters.get(id.namespace(), id.name());
        return Optional.ofNullable(object).map(ClusterObject::new);
    }

    /** Returns a Secret with the opt-in label, or null. */
    Secret allowedSecret(String namespace, String name) {
        Secret secret = allowedSecrets.get(namespace, name);
        // A Secret that is read on demand may have lost the label just now.
        return secret != null
                        && UseConsent.ALLOWED.equals(
                                secret.getMetadata().getLabels().get(UseConsent.LABEL))
                ? secret
                : null;
    }

    /** How an ExternalRedis is logged in to. */
    ExternalAccess access(ExternalRedis external) {
        return ExternalAccess.of(
                external, name -> allowedSecret(external.getMetadata().getNamespace(), name));
    }

    private void secretChanged(Secret secret, AffectedPolicies affected) {
        // It may be told of before all fields are there.
        Optional.ofNullable(externals).stream()
                .flatMap(WatchedObjects::all)
                .filter(external -> external.getMetadata()
                        .getNamespace()
                        .equals(secret.getMetadata().getNamespace()))
                .filter(external -> Placeholder.is(external)
                        || ExternalAccess.secrets(external.getSpec())
                                .anyMatch(
                                        name -> name.equals(secret.getMetadata().getName())))
                .forEach(external -> affected.tell(ClusterId.of(external)));
    }
}
