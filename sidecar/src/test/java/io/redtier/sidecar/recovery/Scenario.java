package io.redtier.sidecar.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.ClusterEntry.Mode;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.awaitility.core.ConditionFactory;

/** One random sequence of faults in one mode, under load. The steps run one after the other, in {@link #threads}. */
final class Scenario {
    private static final Duration RECOVERY = Duration.ofSeconds(10);
    /** Excludes a recovery through the library's timers of a minute, and leaks that only they end. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    final ThreadGroup threads;
    private final String name;
    private final Random random;
    private final List<Fault> faults;
    private final Deployment redis;
    private final Load load = new Load();
    private final Deque<AutoCloseable> clients = new ArrayDeque<>();
    private Map<String, Integer> resourcesBefore;

    Scenario(long seed, Mode mode, boolean tls, Path directory) {
        // Random alone starts with similar values for consecutive seeds.
        this.random = new Random(new SplittableRandom(31 * seed + mode.name().hashCode()).nextLong());
        this.faults = Fault.sequence(mode, random);
        this.name = "seed " + seed + ", " + mode + (tls ? " with TLS " : " ") + faults;
        this.threads = new ThreadGroup(name);
        this.redis = new Topology(mode, tls).create(directory.resolve(seed + "-" + mode));
    }

    void start() throws IOException {
        redis.start();
        LibraryOperations library = new LibraryOperations(redis);
        clients.push(library);
        SidecarOperations sidecar = new SidecarOperations(redis);
        clients.push(sidecar);
        clients.push(load);
        library.addTo(load);
        sidecar.addTo(load);
        awaitAllOperations("before the faults", Waits.LIMIT);
        resourcesBefore = Resources.count(threads, redis);
    }

    /** Injects the faults, and returns how long the clients took to recover after Redis had. */
    Duration injectFaults() {
        // The load of a starting JVM can cause a failover.
        redis.awaitHealthy();
        faults.forEach(fault -> fault.inject(redis, random));
        Duration recovery = awaitAllOperations("after the last fault", RECOVERY);
        within("threads and connections are back where they were", PATIENCE)
                .untilAsserted(() -> assertThat(Resources.growth(resourcesBefore, Resources.count(threads, redis)))
                        .isEmpty());
        return recovery;
    }

    private Duration awaitAllOperations(String when, Duration limit) {
        long since = System.nanoTime();
        within("every operation works " + when, limit).until(() -> load.withoutSuccessSince(since), List::isEmpty);
        Duration taken = Duration.ofNanos(System.nanoTime() - since);
        within("no operation fails again " + when, PATIENCE).until(load::failing, List::isEmpty);
        return taken;
    }

    /** Closes the clients. A thread or connection that a client has lost track of would outlive it. */
    void stopClients() throws Exception {
        closeClients();
        within("closed clients leave no threads or connections", PATIENCE)
                .untilAsserted(() -> assertThat(Resources.count(threads, redis)).isEmpty());
    }

    void close() throws Exception {
        try (redis) {
            closeClients();
        }
    }

    private void closeClients() throws Exception {
        while (!clients.isEmpty()) {
            clients.pop().close();
        }
    }

    private static ConditionFactory within(String description, Duration limit) {
        return await(description)
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(200))
                .atMost(limit);
    }

    @Override
    public String toString() {
        return name;
    }
}
