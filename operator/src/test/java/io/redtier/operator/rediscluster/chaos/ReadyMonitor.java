package io.redtier.operator.rediscluster.chaos;

import io.redtier.operator.rediscluster.ClusterUnderTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Records each time that an operator runs and Ready stays True for too long while writes fail. */
final class ReadyMonitor implements AutoCloseable {

    /** The documented delay, plus the clients' timeout and a margin for several clusters on two cores. */
    private static final Duration DELAY = Duration.ofSeconds(15);

    /** A longer time between two checks means that this JVM was paused, and with it the clients and the API server. */
    private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(2);

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private long claimedSince = System.nanoTime();
    private long lastCheck = System.nanoTime();

    ReadyMonitor(ClusterUnderTest shop, OperatorProcess operator, EverySideWriters writers) {
        var unused = thread.scheduleWithFixedDelay(() -> check(shop, operator, writers), 0, 250, TimeUnit.MILLISECONDS);
    }

    private void check(ClusterUnderTest shop, OperatorProcess operator, EverySideWriters writers) {
        long now = System.nanoTime();
        if (now - lastCheck > LONGEST_INTERVAL.toNanos()) {
            claimedSince = Math.min(now, Math.max(claimedSince, writers.failingSince()) + now - lastCheck);
        }
        lastCheck = now;
        try {
            var ready = shop.condition("Ready")
                    .filter(condition -> condition.getStatus().equals("True"));
            if (ready.isEmpty() || !operator.isRunning()) {
                claimedSince = now;
            } else if (now - Math.max(claimedSince, writers.failingSince()) > DELAY.toNanos()) {
                violations.add("At " + Instant.now() + ", Ready was True for " + DELAY + " without a successful write: "
                        + ready.get() + "; last errors: " + writers.lastErrors());
                claimedSince = now;
            }
        } catch (RuntimeException e) {
            // The RedisCluster is being re-created, and has no status.
            claimedSince = now;
        }
    }

    List<String> violations() {
        return violations;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
