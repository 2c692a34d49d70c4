package io.redtier.sidecar.check;

import io.redtier.runtime.document.Network;
import java.net.InetAddress;
import java.util.List;

/**
 * The client of a request that a gateway asks about.
 *
 * @param address         the address that limits count
 * @param viaTrustedProxy whether the gateway received the request from a trusted proxy
 * @param trustedProxies  the networks of the trusted proxies
 */
record GatewayClient(String address, boolean viaTrustedProxy, List<Network> trustedProxies) {
    /** Stands for the gateway, which is trusted because only the gateway can reach the service. */
    private static final Network GATEWAY = Network.parse("0.0.0.0/32");

    private static final List<Network> ONLY_THE_GATEWAY = List.of(GATEWAY);

    /**
     * Returns the nearest address that is not a trusted proxy. The gateway wrote the last entry, and the client may have
     * written all others.
     *
     * @throws InvalidCallException if the last entry is not an IP address
     */
    static GatewayClient of(List<String> hops, List<Network> trusted) {
        String last = hops.get(hops.size() - 1);
        int comma = last.lastIndexOf(',');
        InetAddress peer = Network.client(GATEWAY.address(), List.of(last.substring(comma + 1)), ONLY_THE_GATEWAY);
        if (peer.equals(GATEWAY.address())) {
            throw new InvalidCallException("the client address that the gateway sent is not an IP address");
        }
        for (Network network : trusted) {
            if (network.contains(peer)) {
                // The last entry is the trusted peer itself, so the search passes over it.
                return new GatewayClient(Network.client(peer, hops, trusted).getHostAddress(), true, trusted);
            }
        }
        return new GatewayClient(peer.getHostAddress(), false, trusted);
    }
}
