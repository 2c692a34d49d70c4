package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.redtier.crds.SecretRef;
import io.redtier.crds.UseConsent;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.conditions.BackupConditions.Verified;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.rediscluster.BackupSpec;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.storage.BackupDestination;
import io.redtier.operator.backup.BackupJob.Order;
import io.redtier.operator.backup.BackupJob.Source;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Protocol;

/** Plans a backup: from which nodes, and to where. Pure. */
final class BackupPlan {

    /** Without a schedule nothing says how long one may take. */
    private static final Duration LONGEST = Duration.ofHours(24);

    private static final int UID_DIGITS = 8;

    private BackupPlan() {}

    /** What keeps a backup from being begun now; it is tried again until its time is over. */
    static final class Obstacle extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Reason reason;

        Obstacle(Reason reason, String message) {
            super(message);
            this.reason = reason;
        }

        Reason reason() {
            return reason;
        }
    }

    /** How long a backup of {@code cluster} may take, and how late it may begin; {@code cluster} is null if there is none. */
    static Duration limit(RedisCluster cluster) {
        return Optional.ofNullable(cluster)
                .map(one -> one.getSpec().getBackup())
                .map(BackupSpec::getWindow)
                .map(Durations::parse)
                .orElse(LONGEST);
    }

    /**
     * What to do.
     *
     * @param objects as below
     * @param expired folders of earlier backups that go when this one is good
     */
    static Order order(
            RedisBackup backup,
            RedisCluster cluster,
            BiFunction<Class<? extends HasMetadata>, String, HasMetadata> objects,
            List<String> expired)
            throws Obstacle {
        BackupDestination destination = destination(backup, cluster);
        allowed(destination, backup.getMetadata().getNamespace(), objects);
        String path = backup.getMetadata().getNamespace() + "/"
                + cluster.getMetadata().getName() + "/"
                + backup.getMetadata().getName() + "-"
                // Another Kubernetes cluster may use the same place, and a name may come again.
                + backup.getMetadata().getUid().substring(0, UID_DIGITS);
        return new Order(destination, path, sources(cluster), expired, limit(cluster));
    }

    /** Returns whether this very object stored its files. The files of a restored RedisBackup belong to its original. */
    static boolean ownsFiles(RedisBackup backup) {
        String path = backup.getStatus().getPath();
        return path != null && path.endsWith("-" + backup.getMetadata().getUid().substring(0, UID_DIGITS));
    }

    private static BackupDestination destination(RedisBackup backup, RedisCluster cluster) throws Obstacle {
        if (backup.getSpec().getDestination() != null) {
            return backup.getSpec().getDestination();
        }
        if (cluster.getSpec().getBackup() == null) {
            throw new Obstacle(
                    Verified.DESTINATION_MISSING,
                    "the backup has no destination; recreate the RedisBackup with "
                            + "spec.destination, or set spec.backup.destination in the RedisCluster");
        }
        return cluster.getSpec().getBackup().getDestination();
    }

    /**
     * Whoever may create a RedisBackup could otherwise have any Secret of the namespace sent to a server of their choice, and any
     * volume read.
     *
     * @param objects finds one of the namespace by kind and name; null if there is none
     */
    static void allowed(
            BackupDestination destination,
            String namespace,
            BiFunction<Class<? extends HasMetadata>, String, HasMetadata> objects)
            throws Obstacle {
        if (destination.getPvc() != null) {
            allowed(PersistentVolumeClaim.class, destination.getPvc().getClaimName(), namespace, objects);
        } else {
            for (SecretRef secret : Stream.of(
                            destination.getS3().getSecretRef(),
                            destination.getS3().getCaSecretRef())
                    .filter(Objects::nonNull)
                    .toList()) {
                allowed(Secret.class, secret.getName(), namespace, objects);
            }
            if (destination.getS3().getServiceAccountName() != null) {
                allowed(ServiceAccount.class, destination.getS3().getServiceAccountName(), namespace, objects);
            }
        }
    }

    private static void allowed(
            Class<? extends HasMetadata> type,
            String name,
            String namespace,
            BiFunction<Class<? extends HasMetadata>, String, HasMetadata> objects)
            throws Obstacle {
        String kind = HasMetadata.getKind(type);
        String consent = UseConsent.command(HasMetadata.getSingular(type), name, namespace);
        HasMetadata object = objects.apply(type, name);
        if (object == null) {
            throw new Obstacle(
                    Verified.TYPE.reason(kind + "Missing").orElseThrow(),
                    "destination: there is no " + kind + " " + name + " in namespace " + namespace
                            + "; create it, and allow its use: " + consent);
        }
        if (!UseConsent.isGiven(object)) {
            throw new Obstacle(
                    Verified.TYPE.reason(kind + "NotAllowed").orElseThrow(),
                    "destination: the " + kind + " " + name
                            + " has no opt-in label for this use; a user who can edit it can add the label: "
                            + consent);
        }
    }

    /** Of each shard the replica that is the least behind: a snapshot takes memory, and time of the processor. */
    private static List<Source> sources(RedisCluster cluster) throws Obstacle {
        Map<Integer, List<NodeStatus>> shards =
                Optional.ofNullable(cluster.getStatus()).map(status -> status.getNodes()).orElse(List.of()).stream()
                        .filter(node -> cluster.getSpec().getMode() != Mode.Cluster || node.getShard() != null)
                        .collect(Collectors.groupingBy(
                                node -> Optional.ofNullable(node.getShard()).orElse(0),
                                TreeMap::new,
                                Collectors.toList()));
        if (!isWhole(cluster) || shards.isEmpty()) {
            throw new Obstacle(
                    Verified.NOT_READY,
                    "the RedisCluster is incomplete, or its slots are being migrated; see: kubectl describe rdc "
                            + cluster.getMetadata().getName());
        }
        List<Source> sources = new ArrayList<>();
        for (Map.Entry<Integer, List<NodeStatus>> shard : shards.entrySet()) {
            NodeStatus node = source(cluster, shard.getValue())
                    .orElseThrow(() -> new Obstacle(
                            Verified.NO_REPLICA,
                            (cluster.getSpec().getMode() == Mode.Cluster ? "in shard " + shard.getKey() + ", " : "")
                                    + "no replica is ready, and backups are taken from replicas"));
            if (node.getRole() == NodeRole.Primary && awaitsRoomForFork(cluster)) {
                throw new Obstacle(
                        Verified.NO_ROOM_FOR_FORK,
                        "a primary has unsaved data, and no room for the fork of a snapshot; raise"
                                + " spec.resources.limits.memory, or see: kubectl describe rdc "
                                + cluster.getMetadata().getName());
            }
            sources.add(new Source(
                    node.getPod(),
                    node.getPod() + "." + ClusterNames.host(cluster, ClusterNames.nodesService(cluster))));
        }
        return sources;
    }

    private static boolean awaitsRoomForFork(RedisCluster cluster) {
        return Stream.ofNullable(cluster.getStatus().getPendingApprovals())
                .flatMap(List::stream)
                .anyMatch(request -> ApprovalKind.PersistWithoutRoom.name().equals(request.getKind()));
    }

    /** A key that moves from one shard to another between two snapshots would be in none. */
    static boolean isWhole(RedisCluster cluster) {
        return cluster.getSpec().getMode() != Mode.Cluster
                || cluster.getStatus() != null
                        && Objects.equals(cluster.getStatus().getSlotsAssigned(), Protocol.CLUSTER_HASHSLOTS)
                        && Optional.ofNullable(cluster.getStatus().getPlan()).orElse(List.of()).stream()
                                .allMatch(step -> Boolean.TRUE.equals(step.getDeferred()));
    }

    private static Optional<NodeStatus> source(RedisCluster cluster, List<NodeStatus> nodes) {
        List<NodeStatus> ready = nodes.stream()
                .filter(node -> Boolean.TRUE.equals(node.getReady()))
                .toList();
        return ready.stream()
                .filter(node -> node.getRole() == NodeRole.Replica)
                .min(Comparator.comparing(
                        node -> Optional.ofNullable(node.getLagBytes()).orElse(0L)))
                // Sentinels would take who copies a primary for one of its replicas.
                .or(() -> ready.stream()
                        .filter(node -> node.getRole() == NodeRole.Primary
                                && cluster.getSpec().getMode() != Mode.Sentinel
                                && cluster.getSpec().getReplicas() == 0)
                        .findFirst());
    }
}
