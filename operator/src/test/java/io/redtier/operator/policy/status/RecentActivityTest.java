package io.redtier.operator.policy.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.redtier.compiler.requests.PurgeRequest;
import io.redtier.compiler.routes.Attachment;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.Targets;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.policy.LimitStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.CurrentReports;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.contract.InstanceReport.LimitCounts;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public class RecentActivityTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final PolicyId LIMITS = new PolicyId(PolicyKind.RATE_LIMIT, "shop", "limits");
    private static final PolicyDocument DOCUMENT = PolicyDocument.of(
                    new Workload("shop", "Deployment", "catalog"),
                    Map.of(),
                    Map.of(
                            "pages",
                            CacheEntry.builder("shop/shop", "web:", Duration.ofMinutes(1))
                                    .policy("shop/limits")
                                    .build()),
                    Map.of(),
                    Map.of(
                            "mine",
                            limit("shop/limits"),
                            "theirs",
                            limit("shop/others"),
                            "per-key",
                            limit("shop/limits").toBuilder()
                                    .key(List.of(new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.Header, "X-API-Key")))
                                    .build()))
            .withGeneration(3);

    @Test
    void addsUpWhatInstancesDidForThisPolicyInTwoDigits() {
        PolicyStatus status = show(
                null,
                NOW,
                report(Map.of(
                        "mine", new LimitCounts(1200, 3, 0, Map.of()), "theirs", new LimitCounts(1, 1, 1, Map.of()))),
                report(Map.of(
                        "mine", new LimitCounts(34, 1, 99, Map.of()), "gone", new LimitCounts(1, 1, 1, Map.of()))));

        assertThat(status.getLimits()).singleElement().satisfies(limit -> {
            assertThat(limit.getName()).isEqualTo("mine");
            assertThat(limit.getAllowed()).isEqualTo(1200);
            assertThat(limit.getRejected()).isEqualTo(4);
            assertThat(limit.getShadowRejected()).isEqualTo(99);
            assertThat(limit.getLastReported()).isEqualTo("2026-03-01T12:00:00Z");
        });
        assertThat(status.getCaches()).isNull();
    }

    @Test
    void isWrittenOnceAMinuteAndOnlyIfItChanges() {
        PolicyStatus first = show(null, NOW, report(Map.of("mine", new LimitCounts(10, 0, 0, Map.of()))));
        InstanceReport busier = report(Map.of("mine", new LimitCounts(20, 0, 0, Map.of())));

        assertThat(show(first, NOW.plusSeconds(59), busier).getLimits()).isEqualTo(first.getLimits());
        PolicyStatus second = show(first, NOW.plusSeconds(60), busier);
        assertThat(second.getLimits()).extracting(LimitStatus::getAllowed).containsExactly(20L);
        assertThat(show(second, NOW.plusSeconds(600), busier).getLimits()).isEqualTo(second.getLimits());
    }

    @Test
    void allocationPerInstanceBarelyGrowsWithTheFleet() {
        // The first call loads classes.
        assertThat(bytesPerInstance(100)).isPositive();

        assertThat(bytesPerInstance(1000)).isLessThan(3 * bytesPerInstance(100));
    }

    private long bytesPerInstance(int instances) {
        InstanceReport[] reports = new InstanceReport[instances];
        for (int i = 0; i < instances; i++) {
            reports[i] = report(Map.of("mine", new LimitCounts(0, 2, 0, Map.of("a" + i, 1L, "shared", 1L))));
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        PolicyStatus status = show(null, NOW, reports);
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(status.getLimits().get(0).getTopKeys().get(0).getRejected()).isEqualTo(instances);
        return bytes / instances;
    }

    @Test
    void showsNothingWhileNothingWasUsed() {
        assertThat(show(null, NOW, report(Map.of())).getLimits()).isNull();
    }

    @Test
    void namesWhomInstancesRejectedMostTogether() {
        InstanceReport one = report(Map.of("mine", new LimitCounts(0, 9, 0, Map.of("a", 5L, "b", 3L, "c", 1L))));
        InstanceReport other =
                report(Map.of("mine", new LimitCounts(0, 9, 0, Map.of("b", 3L, "d", 1L, "e", 2L, "f", 1L))));

        assertThat(show(null, NOW, one, other).getLimits().get(0).getTopKeys())
                .extracting(key -> key.getKey() + " " + key.getRejected())
                .containsExactly("b 6", "a 5", "e 2", "c 1", "d 1");
    }

    @Test
    void namesNobodyWhereThatIsNotWantedNotEvenThePreviousOnes() {
        InstanceReport report = report(Map.of("mine", new LimitCounts(0, 9, 0, Map.of("10.0.0.1", 5L))));
        PolicyStatus before = show(null, NOW, report);
        assertThat(before.getLimits().get(0).getTopKeys()).isNotEmpty();

        PolicyStatus after = show(policy(false), before, NOW.plusSeconds(1), report);

        assertThat(after.getLimits()).singleElement().satisfies(limit -> {
            assertThat(limit.getTopKeys()).isNull();
            assertThat(limit.getRejected()).isEqualTo(9);
        });
    }

    @Test
    void addsUpASubjectThatOnlySomeInstancesMask() {
        InstanceReport plain = report(Map.of("per-key", new LimitCounts(0, 9, 0, Map.of("hunter2", 5L))));
        InstanceReport masked = report(Map.of("per-key", new LimitCounts(0, 9, 0, Map.of("***f5", 3L))));

        assertThat(show(null, NOW, plain, masked).getLimits().get(0).getTopKeys())
                .extracting(key -> key.getKey() + " " + key.getRejected())
                .containsExactly("***f5 8");
    }

    @Test
    void masksTheStoredSubjectsWithinTheMinute() {
        PolicyStatus stored = show(null, NOW, report(Map.of("per-key", new LimitCounts(0, 9, 0, Map.of("a", 5L)))));
        stored.getLimits().get(0).getTopKeys().get(0).setKey("hunter2");

        assertThat(show(stored, NOW.plusSeconds(1)).getLimits().get(0).getTopKeys())
                .extracting("key")
                .containsExactly("***f5");
    }

    @Test
    void masksReportedAndStoredHotKeys() {
        Policy caches = policy(new PolicyId(PolicyKind.CACHE, "shop", "limits"), true);
        CacheCounts counts =
                new CacheCounts(9, 0, 0, 0, 0, Map.of(), Map.of("/a?token=hunter2", 9L), 0, 0, 0, 0, 0, false);
        InstanceReport report = CurrentReports.of("a", 3, DOCUMENT.revision(), null, Map.of("pages", counts), Map.of());

        PolicyStatus stored = show(caches, null, NOW, report);
        assertThat(stored.getCaches().get(0).getHotKeys()).extracting("key").containsExactly("/a?token=***f5");

        stored.getCaches().get(0).getHotKeys().get(0).setKey("/b?token=hunter2");
        assertThat(show(caches, stored, NOW.plusSeconds(1)).getCaches().get(0).getHotKeys())
                .extracting("key")
                .containsExactly("/b?token=***f5");
    }

    private static PolicyStatus show(PolicyStatus before, Instant now, InstanceReport... reports) {
        return show(policy(true), before, now, reports);
    }

    private static Policy policy(boolean topKeys) {
        return policy(LIMITS, topKeys);
    }

    private static Policy policy(PolicyId id, boolean topKeys) {
        return new Policy(
                id,
                new Policy.Metadata("uid", 1, NOW, false),
                new Targets(List.of(), Map.of()),
                Attachment.NONE,
                List.of(),
                PolicyPart.EMPTY,
                new Policy.Validation(Accepted.ACCEPTED, List.of(), List.of()),
                new Policy.Options(topKeys, null, false, PurgeRequest.NONE, "", ""));
    }

    private static PolicyStatus show(Policy policy, PolicyStatus before, Instant now, InstanceReport... reports) {
        PolicyStatus status = new PolicyStatus();
        PublishResult result = new PublishResult(
                        DOCUMENT.workload(), Map.of(), Optional.of(DOCUMENT), Map.of(), Optional.empty())
                .with(new Instances(List.of(reports), List.of()), false, Duration.ofSeconds(30));
        RecentActivity.show(policy, List.of(result), before, status, now);
        return status;
    }

    private static InstanceReport report(Map<String, LimitCounts> limits) {
        return CurrentReports.of("a", 3, DOCUMENT.revision(), null, Map.of(), limits);
    }

    public static LimitEntry limit(String policy) {
        return LimitEntry.builder(
                        "shop/shop",
                        "rl:" + policy.replace('/', ':') + ":x:",
                        LimitEntry.Algorithm.FixedWindow,
                        new LimitEntry.Rate(1, Duration.ofHours(1), null),
                        List.of(new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.ClientIp, null)))
                .policy(policy)
                .when(new LimitEntry.When(List.of(), List.of()))
                .build();
    }
}
