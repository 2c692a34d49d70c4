package io.redtier.sidecar.ratelimit;

import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.UntrustedProxies;
import java.net.InetAddress;
import java.util.List;

/** Finds the client address of a request behind trusted proxies ({@code X-Forwarded-For}). For one event loop. */
public final class ClientAddress {
    private final List<Network> trusted;
    private final UntrustedProxies untrusted;
    /** Who connected last: mostly the same proxy does again and again. */
    private Peer last = new Peer("", null, "", false);

    /**
     * @param sent   its address as the connection has it
     * @param client the same as limits have it
     */
    private record Peer(String sent, InetAddress address, String client, boolean trusted) {}

    /**
     * @param trusted   whose word is believed
     * @param untrusted hears of the others
     */
    public ClientAddress(List<Network> trusted, UntrustedProxies untrusted) {
        this.trusted = trusted;
        this.untrusted = untrusted;
    }

    /**
     * The client's address, see {@link Network#client}.
     *
     * @param peer      who has connected
     * @param forwarded the values of {@code X-Forwarded-For}, in the order of their headers
     */
    String of(String peer, List<String> forwarded) {
        remember(peer);
        if (forwarded.isEmpty()) {
            return last.client;
        }
        if (!last.trusted) {
            untrusted.saw(peer, forwarded);
            return last.client;
        }
        return Network.client(last.address, forwarded, trusted).getHostAddress();
    }

    /** Returns whether the peer of a connection is a trusted proxy. */
    boolean isTrusted(String peer) {
        remember(peer);
        return last.trusted;
    }

    List<Network> trustedProxies() {
        return trusted;
    }

    private void remember(String peer) {
        if (!peer.equals(last.sent)) {
            InetAddress address =
                    Network.address(peer).orElseThrow(() -> new IllegalStateException("not an IP address: " + peer));
            last = new Peer(
                    peer,
                    address,
                    address.getHostAddress(),
                    trusted.stream().anyMatch(network -> network.contains(address)));
        }
    }
}
