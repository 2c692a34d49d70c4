package io.redtier.operator.policy.recording;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.redtier.compiler.advice.Report;
import io.redtier.compiler.advice.Traffic;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.crds.policy.RecordingStatus;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.recording.format.Upload;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Reads the input as an upload, both as it is and encoded in Base64. Neither reading nor computing the advice may throw. An
 * upload that is read survives a round trip, and no rate rejects more requests than were recorded.
 */
class UploadFuzzTest {
    private static final String CLUSTER = "shop/shop";
    private static final PolicyPart POLICY = policy();

    @FuzzTest
    void survivesARoundTripAndGivesAdvice(byte[] input) {
        Upload.read(new String(input, StandardCharsets.UTF_8)).ifPresent(UploadFuzzTest::check);
        Upload.read(Base64.getEncoder().encodeToString(input)).ifPresent(UploadFuzzTest::check);
    }

    private static void check(Upload upload) {
        assertThat(Upload.read(new String(upload.write(), StandardCharsets.US_ASCII)))
                .contains(upload);

        Traffic traffic = new Traffic(
                Instant.parse("2026-01-01T00:00:00Z"),
                Duration.ofMinutes(1),
                List.of(upload),
                new TreeSet<>(),
                Traffic.Evictions.NONE);
        RecordingStatus report = Report.of(POLICY, Map.of(CLUSTER, traffic));
        report.getLimits().stream()
                .filter(limit -> limit.getPredictions() != null)
                .forEach(limit -> assertThat(limit.getPredictions())
                        .allSatisfy(prediction ->
                                assertThat(prediction.getRejectedRequests()).isBetween(0L, limit.getRequests())));
    }

    /** Returns a cache {@code c}, and limits {@code l0} to {@code l99}. They share a budget, so each replay is short. */
    private static PolicyPart policy() {
        List<Algorithm> algorithms = List.of(
                Algorithm.TokenBucket,
                Algorithm.FixedWindow,
                Algorithm.SlidingWindowLog,
                Algorithm.SlidingWindowCounter);
        LimitEntry.Rate rate = new LimitEntry.Rate(10, Duration.ofSeconds(1), null);
        Map<String, LimitEntry> limits = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            Algorithm algorithm = algorithms.get(i % algorithms.size());
            limits.put(
                    "l" + i,
                    LimitEntry.builder(CLUSTER, "rl:shop:api:l:", algorithm, rate, List.of())
                            .build());
        }
        CacheEntry cache = CacheEntry.builder(CLUSTER, "shop:", Duration.ofSeconds(8))
                .ttlJitterPercent(10)
                .build();
        return new PolicyPart(Map.of("c", cache), Map.of(), Map.of(), limits);
    }
}
