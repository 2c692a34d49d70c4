package io.redtier.operator.policy;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.micrometer.core.instrument.Gauge;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.DeadLetterStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.QueueRequestStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.runtime.DoNotRetryException;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.Workers;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The status of queues and the annotation {@code redtier.io/queue}, with a library that uses the same Redis. */
@ExtendWith(PolicyWorldExtension.class)
class QueueMonitorMockTest {
    private static final String SECRET = "secret-payload";

    private final PolicyWorld world;
    private String namespace;
    private Redtier app;
    private Queue<String> mails;

    @TempDir
    Path binding;

    QueueMonitorMockTest(PolicyWorld world) {
        this.world = world;
    }

    private void start(String name, int maxDeadLetters) throws IOException {
        start(name, "maxDeadLetters: " + maxDeadLetters);
    }

    private void start(String name, String settings) throws IOException {
        namespace = name;
        world.objects().durableShop(name);
        // Estimates of the memory usage would write the status at any time.
        world.edit(
                world.client().resources(RedisCluster.class).inNamespace(name).withName("redis"),
                cluster -> cluster.getMetadata().getAnnotations().put("redtier.io/skip-usage-sampling", "true"));
        world.objects()
                .cachePolicy(
                        name,
                        "mail",
                        "{name: redis}",
                        name + ":",
                        "queues: {mails: {" + settings + "}}\n  caches: {views: {ttl: 1h, strategy: WriteBehind}}");
        PolicyDocument document = world.published(name);
        Map.Entry<String, ClusterEntry> redis =
                document.clusters().entrySet().iterator().next();
        String path = redis.getValue().bindingPath();
        Files.writeString(binding.resolve(path + "password"), PolicyWorld.PASSWORD);
        ClusterEntry direct = new ClusterEntry(
                ClusterEntry.Mode.Standalone, List.of(world.redis().host() + ":6379"), null, false, path);
        app = Redtier.builder()
                .document(PolicyDocument.of(
                                new Workload(name, "Deployment", "app"),
                                Map.of(redis.getKey(), direct),
                                document.caches(),
                                Map.of(),
                                Map.of())
                        .withQueues(document.queues()))
                .bindingDirectory(binding)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
        mails = app.queue("mails", String.class);
    }

    @AfterEach
    void close() {
        app.close();
    }

    @Test
    void showsBacklogsWithoutWorkersAndWritesNothingWhileIdle() throws IOException {
        start("backlog", 10_000);
        mails.addAll(List.of(
                NewJob.of(SECRET),
                NewJob.of(SECRET).after(Duration.ofMillis(1)),
                NewJob.of(SECRET).after(Duration.ofHours(1))));
        Stream.of("a", "b", "c").forEach(key -> app.cache("views", String.class).put(key, SECRET));

        awaitStatus(status -> {
            assertThat(status.getQueues())
                    .extracting("name", "waiting", "delayed")
                    .containsExactly(tuple("mails", 2L, 1L));
            assertThat(status.getWriteBehind()).extracting("name", "pending").containsExactly(tuple("views", 3L));
        });
        PolicyStatus shown = policy().get().getStatus();
        assertThat(List.of(
                        shown.getQueues().get(0).getOldestDueTime(),
                        shown.getWriteBehind().get(0).getOldestPendingTime()))
                .allSatisfy(time ->
                        assertThat(Instant.parse(time)).isBetween(Instant.now().minusSeconds(120), Instant.now()));
        assertThat(Serialization.asJson(shown)).doesNotContain(SECRET);

        String settled = Serialization.asJson(policy().get());
        Gauge age = world.metrics()
                .get("redtier.policy.queue.age.seconds")
                .tag("namespace", namespace)
                .gauge();
        double before = age.value();
        eventually().until(() -> age.value(), seen -> seen >= before + 2);
        assertThat(Serialization.asJson(policy().get())).isEqualTo(settled);

        policy().delete();
        world.eventually("the metrics are removed", () -> assertThat(world.metrics()
                        .find("redtier.policy.queue.jobs")
                        .tag("namespace", namespace)
                        .meters())
                .isEmpty());
    }

    @Test
    void showsThatTheRateHoldsJobsBack() throws IOException {
        start("throttled", "rate: {limit: 1, window: 1h}");
        mails.addAll(List.of(NewJob.of("a"), NewJob.of("b").withId("b")));
        mails.work(job -> {});

        awaitStatus(status -> assertThat(status.getQueues())
                .extracting("waiting", "throttled")
                .containsExactly(tuple(1L, true)));
        assertThat(world.metrics()
                        .get("redtier.policy.queue.throttled")
                        .tag("namespace", namespace)
                        .gauge()
                        .value())
                .isEqualTo(1);

        assertThat(mails.cancel("b")).isTrue();
        awaitStatus(status -> assertThat(status.getQueues())
                .extracting("waiting", "throttled")
                .containsExactly(tuple(0L, null)));
    }

    @Test
    void listsAndDiscardsDeadLettersAndReportsDeletedOnes() throws IOException {
        start("letters", 60);
        kill(62);
        world.event(namespace, "mail", "DeadLettersDeleted", "the queue mails exceeded maxDeadLetters");
        awaitStatus(status -> assertThat(status.getQueues())
                .extracting("dead", "deletedDeadLetters")
                .containsExactly(tuple(60L, 2L)));

        List<DeadLetterStatus> page = ask("list", "0").getDeadLetters();
        assertThat(page).hasSize(50).allSatisfy(letter -> assertThat(letter.getError())
                .isEqualTo("no mailbox at /send?token=***f5"));
        assertThat(ask("list", "50").getDeadLetters()).hasSize(10);
        assertThat(ask("discard", page.get(0).getId()).getProcessed()).isEqualTo(1);
        assertThat(ask("retry", page.get(0).getId()).getProcessed()).isZero();
        assertThat(mails.job(page.get(0).getId())).isEmpty();

        world.edit(policy(), policy -> policy.getSpec().setReportTopKeys(false));
        assertThat(Serialization.asJson(ask("list", ""))).contains("attempts").doesNotContain("job/", "mailbox");
        assertThat(Serialization.asJson(ask("retry", page.get(1).getId())))
                .contains("\"processed\":1")
                .doesNotContain("job/");

        world.edit(
                policy(), policy -> policy.getMetadata().setAnnotations(Map.of("redtier.io/queue", "retry/1/mails")));
        awaitStatus(status -> assertThat(status.getQueueRequest().getError()).contains("malformed"));
        world.edit(policy(), policy -> policy.getMetadata().setAnnotations(Map.of()));
        awaitStatus(status -> assertThat(status.getQueueRequest()).isNull());
    }

    @Test
    void retryingAllContinuesWithAnotherOperatorAndSkipsJobsThatDieAgain() throws IOException {
        start("retries", 10_000);
        kill(3100);
        List<String> runs = new CopyOnWriteArrayList<>();
        mails.work(job -> {
            runs.add(job.id());
            throw new DoNotRetryException("still no mailbox");
        });

        String request = request("retry-all", "");
        eventually().pollInterval(Duration.ofMillis(10)).until(() -> !runs.isEmpty());
        world.restartOperator(() -> world.eventually(
                "the retried jobs die again",
                () -> assertThat(mails.stats().dead()).isEqualTo(3100)));

        assertThat(answer(request).getProcessed()).isEqualTo(3100);
        world.eventually(
                "all have died again", () -> assertThat(mails.stats().dead()).isEqualTo(3100));
        assertThat(runs).hasSize(3100).doesNotHaveDuplicates();
        world.event(namespace, "mail", "DeadLettersRetried", "retried 3100 dead letters");
    }

    @Test
    void publishesAndShowsAPause() throws IOException {
        start("pause", 10_000);
        world.edit(policy(), policy -> policy.getSpec().getQueues().get("mails").setPaused(true));
        world.eventually("the pause is published", () -> assertThat(
                        world.document(namespace).queues().get("mails").paused())
                .isTrue());
        awaitStatus(
                status -> assertThat(status.getQueues()).extracting("paused").containsExactly(true));
    }

    private void kill(int count) {
        mails.addAll(IntStream.range(0, count)
                .mapToObj(i -> NewJob.of(SECRET).withId("job/" + i))
                .toList());
        try (Workers workers = mails.work(job -> {
            throw new DoNotRetryException("no mailbox at /send?token=hunter2");
        })) {
            world.eventually("all jobs are dead", () -> assertThat(mails.stats())
                    .extracting("waiting", "running")
                    .containsOnly(0L));
        }
    }

    private Resource<CachePolicy> policy() {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName("mail");
    }

    private void awaitStatus(Consumer<PolicyStatus> assertion) {
        world.eventually(
                "the status",
                () -> assertThat(policy().get().getStatus()).isNotNull().satisfies(assertion));
    }

    private String request(String action, String argument) {
        String name = action + "/" + BigDecimal.valueOf(System.currentTimeMillis() + 1, 3) + "/mails";
        world.edit(policy(), policy -> policy.getMetadata()
                .setAnnotations(Map.of("redtier.io/queue", name + "/" + argument)));
        return name;
    }

    private QueueRequestStatus answer(String request) {
        awaitStatus(status -> assertThat(status.getQueueRequest())
                .isNotNull()
                .matches(answer -> request.equals(answer.getRequest()) && answer.getCompletionTime() != null));
        return policy().get().getStatus().getQueueRequest();
    }

    private QueueRequestStatus ask(String action, String argument) {
        return answer(request(action, argument));
    }
}
