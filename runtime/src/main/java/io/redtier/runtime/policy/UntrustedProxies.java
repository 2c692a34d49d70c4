package io.redtier.runtime.policy;

import io.redtier.runtime.document.Network;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Detects proxies that forward requests of several clients but are not trusted: limits count all of these as one client.
 * Thread-safe.
 */
public final class UntrustedProxies {
    private static final long MEMORY = Duration.ofHours(1).toNanos();
    private static final long FRESH = Duration.ofMinutes(1).toNanos();
    private static final int MOST = 100;
    private static final int NAMED = 3;
    private static final List<Network> ALL_NETWORKS = List.of(Network.parse("0.0.0.0/0"), Network.parse("::/0"));

    /**
     * @param client whom it named first
     * @param nanos  when it last named another one; null if it has not yet
     * @param since  when it was noticed
     */
    private record Peer(String client, Long nanos, long since) {
        boolean isForgotten(long now) {
            return now - (nanos == null ? since : nanos) > MEMORY;
        }
    }

    private final Map<String, Peer> peers = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    /** @param nanoTime a clock that only goes forward, in ns */
    public UntrustedProxies(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the client of a framework's request as {@link Network#client} does, and records a peer that is not trusted.
     *
     * @param forwarded the values of {@code X-Forwarded-For}, in the order of their headers
     */
    public InetAddress clientOf(InetAddress peer, List<String> forwarded, List<Network> trusted) {
        if (!forwarded.isEmpty()
                && trusted.stream().noneMatch(network -> network.contains(peer))
                && !isFirstHop(peer, forwarded)) {
            saw(peer.getHostAddress(), forwarded);
        }
        return Network.client(peer, forwarded, trusted);
    }

    /** A server that evaluates the header itself may keep the header, and present its first address as the peer. */
    private static boolean isFirstHop(InetAddress peer, List<String> forwarded) {
        return Network.client(peer, forwarded, ALL_NETWORKS).equals(peer);
    }

    /**
     * A request has come from an address that is not trusted.
     *
     * @param forwarded its {@code X-Forwarded-For}, not empty
     */
    public void saw(String address, List<String> forwarded) {
        long now = nanoTime.getAsLong();
        Peer known = peers.get(address);
        if (known != null && known.nanos() != null && now - known.nanos() < FRESH) {
            return;
        }
        String client = last(forwarded.get(forwarded.size() - 1));
        if (known != null && !known.isForgotten(now)) {
            if (!known.client().equals(client)) {
                peers.put(address, new Peer(known.client(), now, known.since()));
            }
            return;
        }
        if (peers.size() >= MOST) {
            peers.values().removeIf(peer -> peer.isForgotten(now));
        }
        if (peers.size() < MOST) {
            peers.put(address, new Peer(client, null, now));
        }
    }

    private static String last(String value) {
        String client = value.substring(value.lastIndexOf(',') + 1).strip();
        return client.substring(0, Math.min(client.length(), 64));
    }

    /** Those that named several clients within the last hour; a few of them, sorted. */
    public List<String> addresses() {
        long now = nanoTime.getAsLong();
        return peers.entrySet().stream()
                .filter(peer ->
                        peer.getValue().nanos() != null && !peer.getValue().isForgotten(now))
                .map(Map.Entry::getKey)
                .sorted()
                .limit(NAMED)
                .toList();
    }
}
