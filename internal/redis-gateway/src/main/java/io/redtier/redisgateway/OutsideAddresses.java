package io.redtier.redisgateway;

import io.netty.util.NetUtil;
import java.util.Optional;

/** How clients outside reach the nodes that servers name. */
interface OutsideAddresses {

    /** Host and port of a node for clients outside. */
    record Address(String host, int port) {}

    /** {@return the address of the node that servers call {@code ip} and {@code port}; empty if there is none} */
    Optional<Address> find(String ip, int port);

    /** Whether a server may call a node so. */
    static boolean isIp(String text) {
        return NetUtil.isValidIpV4Address(text) || NetUtil.isValidIpV6Address(text);
    }
}
