package io.redtier.operator.policy.model;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.externalredis.ExternalAuth;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.externalredis.LoginSecretRef;
import io.redtier.crds.externalredis.WorkloadLogins;
import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.crds.rediscluster.BindingStatus;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RotationSpec;
import io.redtier.operator.acl.PasswordRotation;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Addresses and password Secret of a RedisCluster, or addresses of an ExternalRedis. Immutable.
 *
 * @param id which
 * @param primaries IP address of the pod that is the primary, in mode Cluster of all that own slots; empty while there is
 *     none
 * @param replicas IP addresses of the other pods that are ready
 * @param passwordSecret Secret, in the same namespace, with the password; null if workloads have no users of their own
 * @param passwordKey entry of that Secret; null if none is needed
 * @param passwordRotation when the passwords were replaced last, and for how long the previous ones work; null if never
 * @param notReady why the RedisCluster is not ready; null if it is
 */
public record ClusterConnection(
        ClusterId id,
        List<String> primaries,
        List<String> replicas,
        String passwordSecret,
        String passwordKey,
        PasswordChange passwordRotation,
        String notReady) {

    /** @param overlap in which the previous passwords work */
    public record PasswordChange(Instant at, Duration overlap) {}

    private static final String DEFAULT_KEY = "password";
    private static final String NO_STATUS = "it has no Ready condition yet";

    /** Reads it off the object. Pure. */
    public static ClusterConnection of(RedisCluster cluster) {
        ClusterId id = ClusterId.of(cluster);
        AuthSpec auth = cluster.getSpec().getAuth();
        String secret = passwordSecret(id.name());
        String key = DEFAULT_KEY;
        if (auth != null && Boolean.FALSE.equals(auth.getEnabled())) {
            secret = null;
            key = null;
        } else if (auth != null && auth.getPasswordSecretRef() != null && !auth.restrictsDefaultUser()) {
            secret = auth.getPasswordSecretRef().getName();
            key = Optional.ofNullable(auth.getPasswordSecretRef().getKey()).orElse(DEFAULT_KEY);
        }
        List<String> primaries =
                primaries(cluster.getStatus(), cluster.getSpec().getMode() == Mode.Cluster);
        List<String> replicas = nodes(cluster.getStatus())
                .filter(node -> !Boolean.FALSE.equals(node.getReady()))
                .map(NodeStatus::getIp)
                .filter(ip -> !primaries.contains(ip))
                .toList();
        return new ClusterConnection(
                id,
                primaries,
                replicas,
                secret,
                key,
                passwordRotation(cluster),
                notReady(
                        cluster.getStatus() == null ? null : cluster.getStatus().getConditions()));
    }

    /** The same of an ExternalRedis, as far as the operator has found it; addresses have their ports. */
    public static ClusterConnection of(ExternalRedis external) {
        ExternalRedisStatus status = external.getStatus();
        boolean hasUsers = status != null && status.getWorkloadLogins() == WorkloadLogins.Own;
        Optional<LoginSecretRef> login = Optional.ofNullable(external.getSpec().getAuth())
                .map(ExternalAuth::getSecretRef)
                .filter(any -> hasUsers);
        return new ClusterConnection(
                ClusterId.of(external),
                ExternalAddresses.nodes(status, NodeRole.Primary),
                ExternalAddresses.nodes(status, NodeRole.Replica),
                login.map(LoginSecretRef::getName).orElse(null),
                login.map(LoginSecretRef::getPasswordKey).orElse(null),
                Optional.ofNullable(status)
                        .map(ExternalRedisStatus::getPasswordRotatedAt)
                        .map(at -> new PasswordChange(Instant.parse(at), PasswordRotation.USUAL_OVERLAP))
                        .orElse(null),
                notReady(status == null ? null : status.getConditions()));
    }

    /** The addresses of all its nodes. */
    public Set<String> nodes() {
        return Stream.concat(primaries.stream(), replicas.stream()).collect(Collectors.toSet());
    }

    /** Without the nodes that have other addresses than these. */
    public ClusterConnection keepOnly(Set<String> addresses) {
        return new ClusterConnection(
                id,
                primaries.stream().filter(addresses::contains).toList(),
                replicas.stream().filter(addresses::contains).toList(),
                passwordSecret,
                passwordKey,
                passwordRotation,
                notReady);
    }

    static PasswordChange passwordRotation(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getBinding)
                .map(BindingStatus::getPasswordRotatedAt)
                .map(at -> new PasswordChange(
                        Instant.parse(at),
                        Optional.ofNullable(cluster.getSpec().getAuth().getRotation())
                                .map(RotationSpec::getOverlap)
                                .map(Durations::parse)
                                .orElse(PasswordRotation.USUAL_OVERLAP)))
                .orElse(null);
    }

    /** The Secret of a password that the operator makes. */
    public static String passwordSecret(String cluster) {
        return cluster + "-auth";
    }

    /** The Secret by which people connect. */
    public static String bindingSecret(String cluster) {
        return cluster + "-binding";
    }

    private static List<String> primaries(RedisClusterStatus status, boolean sharded) {
        // For a moment after a failover two nodes may call themselves primary; the status names the true one. In mode
        // Cluster those that own slots are.
        return nodes(status)
                .filter(node -> node.getRole() == NodeRole.Primary)
                .filter(node -> sharded ? ownsSlots(node) : node.getPod().equals(status.getCurrentPrimary()))
                .map(NodeStatus::getIp)
                .toList();
    }

    /** Those that can be reached. */
    static Stream<NodeStatus> nodes(RedisClusterStatus status) {
        List<NodeStatus> nodes = status == null || status.getNodes() == null ? List.of() : status.getNodes();
        return nodes.stream()
                .filter(node -> node.getPod() != null)
                .filter(node -> node.getIp() != null && !node.getIp().isEmpty());
    }

    private static boolean ownsSlots(NodeStatus node) {
        return node.getSlots() != null && !node.getSlots().isEmpty();
    }

    /** Returns whether a message quotes the {@link #notReady()} of a Redis that is still being created. */
    public static boolean reportsCreation(String message) {
        return message.contains(NO_STATUS) || message.contains(": " + Ready.FORMING.name() + ": ");
    }

    private static String notReady(List<Condition> conditions) {
        Optional<Condition> ready = Ready.TYPE.findIn(conditions);
        if (ready.isEmpty()) {
            return NO_STATUS;
        }
        return "True".equals(ready.get().getStatus())
                ? null
                : ready.get().getReason() + ": " + ready.get().getMessage();
    }
}
