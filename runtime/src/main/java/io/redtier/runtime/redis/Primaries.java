package io.redtier.runtime.redis;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import redis.clients.jedis.HostAndPort;

/**
 * Locates the primaries of a cluster, from the client's current knowledge.
 *
 * @param entrance where to subscribe: the primary, or any usable primary in Cluster mode
 * @param ofSlot   the owner of a slot; null if unknown
 * @param all      all primaries
 * @param usable   whether a subscription can stay on a node
 */
record Primaries(
        Supplier<HostAndPort> entrance,
        IntFunction<HostAndPort> ofSlot,
        Supplier<List<HostAndPort>> all,
        Predicate<HostAndPort> usable) {
    /** The only one. */
    static Primaries one(Supplier<HostAndPort> primary) {
        return new Primaries(
                primary, slot -> primary.get(), () -> List.of(primary.get()), node -> node.equals(primary.get()));
    }
}
