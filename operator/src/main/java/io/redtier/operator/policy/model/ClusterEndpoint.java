package io.redtier.operator.policy.model;

import io.redtier.operator.connection.Transport;
import java.util.List;
import java.util.function.Predicate;

/**
 * Endpoint of a RedisCluster or an ExternalRedis: its addresses and login.
 *
 * @param primaries address of the primary, in mode Cluster of every primary; at least one. Of a RedisCluster IP addresses
 *     of pods, of an ExternalRedis with their ports
 * @param replicas addresses of the other nodes
 * @param user null for the default one
 * @param password null if none is needed
 * @param transport how the nodes are spoken to
 * @param external whether it is an ExternalRedis
 * @param keys the keys that commands may name
 */
public record ClusterEndpoint(
        List<String> primaries,
        List<String> replicas,
        String user,
        String password,
        Transport transport,
        boolean external,
        Predicate<String> keys) {

    private static final Predicate<String> ALL_KEYS = key -> true;

    /** Creates an endpoint for all keys. */
    public ClusterEndpoint(
            List<String> primaries,
            List<String> replicas,
            String user,
            String password,
            Transport transport,
            boolean external) {
        this(primaries, replicas, user, password, transport, external, ALL_KEYS);
    }

    /** Of a RedisCluster. */
    public ClusterEndpoint(List<String> primaries, List<String> replicas, String password, Transport transport) {
        this(primaries, replicas, null, password, transport, false);
    }

    /** Where documents are read and written; in mode Cluster it redirects to the primary that has the key's slot. */
    public String host() {
        return primaries.get(0);
    }

    /** Returns the endpoint for only some of its keys. */
    public ClusterEndpoint limitedTo(Predicate<String> allowed) {
        return new ClusterEndpoint(primaries, replicas, user, password, transport, external, keys.and(allowed));
    }

    public boolean hasNode(String address) {
        return primaries.contains(address) || replicas.contains(address);
    }

    @Override
    public String toString() {
        return "ClusterEndpoint[" + primaries + "]"; // never the password
    }
}
