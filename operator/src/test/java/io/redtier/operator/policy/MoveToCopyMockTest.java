package io.redtier.operator.policy;

import static io.redtier.operator.policy.MoveToCopyObjects.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.runtime.Cache;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * A running instance moves from an ExternalRedis to its copy. Both are real servers. The test replicates and promotes the
 * copy, and acts as the kubelet. The scenario migrate covers the same with the relay and real pods.
 */
@ExtendWith(PolicyWorldExtension.class)
class MoveToCopyMockTest {

    private static final String SOURCE = "{kind: ExternalRedis, name: legacy}";
    private static final String COPY = "{name: copy}";
    private static final String DOCUMENT_KEY = KeySchema.policyKey(new Workload(NAMESPACE, "Deployment", "catalog"));

    @TempDir
    Path directory;

    private final PolicyWorld world;
    private final KubernetesClient client;
    private final MoveToCopyObjects objects;

    MoveToCopyMockTest(PolicyWorld world) {
        this.world = world;
        this.client = world.client();
        this.objects = new MoveToCopyObjects(world);
    }

    @Test
    void workInProgressContinuesOnTheCopyAfterThePromotion() throws IOException {
        try (RedisProcess source = start("source", "--repl-diskless-sync-delay", "0");
                RedisProcess copy = start("copy", "--masterauth", PolicyWorld.PASSWORD);
                Jedis onSource = source.connect();
                Jedis onCopy = copy.connect()) {
            onCopy.replicaof(source.host(), 6379);
            objects.createObjects(source, copy);
            objects.cachePolicy(SOURCE);
            objects.limitPolicy(SOURCE);
            world.eventually("both policies are published", () -> assertThat(onSource.get(DOCUMENT_KEY))
                    .contains("\"mails\"", "\"exports\""));
            mount(copy);
            try (Redtier app = Redtier.builder()
                    .policyDirectory(directory.resolve("policy"))
                    .bindingDirectory(directory.resolve("binding"))
                    .commandTimeout(Duration.ofSeconds(10))
                    .retryFor(Duration.ofSeconds(60))
                    .build()) {
                world.condition(NAMESPACE, "data", "Enforced", "Enforced");
                Work work = new Work(app);

                requestTheMove();
                assertThat(app.health().clusters()).containsOnlyKeys(NAMESPACE + "/externalredis.legacy");

                onSource.configSet("min-replicas-to-write", "1000");
                world.eventually("the offsets are equal", () -> assertThat(offset(onCopy))
                        .isEqualTo(offset(onSource)));
                onCopy.replicaofNoOne();
                String lastOnSource = onSource.get(DOCUMENT_KEY);
                // The running job ends while neither Redis accepts its result.
                work.mayFinish.countDown();
                Instant promoted = Instant.now();
                objects.phase(SourcePhase.Promoted);

                world.eventually("the pod is annotated", () -> assertThat(
                                objects.pod().get().getMetadata().getAnnotations())
                        .hasEntrySatisfying("redtier.io/policies-refreshed-at", time -> assertThat(Instant.parse(time))
                                .isAfter(promoted)));
                mount(copy);
                world.condition(NAMESPACE, "data", "Enforced", "Enforced");
                world.condition(RateLimitPolicy.class, NAMESPACE, "limits", "Enforced", "Enforced");
                assertThat(app.health().clusters()).containsOnlyKeys(NAMESPACE + "/copy");
                // Even a source that accepts writes again gets none, and its jobs do not run.
                onSource.configSet("min-replicas-to-write", "0");
                work.assertContinues();
                assertThat(onSource.get(DOCUMENT_KEY)).isEqualTo(lastOnSource);
                assertThat(onSource.keys("catalog:queue:{mails}:job:*")).hasSize(3);

                long generation = world.document(NAMESPACE).generation();
                world.restartOperator();
                int published = world.publications(NAMESPACE);
                world.eventually("the new operator has published", () -> assertThat(world.publications(NAMESPACE))
                        .isGreaterThan(published + 1));
                assertThat(world.document(NAMESPACE).generation()).isEqualTo(generation);
                assertThat(onSource.get(DOCUMENT_KEY)).isEqualTo(lastOnSource);
            } finally {
                client.resources(RedisCluster.class).inNamespace(NAMESPACE).delete();
                client.resources(ExternalRedis.class).inNamespace(NAMESPACE).delete();
            }
        }
        world.assertRightsSuffice();
    }

    private void requestTheMove() {
        world.objects().deployment(NAMESPACE, "other");
        world.objects()
                .cachePolicy(
                        new Workload(NAMESPACE, "Deployment", "other"),
                        "other",
                        COPY,
                        "catalog:products:",
                        "caches: {any: {ttl: 1h}}");
        assertThat(world.condition(NAMESPACE, "other", "Accepted", "Conflicted"))
                .contains("which is already using it");

        objects.cachePolicy(COPY);
        assertThat(world.condition(NAMESPACE, "data", "Accepted", "SourceStillInUse"))
                .contains("RateLimitPolicy " + NAMESPACE + "/limits still uses ExternalRedis");
        objects.limitPolicy(COPY);
        assertThat(world.condition(NAMESPACE, "data", "Accepted", "WaitingForPromotion"))
                .contains("kubectl redtier promote copy");
        assertThat(world.condition(NAMESPACE, "data", "Enforced", "WaitingForPromotion"))
                .contains("an earlier version of this policy is in effect");
        world.condition(NAMESPACE, "data", "Reconciling", "WaitingForPromotion");
        world.condition(RateLimitPolicy.class, NAMESPACE, "limits", "Accepted", "WaitingForPromotion");
    }

    /** What the instance has begun on the source. */
    private final class Work {
        final CountDownLatch mayFinish = new CountDownLatch(1);
        private final List<String> runs = new CopyOnWriteArrayList<>();
        private final Redtier app;
        private final LockHandle lock;
        private final Queue<String> mails;
        private final Cache<String> products;

        Work(Redtier app) {
            this.app = app;
            products = app.cache("products", String.class);
            products.put("1", "lamp");
            app.cache("views", Long.class).put("1", 7L);
            assertThat(app.limiter().check("exports", "ann", 2).allowed()).isTrue();
            lock = app.lock("import").acquire("1");
            mails = app.queue("mails", String.class);
            List.of("a", "b", "c").forEach(mails::add);
            mails.work(job -> {
                runs.add(job.payload());
                mayFinish.await();
            });
            world.eventually("a job runs", () -> assertThat(runs).hasSize(1));
        }

        void assertContinues() {
            assertThat(products.get("1", key -> "loaded again").value()).isEqualTo("lamp");
            assertThat(app.limiter().check("exports", "ann", 2).allowed()).isFalse();

            assertThat(lock.isHeld()).isTrue();
            assertThat(app.lock("import").explain("1").leaseLeft()).isPositive();
            lock.close();
            assertThat(app.lock("import").explain("1").leaseLeft()).isNull();
            try (LockHandle next = app.lock("import").acquire("1")) {
                assertThat(next.fencingToken().orElseThrow())
                        .isGreaterThan(lock.fencingToken().orElseThrow());
            }

            List<Long> written = new CopyOnWriteArrayList<>();
            app.writeBehind("views", Long.class)
                    .flushWith(batch -> batch.changes().forEach(change -> written.add(change.value())));
            world.eventually("the jobs and the change are done", () -> {
                assertThat(mails.stats().waiting() + mails.stats().running()).isZero();
                assertThat(app.writeBehind("views", Long.class).stats().pending())
                        .isZero();
            });
            assertThat(runs).containsExactlyInAnyOrder("a", "b", "c");
            assertThat(written).containsExactly(7L);
        }
    }

    private RedisProcess start(String name, String... arguments) throws IOException {
        return RedisProcess.withPassword(
                Files.createDirectory(directory.resolve(name)), PolicyWorld.PASSWORD, arguments);
    }

    private static String offset(Jedis redis) {
        return redis.info("replication")
                .lines()
                .filter(line -> line.startsWith("master_repl_offset:"))
                .findFirst()
                .orElseThrow();
    }

    /** Writes the Secret and the ConfigMap to files. The copy's address replaces the name of its Service. */
    private void mount(RedisProcess copy) throws IOException {
        Map<String, String> binding = client.secrets()
                .inNamespace(NAMESPACE)
                .withName("deployment-catalog-redtier-binding")
                .get()
                .getData();
        for (Map.Entry<String, String> entry : binding.entrySet()) {
            write("binding", entry.getKey(), Base64.getDecoder().decode(entry.getValue()));
        }
        String published = world.configMap(NAMESPACE).getData().get("policies.json");
        String resolved = published.replace("copy." + NAMESPACE + ".svc", copy.host());
        PolicyDocument document = PolicyDocuments.read(resolved.getBytes(StandardCharsets.UTF_8));
        // A changed document needs a higher generation, or it conflicts with the one in Redis.
        long generation = document.generation() + (resolved.equals(published) ? 0 : 1);
        write("policy", "policies.json", PolicyDocuments.write(document.withGeneration(generation)));
    }

    private void write(String volume, String name, byte[] content) throws IOException {
        Files.move(
                Files.write(directory.resolve("next"), content),
                Files.createDirectories(directory.resolve(volume)).resolve(name),
                StandardCopyOption.ATOMIC_MOVE);
    }
}
