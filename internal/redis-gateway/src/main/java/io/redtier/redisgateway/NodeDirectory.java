package io.redtier.redisgateway;

import io.netty.util.NetUtil;
import io.redtier.redisgateway.GatewayConfig.Route;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows by which address each pod is known inside, from the names that its Service gives it. Thread-safe. */
final class NodeDirectory implements OutsideAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDirectory.class);

    private final String outsideHost;
    private final List<Route> nodes;
    private final AtomicBoolean outdated = new AtomicBoolean(true);
    private volatile Map<String, Address> known = Map.of();

    NodeDirectory(GatewayConfig config) {
        this.outsideHost = config.host();
        this.nodes = config.routes().stream().filter(Route::node).toList();
    }

    @Override
    public Optional<Address> find(String ip, int port) {
        Optional<Address> found = Optional.ofNullable(known.get(key(ip, port)));
        if (found.isEmpty()) {
            outdated.set(true);
        }
        return found;
    }

    /** Whether somebody has asked for an address that is not known, since the last look. */
    boolean isOutdated() {
        return outdated.get();
    }

    /** Looks all names up; takes as long as the resolver does. A pod without an address keeps the last one. */
    void refresh() {
        outdated.set(false);
        Map<String, Address> found = new HashMap<>(known);
        Map<String, Address> fresh = new HashMap<>();
        for (Route node : nodes) {
            Address outside = new Address(outsideHost, node.outside());
            try {
                for (InetAddress address : InetAddress.getAllByName(node.host())) {
                    fresh.put(key(NetUtil.toAddressString(address), node.port()), outside);
                }
                found.values().removeIf(outside::equals);
            } catch (UnknownHostException e) {
                // Between two pods: whoever names the former one still means the next one.
                LOG.debug("{} has no address now", node.host());
            }
        }
        found.putAll(fresh);
        known = Map.copyOf(found);
    }

    private static String key(String ip, int port) {
        return ip + " " + port;
    }
}
