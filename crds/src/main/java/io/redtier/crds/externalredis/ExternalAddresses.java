package io.redtier.crds.externalredis;

import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.RedisPorts;
import java.util.List;
import java.util.Optional;

/** The addresses of an ExternalRedis, as {@code host:port}. Pure. */
public final class ExternalAddresses {

    private ExternalAddresses() {}

    /** The endpoints of a spec, with their ports. */
    public static List<String> endpoints(ExternalRedisSpec spec) {
        int usual = spec.getMode() == Mode.Sentinel ? RedisPorts.SENTINEL : RedisPorts.REDIS;
        return spec.getEndpoints().stream()
                .map(endpoint -> join(
                        endpoint.getHost(),
                        Optional.ofNullable(endpoint.getPort()).orElse(usual)))
                .toList();
    }

    /** The nodes in this role that the status (may be null) has. */
    public static List<String> nodes(ExternalRedisStatus status, NodeRole role) {
        return Optional.ofNullable(status).map(ExternalRedisStatus::getNodes).orElse(List.of()).stream()
                .filter(node -> node.getRole() == role)
                .map(ExternalNodeStatus::getAddress)
                .toList();
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets, as URIs and policy documents require. */
    public static String join(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Returns the host of an address, without brackets. */
    public static String host(String address) {
        return address.substring(0, address.lastIndexOf(':')).replace("[", "").replace("]", "");
    }

    public static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
