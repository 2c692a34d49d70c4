package io.redtier.sidecar.recovery;

import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.testredis.RestartableRedis;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Counts the threads and connections of the two library instances and the sidecar of a scenario. */
final class Resources {
    private static final int CLIENTS = 3;
    /** In Cluster mode, one for each shard and one for the slot that moves. */
    private static final int QUEUES = 4;

    private static final String SUBSCRIPTIONS = "subscriptions";
    private static final String POOLED = "pooled connections per Redis node";
    /** Replication, sentinels, slot migration and this test. */
    private static final Pattern OTHER_CLIENT =
            Pattern.compile("flags=[SM]|name=sentinel-|cmd=(client\\|list|restore|select)");

    /** How far a pool may grow on demand. Pools shrink only after they were idle for up to 90 s. */
    private static final Map<String, Integer> ON_DEMAND = Map.ofEntries(
            Map.entry(POOLED, CLIENTS * 6),
            // A client that waits for a lease or a lock has one more subscription, with a thread.
            Map.entry(SUBSCRIPTIONS, 2),
            Map.entry("redtier-signals", 2),
            Map.entry("redtier-async-calls", 6),
            Map.entry(
                    "redtier-async-callbacks", Math.max(2, Runtime.getRuntime().availableProcessors())),
            Map.entry("redtier-async-timer", 1),
            Map.entry("redtier-cache-load", 4),
            Map.entry("redtier-cache-release", CLIENTS * 2),
            Map.entry("redtier-lock-renewal", 8),
            Map.entry("redtier-permit-renewal", 4),
            Map.entry("redtier-write-behind", 4),
            Map.entry("redtier-queue", 8),
            Map.entry("redtier-job-heartbeat", QUEUES * ScheduledCalls.THREADS),
            Map.entry("redtier-limits", 16));

    private Resources() {}

    /** @param group contains the threads of the scenario, because a thread inherits the group of its creator */
    static Map<String, Integer> count(ThreadGroup group, Deployment redis) {
        Map<String, Integer> counts = new TreeMap<>();
        Thread[] threads = new Thread[2 * group.activeCount() + 100];
        Arrays.stream(threads, 0, group.enumerate(threads))
                .map(Thread::getName)
                .filter(name -> name.startsWith("redtier-"))
                .map(name -> name.replaceAll("(?<=redtier-queue|redtier-job-heartbeat).*|-[0-9]+$|-\\[.*", ""))
                .forEach(kind -> counts.merge(kind, 1, Integer::sum));
        for (RestartableRedis node : Stream.concat(redis.dataNodes.stream(), redis.sentinels.stream())
                .toList()) {
            List<String> clients = node.run("CLIENT", "LIST")
                    .lines()
                    .filter(OTHER_CLIENT.asPredicate().negate())
                    .toList();
            int subscriptions = (int) clients.stream()
                    .filter(client -> client.contains("flags=P"))
                    .count();
            counts.merge(SUBSCRIPTIONS, subscriptions, Integer::sum);
            counts.merge(POOLED, clients.size() - subscriptions, Math::max);
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    /** Returns a description of each count that has grown. */
    static List<String> growth(Map<String, Integer> before, Map<String, Integer> after) {
        return after.keySet().stream()
                .filter(kind -> after.get(kind) > before.getOrDefault(kind, 0) + ON_DEMAND.getOrDefault(kind, 0))
                .map(kind -> kind + ": " + before.getOrDefault(kind, 0) + " before, " + after.get(kind) + " now")
                .toList();
    }
}
