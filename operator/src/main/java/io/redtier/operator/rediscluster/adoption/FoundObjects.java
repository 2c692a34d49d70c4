package io.redtier.operator.rediscluster.adoption;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.PodIdentity;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects that a RedisCluster owns or may adopt, and what they say about the RedisCluster that they were written for. Pure.
 *
 * @param pods all pods with the label of the RedisCluster
 */
record FoundObjects(RedisCluster cluster, List<HasMetadata> objects, List<Pod> pods) {

    /** The content of {@link PodIdentity#FILE}. */
    private record IdentityFile(String namespace, String id, String writtenFor) {}

    <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return objects.stream()
                .filter(object -> kind.isInstance(object)
                        && object.getMetadata().getName().equals(name))
                .map(kind::cast)
                .findFirst();
    }

    Optional<ConfigMap> configMap() {
        return find(ConfigMap.class, ClusterNames.configMap(cluster));
    }

    /** Returns an entry of the ConfigMap. */
    Optional<String> file(String name) {
        return configMap().map(map -> map.getData().get(name));
    }

    Optional<StatefulSet> redisSet() {
        return find(StatefulSet.class, ClusterNames.primary(cluster));
    }

    /** Returns whether the RedisCluster already owns the StatefulSet of its Redis pods. */
    boolean isRunning() {
        return redisSet().filter(set -> !Adoptable.isOrphan(set)).isPresent();
    }

    /** Returns the Redis pods that a new StatefulSet would adopt. */
    Stream<Pod> orphanedPods() {
        return pods.stream()
                .filter(Adoptable::isOrphan)
                .filter(pod -> Labels.REDIS.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)));
    }

    /** Returns the template of the existing Redis pods; empty if there are neither pods nor a StatefulSet. */
    Optional<PodTemplateSpec> redisTemplate() {
        return redisSet()
                .map(set -> set.getSpec().getTemplate())
                .or(() -> orphanedPods().findFirst().map(pod -> new PodTemplateSpec(pod.getMetadata(), pod.getSpec())));
    }

    /** Returns whether this RedisCluster, and not an earlier one, last wrote the ConfigMap. */
    boolean hasOwnConfiguration() {
        return identityFile()
                .filter(file -> file.writtenFor().equals(cluster.getMetadata().getUid()))
                .isPresent();
    }

    /** Returns whether the objects were written for another namespace, where the original may still run. */
    boolean isCopy() {
        return identityFile()
                .map(IdentityFile::namespace)
                .or(this::namespaceOfBinding)
                .filter(namespace -> !namespace.equals(cluster.getMetadata().getNamespace()))
                .isPresent();
    }

    /**
     * Chooses the identity of the pods. Pods that may be running keep their ID, and all others get a new one.
     *
     * @param remembered the ID that was in effect before the ConfigMap was deleted
     */
    PodIdentity identity(Optional<String> remembered) {
        String uid = cluster.getMetadata().getUid();
        Optional<String> inTemplate = redisTemplate().flatMap(template -> id(template.getSpec()));
        Optional<String> inFile =
                identityFile().map(IdentityFile::id).filter(id -> inTemplate.isPresent() || hasOwnConfiguration());
        String id = isCopy()
                ? uid
                : inFile.or(() -> remembered).or(() -> inTemplate).orElse(uid);
        return new PodIdentity(inTemplate.orElse(id), id);
    }

    /** Returns the ID in the environment of a Redis or sentinel pod. */
    static Optional<String> id(PodSpec pod) {
        return pod.getContainers().stream()
                .flatMap(container -> container.getEnv().stream())
                .filter(variable -> PodIdentity.VARIABLE.equals(variable.getName()))
                .map(EnvVar::getValue)
                .filter(Objects::nonNull)
                .findFirst();
    }

    private Optional<IdentityFile> identityFile() {
        return file(PodIdentity.FILE)
                .map(text -> text.strip().split(" ", -1))
                .filter(words -> words.length >= 3)
                .map(words -> new IdentityFile(words[0], words[1], words[2]));
    }

    /** Versions before 1.0.0 wrote no identity file. */
    private Optional<String> namespaceOfBinding() {
        return find(Secret.class, ClusterNames.bindingSecret(cluster))
                .flatMap(secret -> PasswordEntry.read(secret, "host"))
                .map(host -> host.split("\\.", -1))
                .filter(labels -> labels.length == 3)
                .map(labels -> labels[1]);
    }
}
