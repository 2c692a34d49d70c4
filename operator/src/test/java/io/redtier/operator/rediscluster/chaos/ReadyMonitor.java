package io.redtier.operator.rediscluster.chaos;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Records each time that an operator runs and Ready stays True for too long while writes fail. */
final class ReadyMonitor implements AutoCloseable {

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final ReadyClaim claim = new ReadyClaim(System.nanoTime());

    ReadyMonitor(ClusterUnderTest shop, OperatorProcess operator, EverySideWriters writers) {
        var unused = thread.scheduleWithFixedDelay(() -> check(shop, operator, writers), 0, 250, TimeUnit.MILLISECONDS);
    }

    private void check(ClusterUnderTest shop, OperatorProcess operator, EverySideWriters writers) {
        long now = System.nanoTime();
        Optional<Condition> ready = ready(shop);
        if (claim.isOverdue(now, ready.isPresent() && operator.isRunning(), writers.failingSince())) {
            violations.add("At " + Instant.now() + ", Ready was True for " + ReadyClaim.DELAY
                    + " without a successful write: " + ready.get() + "; last errors: " + writers.lastErrors());
        }
    }

    private static Optional<Condition> ready(ClusterUnderTest shop) {
        try {
            return shop.condition("Ready")
                    .filter(condition -> condition.getStatus().equals("True"));
        } catch (RuntimeException e) {
            // The RedisCluster is being re-created, and has no status.
            return Optional.empty();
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
