package io.redtier.operator.rediscluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redtier.testredis.Slow;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Applies seeded random sequences of faults and user actions to real servers, while clients write on every side. Each sequence ends
 * with the repair of all faults and a restart of every pod. The invariants are:
 *
 * <ul>
 *   <li>A write that all replicas confirmed, or that a Standalone node synced to disk, is lost only if an approval announced the
 *       loss. An Event reports every discarded history.
 *   <li>Without an approval, a fault loses the writes of at most 20 s, except in the partitions that the manual names.
 *   <li>The RedisCluster becomes Ready, if necessary after the approvals that its status offers.
 *   <li>While an operator runs, Ready does not stay True while writes fail.
 * </ul>
 *
 * <p>A seed fixes the choices, but not the timing of the servers. {@code -Daccidents.servers=3,17} selects seeds.
 * Seeds from {@link AccidentSetup#FIRST_LARGE_SEED} on imitate large data, and begin with a {@link FirstRewriteAccident}.
 */
@ExtendWith(Arena.Provider.class)
@Slow(minutes = 36)
class AccidentsChaosIT {

    private static final Logger LOG = Logger.getLogger(AccidentsChaosIT.class);
    private static final int SEEDS = 30;
    private static final int LARGE_SEEDS = 6;
    private static final int ROUNDS = 2;

    /** Node loss and operator restarts affect a whole Kubernetes cluster, so concurrent seeds need one each. */
    private static final int CLUSTERS = Integer.getInteger("accidents.clusters", 3);

    @Test
    void survivesOneShortSequence(Arena arena) {
        new AccidentRun(arena, 1).run(1);
    }

    @Test
    void survivesRandomSequences() {
        Queue<Integer> seeds = new ConcurrentLinkedQueue<>(seeds());
        List<String> failures = new CopyOnWriteArrayList<>();
        List<CompletableFuture<Void>> clusters = IntStream.range(0, Math.min(CLUSTERS, seeds.size()))
                .mapToObj(number -> CompletableFuture.runAsync(
                        () -> runAll(seeds, failures), task -> new Thread(task, "accidents-" + number).start()))
                .toList();
        clusters.forEach(CompletableFuture::join);
        assertThat(failures).isEmpty();
    }

    private static void runAll(Queue<Integer> seeds, List<String> failures) {
        try (Arena arena = new Arena()) {
            String obstacle = arena.faults().partitionObstacle().orElse("");
            assumeTrue(obstacle.isEmpty(), obstacle);
            for (Integer seed = seeds.poll(); seed != null; seed = seeds.poll()) {
                try {
                    new AccidentRun(arena, seed).run(ROUNDS);
                } catch (AssertionError e) {
                    LOG.error(e.getMessage());
                    failures.add(e.getMessage());
                }
            }
        }
    }

    private static List<Integer> seeds() {
        String selected = System.getProperty("accidents.servers", "");
        return selected.isEmpty()
                ? IntStream.concat(
                                IntStream.rangeClosed(1, SEEDS),
                                IntStream.range(0, LARGE_SEEDS).map(i -> AccidentSetup.FIRST_LARGE_SEED + i))
                        .boxed()
                        .toList()
                : Arrays.stream(selected.split(",")).map(Integer::valueOf).toList();
    }
}
