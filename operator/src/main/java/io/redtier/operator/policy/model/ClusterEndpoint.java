package io.redtier.operator.policy.model;

import io.redtier.operator.connection.Transport;
import java.util.List;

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
 */
public record ClusterEndpoint(
        List<String> primaries,
        List<String> replicas,
        String user,
        String password,
        Transport transport,
        boolean external) {

    /** Of a RedisCluster. */
    public ClusterEndpoint(List<String> primaries, List<String> replicas, String password, Transport transport) {
        this(primaries, replicas, null, password, transport, false);
    }

    /** Where documents are read and written; in mode Cluster it redirects to the primary that has the key's slot. */
    public String host() {
        return primaries.get(0);
    }

    public boolean hasNode(String address) {
        return primaries.contains(address) || replicas.contains(address);
    }

    @Override
    public String toString() {
        return "ClusterEndpoint[" + primaries + "]"; // never the password
    }
}
