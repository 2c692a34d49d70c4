package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.ClusterEntry.Mode;
import io.redtier.sidecar.ConservationClient.Outcome;
import io.redtier.sidecar.ConservationClient.Request;
import io.redtier.sidecar.recovery.Topology;
import io.redtier.testredis.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Mixes HTTP/1.1, pipelining, HTTP/2, hang-ups, gateway checks and policy changes. Afterwards no permit is held, and each
 * quota has counted every served request, no rejected one, and at most the abandoned ones besides.
 *
 * <p>A seed fixes the choices, but not the timing. {@code -Dconservation.seeds=50} sets the number of seeds, and {@code
 * -Dconservation.seed=7} the first one. {@code -Dtopologies} selects {@link Topology topologies}.
 */
@Timeout(180)
@ParameterizedClass
@MethodSource("topologies")
class ConservationIT {
    private static final int CLIENTS = 6;
    private static final int CHANGES = 2;
    private static final int MIN_STEPS = 400;
    private static final int STEPS_PER_CUSTOMER = 16;

    private static ConservationWorld world;

    @Parameter
    Topology topology;

    static List<Topology> topologies() {
        return Topology.selected(Tier.isFull() ? Topology.all() : List.of(new Topology(Mode.Standalone, false)));
    }

    @BeforeParameterizedClassInvocation
    static void start(Topology topology, @TempDir Path directory) throws IOException {
        world = new ConservationWorld(directory, topology);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        world.close();
    }

    static LongStream seeds() {
        long first = Long.getLong("conservation.seed", 1);
        int usual = Tier.isFull() ? 3 : 1;
        return LongStream.range(first, first + Integer.getInteger("conservation.seeds", usual));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void permitsAndQuotasAreConserved(long seed) throws IOException {
        Map<Request, Outcome> outcomes = run(seed);

        assertThat(outcomes.values()).contains(Outcome.values());
        assertThat(outcomes.keySet().stream().filter(world::hasReachedTheApp).map(outcomes::get))
                .doesNotContain(Outcome.REJECTED);
        // Ends before the timeout of unfinished requests, which would also release them.
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            SoftAssertions softly = new SoftAssertions();
            softly.assertThat(world.permits()).as("permits held").isZero();
            softly.assertThat(world.openRequests()).as("open requests").isZero();
            softly.assertThat(miscounted(outcomes)).as("miscounted quotas").isEmpty();
            softly.assertAll();
        });
    }

    private static Map<Request, Outcome> run(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        Map<Request, Outcome> outcomes = new ConcurrentHashMap<>();
        AtomicInteger steps = new AtomicInteger();
        AtomicBoolean changing = new AtomicBoolean(true);
        List<CompletableFuture<Void>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            ConservationClient client = new ConservationClient(world, random.split(), outcomes);
            clients.add(CompletableFuture.runAsync(
                    () -> {
                        while (changing.get() || steps.get() < MIN_STEPS) {
                            int customer = steps.getAndIncrement() / STEPS_PER_CUSTOMER;
                            // Every other customer never hangs up, so its count must be exact.
                            client.step(seed + "-" + customer, customer % 2 == 1);
                        }
                    },
                    task -> new Thread(task, "conservation-client").start()));
        }
        try {
            for (int i = 0; i < CHANGES; i++) {
                world.changePolicy(random);
            }
        } finally {
            changing.set(false);
            clients.forEach(CompletableFuture::join);
        }
        return outcomes;
    }

    private static List<String> miscounted(Map<Request, Outcome> outcomes) {
        List<String> found = new ArrayList<>();
        Map<String, List<Request>> byCustomer =
                outcomes.keySet().stream().collect(Collectors.groupingBy(Request::customer));
        for (String quota : ConservationWorld.QUOTAS) {
            Map<String, Long> usage = world.usage(quota);
            byCustomer.forEach((customer, requests) -> {
                long served = requests.stream().filter(world::hasReachedTheApp).count();
                long most = requests.stream()
                        .filter(request -> outcomes.get(request) != Outcome.REJECTED)
                        .count();
                long used = usage.getOrDefault(customer, 0L);
                if (used < served || used > most) {
                    found.add("%s of %s: %s, not %s to %s".formatted(quota, customer, used, served, most));
                }
            });
        }
        return found;
    }
}
