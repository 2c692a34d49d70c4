package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cluster;
import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Many idle instances work on one queue. */
@Timeout(300)
class QueueWakeUpsIT {
    private static final String BASE = "catalog:queue:{mail}";
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final int INSTANCES = 24;
    private static final int JOBS = 20;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final List<Redtier> instances = new ArrayList<>();
    private final AtomicInteger started = new AtomicInteger();
    private ClusterEntry location = standalone(REDIS.server().address());

    @AfterEach
    void close() {
        instances.forEach(Redtier::close);
        instances.clear();
    }

    private Queue<String> start(int count, int workers, JobHandler<String> handler) {
        for (int i = 0; i < count; i++) {
            instances.add(Instances.patient()
                    .document(queues(location, Map.of("mail", queue(workers, LONG))))
                    .build());
        }
        for (Redtier redtier : instances) {
            Instances.awaitConnected(redtier);
            redtier.queue("mail", String.class).work(handler);
        }
        return instances.get(0).queue("mail", String.class);
    }

    private static void soon(Callable<Boolean> condition) {
        eventually().pollInterval(Duration.ofMillis(5)).until(condition);
    }

    @ParameterizedTest
    @ValueSource(strings = {"immediate", "delayed", "retried", "one worker"})
    void aJobCostsFewerScriptsThanThereAreInstances(String kind) throws IOException {
        int attempts = kind.equals("retried") ? 2 : 1;
        Queue<String> mail = start(INSTANCES, kind.equals("one worker") ? 1 : 4, job -> {
            if (job.attempt() < attempts) {
                throw new IllegalStateException("the first attempt fails");
            }
            started.incrementAndGet();
        });
        long before = System.nanoTime();

        List<String> calls = RoundTrips.during(REDIS.server(), "queue:{mail}:ready", () -> {
            for (int i = 1; i <= JOBS; i++) {
                mail.add(NewJob.of("mail").after(Duration.ofMillis(kind.equals("delayed") ? 20 : 0)));
                int added = i;
                soon(() -> started.get() == added);
            }
        });

        long polls = INSTANCES * Duration.ofNanos(System.nanoTime() - before).toMillis() / 1000;
        assertThat((calls.size() - polls) / JOBS / attempts).isLessThan(INSTANCES / 2);
    }

    @Test
    void aJobRunsAlthoughBothListenersHaveDied() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.hset(BASE + ":meta", "idle", "dead-1:0:9999999999999 dead-2:0:9999999999999");
            Queue<String> mail = start(1, 4, job -> started.incrementAndGet());
            soon(() -> redis.hget(BASE + ":meta", "idle").split(" ", -1).length == 3);

            mail.add("mail");

            await().atMost(Duration.ofSeconds(5)).until(() -> started.get() == 1);
        }
    }

    @Test
    void anInstanceThatClosesLeavesTheIdleList() {
        start(1, 4, job -> {});
        try (Jedis redis = REDIS.server().connect()) {
            soon(() -> redis.hexists(BASE + ":meta", "idle"));

            close();

            soon(() -> redis.hget(BASE + ":meta", "idle").isEmpty());
        }
    }

    @Test
    void aBulkAddOccupiesAllInstancesInClusterMode() throws Exception {
        try (RedisServers servers = new RedisServers()) {
            location = cluster(RedisClusters.start(servers, false).endpoints());
            CountDownLatch running = new CountDownLatch(INSTANCES);
            Queue<String> mail = start(INSTANCES, 1, job -> {
                running.countDown();
                running.await();
            });

            mail.addAll(
                    Stream.generate(() -> NewJob.of("mail")).limit(INSTANCES).toList());

            soon(() -> running.getCount() == 0);
            close();
        }
    }
}
