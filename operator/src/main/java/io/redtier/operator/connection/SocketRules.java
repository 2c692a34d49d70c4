package io.redtier.operator.connection;

import io.redtier.runtime.contract.AddressRule;
import java.net.InetAddress;
import java.util.function.Consumer;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * What applies to the socket of one connection.
 *
 * @param addressCheck throws a JedisException for an address that must not be used
 * @param shortensStrings whether long strings arrive as {@link ShortenedStrings}
 */
record SocketRules(Consumer<InetAddress> addressCheck, boolean shortensStrings) {

    /** For pods, whose addresses Kubernetes has assigned. The administrator's rule does not apply to them. */
    static final SocketRules POD = new SocketRules(
            address -> {
                if (!AddressRule.DEFAULT.allows(address)) {
                    throw new JedisConnectionException(address.getHostAddress() + " is not an allowed Redis address");
                }
            },
            false);

    SocketRules shorteningStrings() {
        return new SocketRules(addressCheck, true);
    }
}
