package io.redtier.operator.policy.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.policy.watch.ReadyPods.Host;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is remembered of instances, and when they are asked about again. */
class InstanceReportCacheTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration VERIFY = Duration.ofSeconds(30);
    private static final Host A = new Host("a", "a", true, false, false);
    private static final ClusterId ONE = new ClusterId("shop", "one");
    private static final ClusterId OTHER = new ClusterId("shop", "other");
    private static final PolicyDocument DOCUMENT = PolicyDocument.of(
                    new Workload("shop", "Deployment", "catalog"), Map.of(), Map.of(), Map.of(), Map.of())
            .withGeneration(3);

    private final InstanceReportCache settled = InstanceReportCache.NOTHING
            .waitingFor(DOCUMENT.revision(), NOW.minusSeconds(300))
            .answered(Map.of(ONE, Map.of("a", report(3)), OTHER, Map.of("a", report(2))), true, NOW);

    @Test
    void aRedisThatDoesNotAnswerOnceTakesNoInstanceAway() {
        InstanceReportCache silent = settled.answered(Map.of(), false, NOW.plusSeconds(20));

        assertThat(silent.instances()).isEqualTo(settled.instances());
        assertThat(silent.next(DOCUMENT, NOW.plusSeconds(20), VERIFY))
                .as("asked again soon")
                .isEqualTo(NOW.plusSeconds(25));
        assertThat(silent.answered(Map.of(), false, NOW.plusSeconds(50)).reports())
                .as("30 s after the first query without an answer")
                .isEmpty();
        assertThat(settled.answered(Map.of(ONE, Map.of()), true, NOW.plusSeconds(20))
                        .reports())
                .as("a Redis that answers is believed")
                .isEmpty();
    }

    @Test
    void keepsTheReportsIfTheRegularQueryFails() {
        Instant due = settled.next(DOCUMENT, NOW, VERIFY);
        InstanceReportCache failed = settled.answered(Map.of(), false, due);

        assertThat(failed.instances()).isEqualTo(settled.instances());
        assertThat(failed.next(DOCUMENT, due, VERIFY)).isEqualTo(due.plusSeconds(5));
        assertThat(failed.answered(Map.of(), false, due.plusSeconds(29)).instances())
                .isEqualTo(settled.instances());
    }

    @Test
    void theNewestReportOfAnInstanceCountsAndAllIsWellUntilTheNextLook() {
        assertThat(settled.reports().get("a").generation()).isEqualTo(3);
        assertThat(settled.next(DOCUMENT, NOW, VERIFY)).isEqualTo(NOW.plus(VERIFY));
    }

    @Test
    void aSilentPodIsShownImmediatelyAndAskedForSoon() {
        InstanceReportCache missing =
                settled.compared(settled, "catalog", "2", () -> List.of(A, new Host("b", "b", true, false, false)));

        assertThat(missing.instances().silent()).containsExactly("b");
        assertThat(missing.isFresh(NOW)).isFalse();
        assertThat(missing.waitingFor("another revision", NOW).isFresh(NOW)).isFalse();
        assertThat(missing.next(DOCUMENT, NOW, VERIFY)).isEqualTo(NOW.plusMillis(500));
    }

    @Test
    void firstReportsAreReadOftenOnlyWhilePodsMountTheDocument() {
        InstanceReportCache first = InstanceReportCache.NOTHING.waitingFor(DOCUMENT.revision(), NOW);
        Instant later = NOW.plusSeconds(8);

        assertThat(first.answered(Map.of(), true, NOW).next(DOCUMENT, NOW, VERIFY))
                .isEqualTo(NOW.plusSeconds(2));
        assertThat(first.answered(Map.of(), true, later).next(DOCUMENT, later, VERIFY))
                .isEqualTo(later.plusSeconds(5));
    }

    @Test
    void podsAreListedOnlyAfterAChange() {
        InstanceReportCache listed = settled.compared(settled, "catalog", "1", () -> List.of(A));

        assertThat(listed.mayOverlookPod("1")).isFalse();
        assertThat(listed.mayOverlookPod("2")).isTrue();
        assertThat(listed.compared(listed, "catalog", "1", () -> fail("listed again")))
                .isEqualTo(listed);
    }

    @Test
    void thePodsOfALargeRolloutShareTheirChecks() {
        assertThat(checksDuringRollout(20)).isEqualTo(20);
        assertThat(checksDuringRollout(50)).isEqualTo(10);
        assertThat(checksDuringRollout(500)).isEqualTo(10);
    }

    /** Ten pods become ready per second. */
    private int checksDuringRollout(int pods) {
        Map<String, String> reports = new HashMap<>();
        for (int i = 0; i < pods; i++) {
            reports.put("instance-" + i, report(3));
        }
        InstanceReportCache cache = settled.answered(Map.of(ONE, reports), true, NOW);
        int checks = 0;
        for (int ready = 1; ready <= pods; ready++) {
            Instant now = NOW.plusMillis(100L * ready);
            String version = Integer.toString(ready);
            if (!cache.next(DOCUMENT, now, VERIFY, version).isAfter(now)) {
                cache = cache.answered(Map.of(ONE, reports), true, now)
                        .compared(cache, "catalog", version, () -> List.of(A));
                checks++;
            }
        }
        return checks;
    }

    private static String report(long generation) {
        return new InstanceReport(
                        "a",
                        generation,
                        DOCUMENT.revision(),
                        null,
                        Map.of(),
                        Map.of(),
                        Set.of(),
                        List.of(),
                        Map.of(),
                        null,
                        Set.of(),
                        Map.of(),
                        List.of(),
                        List.of())
                .write();
    }
}
