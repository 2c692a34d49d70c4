package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.connection.Transport;
import io.redtier.operator.rediscluster.model.InternalPasswords;
import io.redtier.operator.rediscluster.model.Passwords;
import java.time.Instant;
import java.util.Optional;

/**
 * Credentials for the nodes of one RedisCluster, and what tells them from others. Immutable.
 *
 * @param namespace of the RedisCluster
 * @param clusterUid UID of the RedisCluster
 * @param names of the RedisCluster, its primary and its administrator
 * @param password of the administrator; empty when Redis asks for none, or while it is not known
 * @param internal the passwords of the operator's own users; empty when Redis asks for none
 * @param transport how its nodes are spoken to
 * @param keyGeneration how the replication keys of shards begin that were made since the last rotation of passwords; empty
 *     before the first one
 * @param podId the ID that the pods share, which is their replication key when Redis asks for no password
 */
public record ClusterCredentials(
        String namespace,
        String clusterUid,
        Names names,
        Optional<String> password,
        Optional<InternalPasswords> internal,
        Transport transport,
        String keyGeneration,
        String podId) {

    /**
     * The names that the spec chooses.
     *
     * @param primary the name under which the sentinels monitor the primary
     * @param administrator the user of {@code password}
     */
    public record Names(String cluster, String primary, String administrator) {}

    /** The same without TLS, before any rotation. */
    public ClusterCredentials(
            String namespace,
            String clusterUid,
            String clusterName,
            Optional<String> password,
            Optional<InternalPasswords> internal) {
        this(
                namespace,
                clusterUid,
                new Names(clusterName, clusterName, Passwords.DEFAULT_USER),
                password,
                internal,
                Transport.PLAIN,
                "",
                clusterUid);
    }

    public String clusterName() {
        return names.cluster();
    }

    public String primaryName() {
        return names.primary();
    }

    public String administrator() {
        return names.administrator();
    }

    /** The same with another way to speak. */
    public ClusterCredentials by(Transport other) {
        return new ClusterCredentials(namespace, clusterUid, names, password, internal, other, keyGeneration, podId);
    }

    /** Returns these credentials for pods that share another ID than the UID of the RedisCluster. */
    public ClusterCredentials withPodId(String id) {
        return new ClusterCredentials(namespace, clusterUid, names, password, internal, transport, keyGeneration, id);
    }

    /** Returns these credentials with the names that the spec has chosen. */
    public ClusterCredentials withNames(String ofPrimary, String ofAdministrator) {
        return new ClusterCredentials(
                namespace,
                clusterUid,
                new Names(clusterName(), ofPrimary, ofAdministrator),
                password,
                internal,
                transport,
                keyGeneration,
                podId);
    }

    /** The same after a rotation of passwords. */
    public ClusterCredentials rotated(Instant at) {
        return new ClusterCredentials(
                namespace, clusterUid, names, password, internal, transport, at.getEpochSecond() + "-", podId);
    }

    /** Whether anything is shown to nodes that others must not learn. */
    boolean isSecret() {
        return password.isPresent() || internal.isPresent();
    }

    @Override
    public String toString() {
        return "ClusterCredentials[" + clusterName() + "]"; // never the password
    }
}
