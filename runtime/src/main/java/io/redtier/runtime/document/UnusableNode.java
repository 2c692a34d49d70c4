package io.redtier.runtime.document;

import java.util.Objects;

/**
 * A Redis node that an instance cannot use at the moment.
 *
 * @param cluster the name of the node's cluster in the policy document
 * @param address {@code host:port}, as the instance connects to it
 * @param reason one of the constants of this class; later versions may add others
 */
public record UnusableNode(String cluster, String address, String reason) {
    /** The node refuses connections or does not respond in time. */
    public static final String UNREACHABLE = "Unreachable";
    /** The node rejects the instance's credentials. */
    public static final String AUTHENTICATION_FAILED = "AuthenticationFailed";
    /** The TLS handshake fails. */
    public static final String TLS_FAILED = "TlsFailed";
    /** The node responds, but is loading its data or is no longer a primary. */
    public static final String NOT_READY = "NotReady";

    public UnusableNode {
        cluster = Objects.requireNonNullElse(cluster, "");
        address = Objects.requireNonNullElse(address, "");
        reason = Objects.requireNonNullElse(reason, "");
    }

    /** Returns the node as health checks show it, such as {@code shop/shop 10.0.0.7:6379 Unreachable}. */
    @Override
    public String toString() {
        return cluster + " " + address + " " + reason;
    }
}
