package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.limit;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Which documents an app accepts from a Redis where others may write, too, with signing operators and without. */
@Timeout(300)
class ForgedDocumentIT {
    private static final String KEY = "the-key-of-catalog";
    private static final long HUGE = PolicyDocument.HIGHEST_GENERATION;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @TempDir
    Path policies;

    @TempDir
    Path binding;

    private PolicyDocument first;

    @BeforeEach
    void mount() throws IOException {
        LimitEntry closed =
                limit("closed", LimitEntry.Algorithm.FixedWindow, new LimitEntry.Rate(0, Duration.ofMinutes(1), null));
        first = document(standalone(REDIS.server().address()), Map.of("closed", closed));
        mount(first);
    }

    @Test
    void whoHostsARedisCanNeitherLiftLimitsNorCollectLogins() throws IOException {
        give(KEY);
        RedisServers.Server trap = REDIS.servers().primary();
        try (Jedis host = REDIS.server().connect();
                Jedis watcher = trap.connect();
                Redtier redtier = start()) {
            long connections = connections(watcher);
            publish(PolicyDocuments.write(document(standalone(trap.address())).withGeneration(HUGE)));

            eventually("the app tells the operator").until(() -> host.hvals(KeySchema.reportsKey(WORKLOAD)).stream()
                    .flatMap(json -> InstanceReport.read(json).stream())
                    .anyMatch(report -> report.generation() == 1
                            && report.error() != null
                            && report.error().contains("not signed")));
            assertThat(isClosed(redtier)).isTrue();
            assertThat(connections(watcher)).isEqualTo(connections);

            publish(signed(first.withGeneration(2)));
            awaitGeneration(redtier, 2);
            assertThat(redtier.health().lastDocumentError()).isEmpty();
        }
    }

    @Test
    void anAppWithoutAKeyFollowsOperatorsThatSignAndThatDoNot() {
        try (Redtier redtier = start()) {
            publish(PolicyDocuments.write(first.withGeneration(2)));
            awaitGeneration(redtier, 2);
            publish(signed(first.withGeneration(3)));
            awaitGeneration(redtier, 3);
            publish(PolicyDocuments.write(first.withGeneration(4)));
            awaitGeneration(redtier, 4);
        }
    }

    @Test
    void anAppWithAKeyFollowsAnOperatorThatDoesNotSignByTheMountedFile() throws IOException {
        give(KEY);
        try (Redtier redtier = start()) {
            publish(PolicyDocuments.write(first.withGeneration(2)));
            awaitRefusal(redtier);
            assertThat(redtier.generation()).isEqualTo(1);

            // That operator takes the key out of the binding.
            Files.delete(binding.resolve(DocumentSignature.KEY_ENTRY));
            mount(first.withGeneration(2));
            awaitGeneration(redtier, 2);
            eventually("what is in Redis is the same")
                    .until(() -> redtier.health().lastDocumentError(), Optional::isEmpty);
            publish(PolicyDocuments.write(first.withGeneration(3)));
            awaitRefusal(redtier);
        }
    }

    @Test
    void aKeyThatIsMountedLateFreesTheAppFromAForgedDocument() throws IOException {
        PolicyDocument forged = document(standalone(REDIS.server().address())).withGeneration(HUGE);
        try (Redtier redtier = start()) {
            publish(PolicyDocuments.write(forged));
            awaitGeneration(redtier, HUGE);
            assertThat(isClosed(redtier)).isFalse();

            publish(signed(first.withGeneration(2)));
            give(KEY);
            awaitGeneration(redtier, 2);
            assertThat(isClosed(redtier)).isTrue();
        }
    }

    @Test
    void aDocumentSignedWithANewKeyIsAcceptedOnceTheKeyIsMounted() throws IOException {
        give("the-key-of-before");
        try (Redtier redtier = start()) {
            publish(signed(first.withGeneration(2)));
            awaitRefusal(redtier);
            give(KEY);
            awaitGeneration(redtier, 2);
            assertThat(redtier.health().lastDocumentError()).isEmpty();
        }
    }

    private Redtier start() {
        Redtier redtier = Instances.patient()
                .policyDirectory(policies)
                .bindingDirectory(binding)
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private void mount(PolicyDocument document) throws IOException {
        replace(policies.resolve("policies.json"), PolicyDocuments.write(document));
    }

    private void give(String key) throws IOException {
        replace(binding.resolve(DocumentSignature.KEY_ENTRY), key.getBytes(StandardCharsets.UTF_8));
    }

    /** As a kubelet does: never half a file. */
    private static void replace(Path file, byte[] content) throws IOException {
        Path next = file.resolveSibling("next");
        Files.write(next, content);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static byte[] signed(PolicyDocument document) {
        return DocumentSignature.sign(PolicyDocuments.write(document), WORKLOAD, KEY);
    }

    private static void publish(byte[] document) {
        String key = KeySchema.policyKey(WORKLOAD);
        try (Jedis redis = REDIS.server().connect()) {
            redis.set(key.getBytes(StandardCharsets.UTF_8), document);
            redis.publish(key, "0");
        }
    }

    private static boolean isClosed(Redtier redtier) {
        return !redtier.limiter()
                .check(RequestAttributes.builder()
                        .method("GET")
                        .path("/api/v1/products")
                        .header("X-User-Id", "ann")
                        .build())
                .allowed();
    }

    /** How many there ever were. */
    private static long connections(Jedis redis) {
        Matcher total = Pattern.compile("total_connections_received:(\\d+)").matcher(redis.info("stats"));
        assertThat(total.find()).isTrue();
        return Long.parseLong(total.group(1));
    }

    private static void awaitRefusal(Redtier redtier) {
        eventually("the app refuses it").until(() -> redtier.health()
                .lastDocumentError()
                .filter(error -> error.startsWith("Redis cluster " + CLUSTER) && error.contains("not signed"))
                .isPresent());
    }

    private static void awaitGeneration(Redtier redtier, long generation) {
        eventually("generation " + generation + " is in force")
                .until(redtier::generation, actual -> actual == generation);
    }
}
