package io.redtier.runtime.protocol;

/**
 * The address of a Redis node or a sentinel.
 *
 * @param host a name or an IP address, without brackets
 */
public record NodeAddress(String host, int port) {
    /** Parses {@code host:port}. Redis writes an IPv6 address without brackets, and people write it with them. */
    public static NodeAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        return new NodeAddress(
                text.substring(0, colon).replace("[", "").replace("]", ""),
                Integer.parseInt(text.substring(colon + 1)));
    }

    /** Returns the first of the hosts that a node of a Redis Cluster announces, or else the host that was asked. */
    public static NodeAddress announced(int port, String askedHost, String... hosts) {
        for (String host : hosts) {
            if (host != null && !host.isEmpty() && !host.equals("?")) {
                return new NodeAddress(host, port);
            }
        }
        return new NodeAddress(askedHost, port);
    }

    /** Returns whether a replica is the link of a relay, which announces no port and serves no clients. */
    public boolean isRelayLink() {
        return port == 0;
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
