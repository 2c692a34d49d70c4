package io.redtier.operator.policy.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.policy.CacheAdvice;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RecordingStatus;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.operator.policy.PolicyWorldExtension;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The annotation {@code redtier.io/record}, with a library that uses the same Redis. */
@ExtendWith(PolicyWorldExtension.class)
class PolicyRecordingsMockTest {
    private static final String NAMESPACE = "recordings";
    private static final String KEY = RecordingRequest.keyOfCaches("recorded:");

    private final PolicyWorld world;

    @TempDir
    Path binding;

    PolicyRecordingsMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void reportsARecordingAndCancelsAnother() throws IOException {
        world.objects().shop(NAMESPACE);
        world.objects()
                .cachePolicy(NAMESPACE, "catalog", "{name: redis}", "recorded:", "caches: {products: {ttl: 1s}}");
        PolicyDocument document = world.published(NAMESPACE);
        String reports = KeySchema.reportsKey(document.workload());
        try (Redtier app = app(document);
                Jedis redis = world.redis().connect()) {
            world.eventually(
                    "the app reports", () -> assertThat(redis.exists(reports)).isTrue());
            String foreign = "limits:recordings/other 1 99999999999999 1 x";
            redis.hset(reports, RecordingRequest.FIELD, foreign);

            assertThat(ask("1s/1").getError()).contains("from 10s to 24h");

            assertThat(ask("10s/2").getEndTime()).isNotNull();
            world.eventually("the report is complete", () -> {
                for (int key = 0; key < 100; key++) {
                    app.cache("products", String.class).get("k" + key, same -> same);
                }
                assertThat(status().getCompletionTime()).isNotNull();
            });
            RecordingStatus report = status();
            assertThat(report.getNotes()).isNull();
            assertThat(report.getInstances()).isEqualTo(1);
            CacheAdvice advice = report.getCaches().get(0);
            assertThat(advice.getReads()).isPositive();
            assertThat(advice.getChangedReloads()).isZero();
            assertThat(policy().get().getMetadata().getGeneration()).isEqualTo(1);

            assertThat(redis.pttl(KEY)).isPositive();

            ask("1h/3");
            assertThat(redis.hget(reports, RecordingRequest.FIELD)).contains(foreign);
            world.edit(policy(), object -> object.getSpec().setSuspend(true));
            world.eventually("the change is noted", () -> assertThat(status().getNotes())
                    .singleElement()
                    .asString()
                    .contains("changed during the recording"));
            world.edit(policy(), object -> object.getMetadata().setAnnotations(Map.of()));
            world.eventually("the recording is gone", () -> {
                assertThat(status()).isNull();
                assertThat(RecordingRequest.readAll(redis.hget(reports, RecordingRequest.FIELD)))
                        .extracting(RecordingRequest::endMillis)
                        .containsExactly(0L);
            });
        }
    }

    private Redtier app(PolicyDocument document) throws IOException {
        Map.Entry<String, ClusterEntry> redis =
                document.clusters().entrySet().iterator().next();
        String path = redis.getValue().bindingPath();
        Files.writeString(binding.resolve(path + "password"), PolicyWorld.PASSWORD);
        ClusterEntry direct = new ClusterEntry(
                ClusterEntry.Mode.Standalone, List.of(world.redis().host() + ":6379"), null, false, path);
        // The highest generation keeps the published document, whose address does not resolve, from replacing this one.
        return Redtier.builder()
                .document(PolicyDocument.of(
                                document.workload(),
                                Map.of(redis.getKey(), direct),
                                document.caches(),
                                Map.of(),
                                Map.of())
                        .withGeneration(PolicyDocument.HIGHEST_GENERATION))
                .bindingDirectory(binding)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }

    private Resource<CachePolicy> policy() {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(NAMESPACE)
                .withName("catalog");
    }

    private RecordingStatus status() {
        return policy().get().getStatus().getRecording();
    }

    private RecordingStatus ask(String request) {
        world.edit(policy(), object -> object.getMetadata().setAnnotations(Map.of("redtier.io/record", request)));
        world.eventually(
                "the status answers " + request, () -> assertThat(policy().get().getStatus())
                        .extracting("recording.request")
                        .isEqualTo(request));
        return status();
    }
}
