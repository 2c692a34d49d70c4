package io.redtier.operator.connection;

import java.util.Optional;

/**
 * How the nodes of a RedisCluster or an ExternalRedis are spoken to. While it moves to TLS or back, some have one way and some the other.
 *
 * @param plain whether some may speak without TLS
 * @param tls how they are known, where some may speak with it
 * @param requester present if a user has chosen the addresses, so that every connection must be checked
 */
public record Transport(boolean plain, Optional<Tls> tls, Optional<Requester> requester) {

    /** Without TLS. */
    public static final Transport PLAIN = new Transport(true, Optional.empty(), Optional.empty());

    /**
     * What the certificate of a node is verified by.
     *
     * @param authorities trusted certificates, in PEM; empty for those that Java trusts, and the node's own address as host
     * @param host that it must name
     * @param identity a certificate with its key by which this operator shows who it is, in PEM; empty for none
     */
    public record Tls(String authorities, String host, String identity) {

        @Override
        public String toString() {
            return "Tls[" + host + "]"; // never the key
        }
    }

    /** With TLS alone. */
    public static Transport tls(String authorities, String host, String identity) {
        return new Transport(false, Optional.of(new Tls(authorities, host, identity)), Optional.empty());
    }

    /** The same, where some nodes may not speak it. */
    public Transport orPlain() {
        return new Transport(true, tls, requester);
    }

    /** Returns the same transport for connections on behalf of an ExternalRedis. */
    public Transport onBehalfOf(Requester external) {
        return new Transport(plain, tls, Optional.of(external));
    }
}
