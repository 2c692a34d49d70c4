package io.redtier.operator.rediscluster.redis.steps;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import redis.clients.jedis.Jedis;

/**
 * The progress of the scans that slot migrations need. Losing it only repeats a scan or keeps a spare copy of a key. Thread-safe; the steps of one
 * RedisCluster run one at a time.
 */
final class MigrationMemory {

    private static final Duration KEPT = Duration.ofMinutes(10);

    /** The run IDs of a source and a target: a cursor is valid for one process. */
    record Route(String source, String target) {

        static Route of(Jedis from, Jedis to) {
            return new Route(runId(from), runId(to));
        }

        private static String runId(Jedis node) {
            return InfoReply.parse(node.info("server")).text("run_id");
        }
    }

    /** The scans before a {@link SlotReversal}: of the keys on the target, and of those still on the source. */
    record ReversalScans(SlotSizes moved, SlotScan remaining) {}

    private record Migration(Route route, Slots slots) {}

    private final Cache<Route, SlotCheck> checks =
            Caffeine.newBuilder().expireAfterAccess(KEPT).build();
    private final Cache<Migration, ReversalScans> scans =
            Caffeine.newBuilder().expireAfterAccess(KEPT).build();
    private final Cache<Route, Slots> returning =
            Caffeine.newBuilder().expireAfterWrite(KEPT).build();

    private final Cache<Route, Set<String>> replaceable =
            Caffeine.newBuilder().expireAfterAccess(KEPT).build();

    /** Returns the hexadecimal names of keys whose value on the target is known to come from an interrupted MIGRATE. */
    Set<String> replaceable(Route route) {
        return replaceable.get(route, absent -> new HashSet<>());
    }

    SlotCheck check(Route route) {
        return checks.get(route, absent -> new SlotCheck());
    }

    ReversalScans scans(Route route, Slots slots) {
        return scans.get(
                new Migration(route, slots),
                absent -> new ReversalScans(new SlotSizes(slots, true), new SlotScan(slots)));
    }

    void forgetScans(Route route, Slots slots) {
        scans.asMap()
                .keySet()
                .removeIf(key -> key.route().equals(route) && key.slots().intersects(slots));
    }

    void reversed(Route route, Slots slots) {
        returning.asMap().merge(new Route(route.target(), route.source()), slots, Slots::and);
    }

    /** Returns whether some of the slots take this route because their migration was reversed recently. */
    boolean isReturning(Route route, Slots slots) {
        return returning.asMap().getOrDefault(route, Slots.NONE).intersects(slots);
    }
}
