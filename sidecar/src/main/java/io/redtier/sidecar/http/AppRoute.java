package io.redtier.sidecar.http;

import io.netty.util.NetUtil;
import io.vertx.core.net.SocketAddress;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The two ends of a connection to the app. Immutable.
 *
 * @param source     the address to connect from; null lets the operating system choose, which gives localhost on loopback
 * @param looksLocal whether the source is a loopback address only because no address of the pod can reach the target
 */
record AppRoute(String source, SocketAddress target, boolean looksLocal) {

    /** Passes a rule for 127.0.0.0/8, but not one for 127.0.0.1. IPv6 has no second loopback address. */
    private static final String OTHER_LOOPBACK = "127.0.0.2";

    static AppRoute direct(String host, int port) {
        return new AppRoute(null, SocketAddress.inetSocketAddress(port, host), false);
    }

    /**
     * Returns the routes on which the app does not take a client for localhost, the best first.
     *
     * @param targets    the loopback addresses on which the app may listen
     * @param candidates addresses of the pod, the preferred first
     * @param permitted  whether the host lets a source connect to a target
     */
    static List<AppRoute> choose(
            List<InetAddress> targets,
            int port,
            List<InetAddress> candidates,
            BiPredicate<InetAddress, InetAddress> permitted) {
        List<InetAddress> usable =
                candidates.stream().filter(AppRoute::isUsable).toList();
        return targets.stream()
                .sorted(Comparator.comparing(target -> !usable.isEmpty() && !isSameFamily(target, usable.get(0))))
                .map(target -> from(usable.stream(), target, port, permitted))
                .sorted(Comparator.comparing(AppRoute::looksLocal))
                .toList();
    }

    private static AppRoute from(
            Stream<InetAddress> usable, InetAddress target, int port, BiPredicate<InetAddress, InetAddress> permitted) {
        SocketAddress server = SocketAddress.inetSocketAddress(port, NetUtil.toAddressString(target));
        return usable.filter(source -> isSameFamily(source, target))
                .findFirst()
                .filter(source -> permitted.test(source, target))
                .map(source -> new AppRoute(NetUtil.toAddressString(source), server, false))
                .orElseGet(() -> new AppRoute(target instanceof Inet4Address ? OTHER_LOOPBACK : "::1", server, true));
    }

    /** A link-local IPv6 address has no route to {@code ::1}. */
    private static boolean isUsable(InetAddress address) {
        return !address.equals(NetUtil.LOCALHOST4)
                && !address.equals(NetUtil.LOCALHOST6)
                && !address.isAnyLocalAddress()
                && !(address instanceof Inet6Address && address.isLinkLocalAddress());
    }

    private static boolean isSameFamily(InetAddress one, InetAddress other) {
        return one instanceof Inet4Address == other instanceof Inet4Address;
    }
}
