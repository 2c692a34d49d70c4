package io.redtier.sidecar.http;

import io.netty.util.NetUtil;
import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientBuilder;
import io.vertx.core.net.AddressResolver;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * Decides from and to which address a client's request goes to the app. An app on loopback sees the address at which the
 * client reached the pod, so that its pages for localhost stay closed. A client on loopback keeps its own address. For one
 * event loop.
 */
public final class AppAddress {
    /** Each source address has its own connection pools. Further clients share any address of the pod. */
    private static final int MAX_SOURCES = 16;

    private static final String ANY_SOURCE = "";
    private static final String IPV4_LOCALHOST = "127.0.0.1";
    /** As Vert.x spells the address of a connection. */
    private static final String IPV6_LOCALHOST = "0:0:0:0:0:0:0:1";

    private final int port;
    private final boolean acceptsOnlyLocalhost;
    private final AppDialer direct;
    /** The loopback addresses on which the app may listen; empty if the operating system chooses the source address. */
    private final List<InetAddress> targets;

    private final Map<String, AppDialer> bySource = new HashMap<>();

    private final BiPredicate<InetAddress, InetAddress> permitted;

    public AppAddress(SidecarConfig config) {
        this(config, LoopbackProbe::isPermitted);
    }

    AppAddress(SidecarConfig config, BiPredicate<InetAddress, InetAddress> permitted) {
        this.permitted = permitted;
        port = config.appPort();
        acceptsOnlyLocalhost = isLocalhost(loopback(config.listenHost(), false));
        InetAddress app = loopback(config.appHost(), true);
        // Many apps listen only on ::1 or ::. On the sidecar's own port, that could be the sidecar.
        boolean triesIpv6 = NetUtil.LOCALHOST4.equals(app) && port != config.listenPort();
        AppRoute configured = AppRoute.direct(config.appHost(), port);
        direct = new AppDialer(triesIpv6 ? List.of(configured, AppRoute.direct("::1", port)) : List.of(configured));
        if (app == null || config.sourceAddress() == SidecarConfig.SourceAddress.Loopback) {
            targets = List.of();
        } else {
            targets = triesIpv6 ? List.of(app, NetUtil.LOCALHOST6) : List.of(app);
        }
    }

    /**
     * Starts a client that looks a host name up for each new connection. The default resolver of Vert.x keeps its result, and
     * rejects {@code ::1}.
     */
    public static HttpClientBuilder clientBuilder(Vertx vertx) {
        return vertx.httpClientBuilder().withAddressResolver(AddressResolver.<SocketAddress>mappingResolver(List::of));
    }

    /**
     * Returns the routes for a request.
     *
     * @param client  the client's end of its connection
     * @param reached the sidecar's end
     * @param shared  whether other clients may get the response, which then must not be one for localhost
     */
    AppDialer dialer(SocketAddress client, SocketAddress reached, boolean shared) {
        if (targets.isEmpty()) {
            return direct;
        }
        String peer = hostOf(client);
        boolean local = isLocalhost(peer);
        if (local && (!shared || acceptsOnlyLocalhost)) {
            return direct;
        }
        String source = !local && peer.startsWith("127.") ? peer : hostOf(reached);
        return bySource.computeIfAbsent(
                bySource.size() < MAX_SOURCES || bySource.containsKey(source) ? source : ANY_SOURCE,
                preferred -> new AppDialer(AppRoute.choose(targets, port, ownAddresses(preferred), permitted)));
    }

    /** Makes the next request choose its routes again, because the host may have lost or blocked one of their addresses. */
    void forget(AppDialer dialer) {
        bySource.values().remove(dialer);
    }

    /** A closed connection may have no address. */
    private static String hostOf(SocketAddress address) {
        return address == null || address.hostAddress() == null ? ANY_SOURCE : address.hostAddress();
    }

    /** Returns {@code preferred}, the addresses of its network interface, and then the others. */
    private static List<InetAddress> ownAddresses(String preferred) {
        InetAddress first = NetUtil.createInetAddressFromIpAddressString(preferred);
        List<InetAddress> addresses = new ArrayList<>(first == null ? List.of() : List.of(first));
        try {
            NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparing(other -> other.inetAddresses().noneMatch(own -> own.equals(first))))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress())
                    .forEach(addresses::add);
        } catch (SocketException e) {
            // Only an app of the other IP family needs them, and AppDialer warns of that case.
        }
        return addresses;
    }

    /**
     * Returns the loopback address that a configured host stands for, or null.
     *
     * @param connecting whether the host is connected to, which makes a wildcard address mean localhost
     */
    private static InetAddress loopback(String host, boolean connecting) {
        InetAddress address = host.equalsIgnoreCase("localhost")
                ? NetUtil.LOCALHOST4
                : NetUtil.createInetAddressFromIpAddressString(host);
        if (connecting && address != null && address.isAnyLocalAddress()) {
            return host.contains(":") ? NetUtil.LOCALHOST6 : NetUtil.LOCALHOST4;
        }
        return address != null && address.isLoopbackAddress() ? address : null;
    }

    /** @param peer the address of a connection, as Vert.x spells it */
    static boolean isLocalhost(String peer) {
        return peer.equals(IPV4_LOCALHOST) || peer.equals(IPV6_LOCALHOST);
    }

    private static boolean isLocalhost(InetAddress address) {
        return NetUtil.LOCALHOST4.equals(address) || NetUtil.LOCALHOST6.equals(address);
    }
}
