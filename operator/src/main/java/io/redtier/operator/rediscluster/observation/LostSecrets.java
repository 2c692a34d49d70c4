package io.redtier.operator.rediscluster.observation;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.connection.PodOwnership;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.PasswordSources;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.resources.PodSpecs;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the deleted Secrets that must not be generated again, because the operator needs their content to connect to the running
 * pods. The kubelet keeps the files of a deleted Secret, but would overwrite them with a new one. Thread-safe.
 */
// Destroyed when leadership ends, so that it never restores a password that another leader has rotated.
@ApplicationScoped
class LostSecrets {

    private final Certificates certificates;
    private final Slot<String> passwords;

    LostSecrets(ClusterMemory memory, Certificates certificates) {
        this.certificates = certificates;
        this.passwords = memory.slot();
    }

    /** The generated password with which pods run, or else the Secret that had it; neither if no pod needs it. */
    record RunningPassword(Optional<String> known, Optional<LostSecret> lost) {
        static final RunningPassword NONE = new RunningPassword(Optional.empty(), Optional.empty());

        @Override
        public String toString() {
            return "RunningPassword"; // never the password
        }
    }

    /** @param acts whether this operator is the leader */
    RunningPassword password(RedisCluster cluster, boolean acts, Context<RedisCluster> context) {
        String uid = cluster.getMetadata().getUid();
        String name = ClusterNames.authSecret(cluster);
        Optional<Pod> pod = podWith(Set.of(name), cluster, context);
        if (pod.isEmpty() || !ClusterSpec.generatesPassword(cluster)) {
            passwords.remove(uid);
            return RunningPassword.NONE;
        }
        Optional<String> known = Passwords.of(
                cluster, new PasswordSources(Optional.empty(), Optional.ofNullable(passwords.get(uid))), context);
        if (known.isPresent()) {
            if (acts) {
                passwords.put(uid, known.get());
            }
            return new RunningPassword(known, Optional.empty());
        }
        List<String> keys = ClusterSpec.restrictsDefaultUser(cluster)
                ? List.of(ClusterNames.PASSWORD_KEY, Passwords.USERNAME_KEY)
                : List.of(ClusterNames.PASSWORD_KEY);
        Secret live = live(name, cluster, context);
        return isManaged(live, cluster)
                ? RunningPassword.NONE
                : new RunningPassword(
                        Optional.empty(),
                        Optional.of(new LostSecret(name, "Opaque", pod.get(), PodSpecs.AUTH_PATH, keys, live != null)));
    }

    /** Returns the Secret with the certificate of the Redis pods if that is lost together with its CA. */
    Optional<LostSecret> certificate(RedisCluster cluster, Context<RedisCluster> context) {
        String name = ClusterNames.certificateSecret(cluster);
        Optional<Pod> pod = podWith(Set.of(name, ClusterNames.sentinelCertificateSecret(cluster)), cluster, context);
        if (pod.isEmpty() || certificates.areRecoverable(cluster, context)) {
            return Optional.empty();
        }
        List<String> keys = List.of("tls.crt", "tls.key", "ca.crt");
        Secret live = live(name, cluster, context);
        return isManaged(live, cluster)
                ? Optional.empty()
                : Optional.of(new LostSecret(
                        name, "kubernetes.io/tls", pod.get(), TlsDirectives.DIRECTORY, keys, live != null));
    }

    /** Returns a running pod that has mounted one of the Secrets, preferably a ready Redis pod. */
    private static Optional<Pod> podWith(Set<String> secrets, RedisCluster cluster, Context<RedisCluster> context) {
        Set<Pod> all = context.getSecondaryResources(Pod.class);
        List<StatefulSet> sets = ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class));
        return Stream.concat(PodOwnership.pods(sets, all).stream(), all.stream().filter(pod -> pod.getMetadata()
                        .getOwnerReferences()
                        .isEmpty()))
                .filter(pod -> Labels.REDIS.equals(component(pod)) || Labels.SENTINEL.equals(component(pod)))
                .filter(pod -> !pod.isMarkedForDeletion()
                        && pod.getStatus() != null
                        && "Running".equals(pod.getStatus().getPhase()))
                .filter(pod -> pod.getSpec().getVolumes().stream()
                        .map(Volume::getSecret)
                        .anyMatch(source -> source != null && secrets.contains(source.getSecretName())))
                .min(Comparator.comparing((Pod pod) -> !Readiness.isPodReady(pod))
                        .thenComparing(LostSecrets::component)
                        .thenComparing(pod -> pod.getMetadata().getName()));
    }

    private static String component(Pod pod) {
        return pod.getMetadata().getLabels().get(Labels.COMPONENT);
    }

    /** Reads from the API server, because the informer may not have seen a new Secret yet. */
    private static Secret live(String name, RedisCluster cluster, Context<RedisCluster> context) {
        return context.getClient()
                .secrets()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(name)
                .get();
    }

    private static boolean isManaged(Secret secret, RedisCluster cluster) {
        return secret != null
                && secret.hasOwnerReferenceFor(cluster.getMetadata().getUid());
    }
}
