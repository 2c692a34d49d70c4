package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.crds.rediscluster.SecretKeyRef;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.PasswordConsent;
import io.redtier.operator.connection.LiveNodes;
import io.redtier.operator.connection.LiveNodes.Identity;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.model.ClusterConnection;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.TenantAccess;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the endpoints of RedisClusters and ExternalRedises, or why there are none. An endpoint has the administrator's
 * credentials, so one for a tenant is limited to what {@link TenantAccess} allows. Thread-safe.
 */
public final class ClusterEndpoints {

    private final PolicyWatch watch;
    private final KubernetesClient client;
    private final LiveNodes live;

    public ClusterEndpoints(PolicyWatch watch, KubernetesClient client) {
        this.watch = watch;
        this.client = client;
        this.live = new LiveNodes(client);
    }

    /**
     * What is known of the connections to some clusters.
     *
     * @param endpoints to the primaries, of those that have one
     * @param passwords of those that exist and whose password is known; an empty one means that none is needed
     * @param shared the login of those that have one for all workloads
     * @param entries of a binding besides address and login, such as certificates by which nodes are verified and clients
     *     prove who they are
     * @param problems of all others: why they can't be reached
     * @param doubtful those that say of themselves that they are not ready, although there may be a route
     */
    public record Known(
            Map<ClusterId, ClusterEndpoint> endpoints,
            Map<ClusterId, Optional<String>> passwords,
            Map<ClusterId, WorkloadUsers.Login> shared,
            Map<ClusterId, Map<String, String>> entries,
            Map<ClusterId, String> problems,
            Set<ClusterId> doubtful) {
        /** Returns the same credentials, with the endpoints of only these clusters. */
        Known onlyReaching(Set<ClusterId> clusters) {
            Map<ClusterId, ClusterEndpoint> reached = new TreeMap<>(endpoints);
            reached.keySet().retainAll(clusters);
            return new Known(reached, passwords, shared, entries, problems, doubtful);
        }
    }

    /** Looks up connections for commands on behalf of a namespace. */
    public Known find(String namespace, Iterable<ClusterId> clusters) {
        return find(namespace, clusters, any -> true);
    }

    /** The same, where those count as missing that {@code exists} does not know. */
    Known find(String namespace, Iterable<ClusterId> clusters, Predicate<ClusterId> exists) {
        TenantAccess access = new TenantAccess(watch, namespace);
        Known known = lookUp(clusters, exists.and(access::allows));
        known.endpoints().replaceAll((id, endpoint) -> endpoint.limitedTo(key -> access.mayUse(id, key)));
        return known;
    }

    /** Looks up connections that reach only a workload's document, also where its namespace is no longer allowed. */
    Known findForWithdrawal(Workload workload, Set<ClusterId> clusters, PublishedState state) {
        Known known = lookUp(
                clusters.stream().filter(id -> mayWithdraw(workload, id, state)).toList(), any -> true);
        known.endpoints().replaceAll((id, endpoint) -> endpoint.limitedTo(KeySchema.policyKey(workload)::equals));
        return known;
    }

    /** Returns whether a Redis exists, and allows or has allowed the workload's document. */
    boolean mayWithdraw(Workload workload, ClusterId id, PublishedState state) {
        return watch.cluster(id).isPresent()
                && (state.proven().contains(id) || new TenantAccess(watch, workload.namespace()).allows(id));
    }

    /** Looks up an unlimited connection, for work on behalf of the Redis's owner. */
    public Known findForOwner(ClusterId cluster) {
        return lookUp(List.of(cluster), any -> true);
    }

    /** Returns all Redis nodes that may be running, including those that are not ready. */
    Set<String> allNodes(ClusterObject cluster) {
        Set<String> nodes = new TreeSet<>(cluster.allNodes());
        if (cluster.object() instanceof RedisCluster) {
            ObjectMeta metadata = cluster.object().getMetadata();
            nodes.retainAll(live.addresses(
                    new Identity(metadata.getNamespace(), metadata.getName(), metadata.getUid()), nodes));
        }
        return nodes;
    }

    /** Returns the addresses, with ports, of the Redis nodes and sentinels to which workloads log in with their own users. */
    Set<String> servers(ClusterId id, ClusterEndpoint endpoint) {
        Set<String> servers = new TreeSet<>(endpoint.primaries());
        servers.addAll(endpoint.replicas());
        if (endpoint.external()) {
            return servers;
        }
        Set<String> withPorts = new TreeSet<>();
        watch.cluster(id).ifPresent(cluster -> {
            servers.addAll(allNodes(cluster));
            live.sentinels(new Identity(
                            id.namespace(),
                            id.name(),
                            cluster.object().getMetadata().getUid()))
                    .forEach(ip -> withPorts.add(ip + ":" + RedisPorts.SENTINEL));
        });
        servers.forEach(ip -> withPorts.add(ip + ":" + RedisPorts.REDIS));
        return withPorts;
    }

    private Known lookUp(Iterable<ClusterId> clusters, Predicate<ClusterId> exists) {
        Known known = new Known(
                new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        for (ClusterId id : clusters) {
            HasMetadata cluster = watch.cluster(id)
                    .filter(found -> exists.test(id))
                    .map(ClusterObject::object)
                    .orElse(null);
            if (cluster == null) {
                known.problems()
                        .put(
                                id,
                                watch.isHidden(id.namespace())
                                        ? "its namespace does not exist, or the operator may not watch it"
                                        : "it does not exist, or does not allow this namespace");
            } else if (cluster instanceof ExternalRedis external) {
                ExternalEndpoints.find(external, watch.access(external), known);
            } else {
                find((RedisCluster) cluster, known);
            }
        }
        return known;
    }

    private ClusterConnection current(ClusterConnection connection, String uid) {
        Set<String> named = connection.nodes();
        Identity cluster =
                new Identity(connection.id().namespace(), connection.id().name(), uid);
        return named.isEmpty() ? connection : connection.keepOnly(live.addresses(cluster, named));
    }

    private void find(RedisCluster cluster, Known known) {
        ClusterConnection connection =
                current(ClusterConnection.of(cluster), cluster.getMetadata().getUid());
        if (connection.notReady() != null) {
            known.doubtful().add(connection.id());
        }
        Optional<String> password = Optional.empty();
        if (connection.passwordSecret() != null) {
            password = password(cluster, connection);
            if (password.isEmpty()) {
                known.problems().put(connection.id(), whyNoPassword(cluster, connection));
                return;
            }
        }
        known.passwords().put(connection.id(), password);
        Map<String, String> certificates = certificates(connection.id());
        if (!certificates.isEmpty()) {
            known.entries().put(connection.id(), certificates);
        }
        boolean tls = ClusterFacts.speaksTls(cluster);
        if (tls && certificates.isEmpty()) {
            known.problems()
                    .put(
                            connection.id(),
                            Objects.requireNonNullElse(
                                    connection.notReady(), "its TLS certificates are not available yet"));
        } else if (connection.primaries().isEmpty()) {
            known.problems()
                    .put(connection.id(), connection.notReady() == null ? "it has no primary" : connection.notReady());
        } else {
            known.endpoints()
                    .put(
                            connection.id(),
                            new ClusterEndpoint(
                                    connection.primaries(),
                                    connection.replicas(),
                                    isDefaultRestricted(cluster) ? AuthSpec.ADMINISTRATOR : null,
                                    password.orElse(null),
                                    tls
                                            ? Transport.tls(
                                                    certificates.get("ca.crt"),
                                                    ClusterFacts.of(cluster).primaryHost(),
                                                    certificates.getOrDefault("tls.crt", "")
                                                            + certificates.getOrDefault("tls.key", ""))
                                            : Transport.PLAIN,
                                    false));
        }
    }

    /** The binding of the RedisCluster has them, whoever has made them. */
    private Map<String, String> certificates(ClusterId id) {
        Secret binding = watch.secrets().get(id.namespace(), ClusterConnection.bindingSecret(id.name()));
        Map<String, String> entries = new TreeMap<>();
        for (String name : List.of("ca.crt", "tls.crt", "tls.key")) {
            PasswordEntry.read(binding, name).ifPresent(value -> entries.put(name, value));
        }
        return entries;
    }

    private Optional<String> password(RedisCluster cluster, ClusterConnection connection) {
        String namespace = connection.id().namespace();
        SecretKeyRef given = userProvidedPassword(cluster).orElse(null);
        Secret own = watch.secrets().get(namespace, connection.passwordSecret());
        // A Secret of the user's own is not watched; the regular look at Redis reads it anew.
        Secret secret = own != null
                ? own
                : client.secrets()
                        .inNamespace(namespace)
                        .withName(connection.passwordSecret())
                        .get();
        // Whoever writes the RedisCluster says where the operator logs in with it.
        return given == null || secret != null && PasswordConsent.isGiven(cluster, given, secret)
                ? PasswordEntry.read(secret, connection.passwordKey())
                : Optional.empty();
    }

    /** A new RedisCluster has no generated Secret yet, and its condition Ready says so. */
    private static String whyNoPassword(RedisCluster cluster, ClusterConnection connection) {
        String missing = "the password Secret " + connection.id().namespace() + "/" + connection.passwordSecret()
                + " has no key " + connection.passwordKey();
        return userProvidedPassword(cluster).isPresent()
                ? missing + " or lacks the opt-in label; create it, or correct spec.auth of the RedisCluster, whose"
                        + " conditions have details"
                : Objects.requireNonNullElse(
                        connection.notReady(),
                        missing
                                + "; the operator generates that Secret, and the conditions of the RedisCluster have details");
    }

    private static Optional<SecretKeyRef> userProvidedPassword(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getAuth())
                .filter(auth -> !auth.restrictsDefaultUser())
                .map(AuthSpec::getPasswordSecretRef);
    }

    private static boolean isDefaultRestricted(RedisCluster cluster) {
        return cluster.getSpec().getAuth() != null
                && cluster.getSpec().getAuth().restrictsDefaultUser();
    }
}
