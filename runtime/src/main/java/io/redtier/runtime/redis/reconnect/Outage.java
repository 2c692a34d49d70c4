package io.redtier.runtime.redis.reconnect;

/**
 * A failed attempt to connect.
 *
 * @param located whether the endpoints have named the primaries
 * @param reason  see {@link io.redtier.runtime.document.UnusableNode#reason}
 * @param since   {@link System#nanoTime} of the first of the consecutive failures
 */
public record Outage(boolean located, String reason, long since) {}
