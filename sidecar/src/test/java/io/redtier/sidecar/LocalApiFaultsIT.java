package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Workers;
import io.redtier.sidecar.ApiWorld.Lines;
import io.redtier.sidecar.JobApp.Answer;
import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The local API and the delivery of jobs when the app or Redis misbehaves. */
@Timeout(300)
class LocalApiFaultsIT {
    private static final String POLICIES = """
            queues.hanging.workers=2
            queues.hanging.timeout=2s
            queues.idle.max-attempts=1
            queues.retried.backoff.initial=10ms
            queues.results.workers=8
            caches.stale.ttl=1h
            caches.stale.near-cache.ttl=1h
            caches.stale.on-redis-failure.mode=serve-stale
            caches.stale.on-redis-failure.stale-for=10m
            """;
    /** More than the sockets between the sidecar and a caller can buffer. */
    private static final int LARGE_RESULTS = 200;

    @TempDir
    Path directory;

    private JobApp app;
    private ApiWorld world;

    @BeforeEach
    void reservePort() throws IOException {
        app = new JobApp();
    }

    @AfterEach
    void stop() {
        app.close();
        world.close();
    }

    private void start(String queues, Duration transfer) throws IOException {
        world = new ApiWorld(
                directory,
                POLICIES,
                new ApiLimits(50, 3, 3, 3, 1, 1, 1 << 20, transfer),
                Map.of("REDTIER_APP_PORT", Integer.toString(app.port), "REDTIER_JOB_QUEUES", queues));
    }

    private void start(String queues) throws IOException {
        start(queues, Duration.ofMinutes(1));
    }

    @Test
    void aJobThatHangsInAStartingAppDoesNotStopTheDelivery() throws Exception {
        start("hanging");
        Set<String> seen = ConcurrentHashMap.newKeySet();
        app.behavior = job -> {
            boolean first = seen.add(job.getString("id"));
            if (first && job.getString("id").equals("hangs")) {
                new CountDownLatch(1).await();
            }
            return new Answer(first ? 503 : 204, "");
        };
        app.listen();
        add("hanging", "hangs");
        patiently().until(() -> seen.contains("hangs"));

        add("hanging", "early");

        awaitCompleted("hanging", "early");
        awaitCompleted("hanging", "hangs");
    }

    @Test
    void anIdleAppThatCrashesAndStartsAgainCostsNoAttempt() throws Exception {
        start("idle");
        app.listen();
        add("idle", "before");
        awaitCompleted("idle", "before");

        app.stopListening();
        // Only the queue's thread shows that the sidecar has noticed the closed port.
        patiently().until(() -> Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().equals("redtier-delivery-idle"))
                .flatMap(thread -> Arrays.stream(thread.getValue()))
                .anyMatch(frame -> frame.getMethodName().equals("awaitApp")));
        app.behavior = job -> new Answer(app.received.size() == 2 ? 503 : 204, "");
        app.listen();
        add("idle", "after");

        awaitCompleted("idle", "after");
        assertThat(app.received).extracting(job -> job.getInteger("attempt")).containsExactly(1, 1, 1);
    }

    @Test
    void theHandlerOfAnEarlierAttemptLearnsThatItsJobIsLost() throws Exception {
        start("retried");
        app.behavior = job -> {
            if (job.getInteger("attempt") > 1) {
                new CountDownLatch(1).await();
            }
            return new Answer(JobApp.CRASH, "");
        };
        app.listen();
        add("retried", "1");
        patiently().until(() -> app.received.size(), size -> size == 2);

        assertThat(world.call("POST", "queues/retried/jobs/1/progress?attempt=1")
                        .problem())
                .isEqualTo("409 job-lost");
        assertThat(world.call("POST", "queues/retried/jobs/1/progress?attempt=2")
                        .status())
                .isEqualTo(204);
    }

    @Test
    void aPodWithoutJobsHidesTheDeliveryPathToo() throws IOException {
        start("");
        app.listen();

        assertThat(proxied("/_redtier/jobs/idle")).isEqualTo(404);
        assertThat(proxied("/other")).isEqualTo(204);
    }

    @Test
    void theDeliveryPathCannotHideInTheSchemeOfATarget() throws IOException {
        start("idle");
        app.listen();

        assertThat(proxied("x?://shop/_redtier/jobs/idle")).isEqualTo(404);
        assertThat(app.requests).isEmpty();
    }

    @Test
    void aValueThatWasOnlyReadIsServedWhileRedisIsUnavailable() throws IOException {
        start("");
        world.java.cache("stale", String.class).put("1", "tea");
        // Values are kept once the near cache receives invalidations.
        patiently().until(() -> {
            world.call("GET", "caches/stale/keys/1");
            return world.management("/metrics").matches("(?s).*result=\"near_hit\"[^ ]* [1-9].*");
        });

        world.redis.close();
        patiently().until(() -> world.management("/health/ready"), text -> text.contains("redis\":false"));

        patiently().untilAsserted(() -> assertThat(
                        world.call("GET", "caches/stale/keys/1").body())
                .isEqualTo("{\"status\":\"stale\",\"value\":\"tea\"}"));
    }

    @Test
    void aCallerThatFallsBehindGetsAllEventsEachOnOneLine() throws Exception {
        start("");
        try (Lines events = world.stream("GET", "queues/results/events")) {
            events.next("type", "subscribed");

            completeJobsWithLargeResults();

            assertThat(events.reader()
                            .lines()
                            .filter(line -> line.contains("completed"))
                            .limit(LARGE_RESULTS))
                    .hasSize(LARGE_RESULTS)
                    .allMatch(line -> line.endsWith("x\\u2028\"}"));
        }
    }

    @Test
    void aCallerThatReadsNoEventsIsDisconnected() throws Exception {
        start("", Duration.ofMillis(200));
        try (Lines events = world.stream("GET", "queues/results/events")) {
            events.next("type", "subscribed");

            completeJobsWithLargeResults();

            // The API has room for one stream.
            patiently().until(() -> {
                try (Socket next = world.open("GET", "queues/results/events", "\r\n")) {
                    return ApiWorld.status(next) == 200;
                }
            });
        }
    }

    private void completeJobsWithLargeResults() {
        Queue<Integer> queue = world.java.queue("results", Integer.class);
        queue.addAll(IntStream.range(0, LARGE_RESULTS).mapToObj(NewJob::of).toList());
        try (Workers workers = queue.work(job -> job.result("x".repeat(60_000) + "\u2028"))) {
            patiently().until(queue::stats, stats -> stats.waiting() + stats.running() == 0);
        }
    }

    private int proxied(String target) throws IOException {
        String request = "POST " + target + " HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n\r\n";
        try (Socket socket = ApiWorld.send(world.sidecar.port(), request)) {
            return ApiWorld.status(socket);
        }
    }

    private void add(String queue, String id) {
        assertThat(world.call("POST", "queues/" + queue + "/jobs?id=" + id, "1").status())
                .isEqualTo(201);
    }

    private void awaitCompleted(String queue, String id) {
        patiently().untilAsserted(() -> assertThat(
                        world.call("GET", "queues/" + queue + "/jobs/" + id).get("state"))
                .isEqualTo("completed"));
    }
}
