package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.devcluster.kubelet.ClaimFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The objects and volumes of a namespace. They are restored as Velero does it: without UIDs, owners, status or addresses. */
final class NamespaceArchive {

    /** In Velero's order. */
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            PersistentVolumeClaim.class,
            Secret.class,
            ConfigMap.class,
            Pod.class,
            ReplicaSet.class,
            Service.class,
            CachePolicy.class,
            Deployment.class,
            NetworkPolicy.class,
            PodDisruptionBudget.class,
            RateLimitPolicy.class,
            RedisBackup.class,
            RedisCluster.class,
            StatefulSet.class);

    private final EmbeddedCluster kubernetes;
    private final Path directory;
    private final ClaimFolders volumes;
    private final List<HasMetadata> objects = new ArrayList<>();

    NamespaceArchive(EmbeddedCluster kubernetes, String namespace, Path directory) {
        this.kubernetes = kubernetes;
        this.directory = directory.resolve(namespace);
        this.volumes = new ClaimFolders(kubernetes.kubeconfig().resolveSibling("volumes"));
        for (Class<? extends HasMetadata> kind : KINDS) {
            objects.addAll(kubernetes
                    .client()
                    .resources(kind)
                    .inNamespace(namespace)
                    .list()
                    .getItems());
        }
        objects.removeIf(object -> object.getMetadata().getName().startsWith("kube-"));
        for (HasMetadata object : objects) {
            if (object instanceof PersistentVolumeClaim claim) {
                copy(volumes.of(claim), saved(claim));
            }
        }
    }

    /** Creates the selected objects. Like Velero, it skips an object that exists. */
    void restore(String namespace, Predicate<HasMetadata> selected) {
        restore(namespace, selected, Map.of());
    }

    /** Creates the selected objects with additional annotations. */
    void restore(String namespace, Predicate<HasMetadata> selected, Map<String, String> annotations) {
        kubernetes
                .client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .serverSideApply();
        for (HasMetadata object : objects.stream().filter(selected).toList()) {
            try {
                if (kubernetes
                                .client()
                                .resource(stripped(object, namespace, annotations))
                                .create()
                        instanceof PersistentVolumeClaim claim) {
                    copy(saved(claim), volumes.of(claim));
                }
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
        }
    }

    private static HasMetadata stripped(HasMetadata original, String namespace, Map<String, String> annotations) {
        HasMetadata object = Serialization.clone(original);
        object.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(original.getMetadata().getName())
                .withLabels(original.getMetadata().getLabels())
                .withAnnotations(original.getMetadata().getAnnotations())
                .addToAnnotations(annotations)
                .build());
        if (object instanceof Pod pod) {
            pod.getSpec().setNodeName(null);
            pod.setStatus(null);
        } else if (object instanceof Service service
                && !"None".equals(service.getSpec().getClusterIP())) {
            service.getSpec().setClusterIP(null);
            service.getSpec().setClusterIPs(List.of());
            service.getSpec().getPorts().forEach(port -> port.setNodePort(null));
        } else if (object instanceof PersistentVolumeClaim claim) {
            claim.getSpec().setVolumeName(null);
            claim.setStatus(null);
        } else if (object instanceof CustomResource<?, ?> resource) {
            resource.setStatus(null);
        }
        return object;
    }

    private Path saved(PersistentVolumeClaim claim) {
        return directory.resolve(claim.getMetadata().getName());
    }

    private static void copy(Path from, Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
