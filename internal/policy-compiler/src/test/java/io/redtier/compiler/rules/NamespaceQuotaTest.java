package io.redtier.compiler.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class NamespaceQuotaTest {

    private static final int POLICIES = 3;
    private static final long BYTES = 100;

    private final NamespaceQuota quota = new NamespaceQuota(POLICIES, BYTES);

    private static PolicyId id(String name) {
        return new PolicyId(PolicyKind.CACHE, "shop", name);
    }

    private static Instant minute(int age) {
        return Instant.EPOCH.plusSeconds(60L * age);
    }

    @Test
    void theOldestAreReadInWhateverOrderTheyAreSeen() {
        assertThat(quota.put(id("d"), minute(4), 1)).isEmpty();
        assertThat(quota.put(id("b"), minute(2), 1)).isEmpty();
        assertThat(quota.put(id("c"), minute(3), 1)).isEmpty();
        assertThat(quota.excess(id("d"))).isEmpty();

        assertThat(quota.put(id("a"), minute(1), 1)).containsExactly(id("d"));

        assertThat(quota.excess(id("d"))).hasValueSatisfying(message -> assertThat(message)
                .contains("namespace shop has more than 3 policies", "delete some", "REDTIER_POLICY_NAMESPACE_POLICIES")
                .hasSizeLessThanOrEqualTo(200));
        assertThat(quota.excess(id("c"))).isEmpty();
    }

    @Test
    void whoWaitsIsReadWhenAnOlderOneGoes() {
        for (int i = 1; i <= 5; i++) {
            quota.put(id("p" + i), minute(i), 1);
        }
        assertThat(quota.remove(id("p5"))).isEmpty();
        assertThat(quota.remove(id("p1"))).containsExactly(id("p4"));
        assertThat(quota.excess(id("p4"))).isEmpty();
    }

    @Test
    void specsHaveRoomTogetherAndOneThatGrowsTakesThatOfTheNewest() {
        quota.put(id("a"), minute(1), 60);
        quota.put(id("b"), minute(2), 40);
        assertThat(quota.excess(id("b"))).isEmpty();

        assertThat(quota.put(id("a"), minute(1), 61)).containsExactly(id("b"));

        assertThat(quota.excess(id("b"))).hasValueSatisfying(message -> assertThat(message)
                .contains("policies that total more than 100 bytes", "REDTIER_POLICY_NAMESPACE_BYTES")
                .hasSizeLessThanOrEqualTo(200));
        assertThat(quota.put(id("a"), minute(1), 60)).containsExactly(id("b"));
    }

    @Test
    void otherNamespacesNoticeNothing() {
        for (int i = 0; i < 10; i++) {
            quota.put(id("p" + i), minute(i), BYTES);
        }
        PolicyId other = new PolicyId(PolicyKind.RATE_LIMIT, "bank", "newest");

        assertThat(quota.put(other, minute(20), BYTES)).isEmpty();
        assertThat(quota.excess(other)).isEmpty();
    }
}
