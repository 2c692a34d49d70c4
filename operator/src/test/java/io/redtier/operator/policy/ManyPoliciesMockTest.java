package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.testredis.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Many policies of one workload share the work on its document. */
@ExtendWith(PolicyWorldExtension.class)
@Slow
record ManyPoliciesMockTest(PolicyWorld world) {

    private static final int POLICIES = 20;
    private static final int VERIFICATIONS = 3;

    @Test
    void theirDocumentIsMadeAboutAsOftenAsThatOfOnePolicyAndFollowsEach() {
        PolicyObjects objects = world.objects();
        objects.shop("alone");
        objects.limitPolicy("alone", "limit", 100);
        objects.shop("crowd");
        for (int i = 0; i < POLICIES; i++) {
            objects.limitPolicy("crowd", "limit-" + i, 100);
        }
        for (int i = 0; i < POLICIES; i++) {
            world.condition(RateLimitPolicy.class, "crowd", "limit-" + i, "Enforced", "NotReported");
        }
        long generation = world.published("crowd").generation();

        int alone = world.publications("alone");
        int crowd = world.publications("crowd");
        world.eventually("both are verified again and again", () -> {
            assertThat(world.publications("alone") - alone).isGreaterThanOrEqualTo(VERIFICATIONS);
            assertThat(world.publications("crowd") - crowd).isGreaterThanOrEqualTo(VERIFICATIONS);
        });

        int ofCrowd = world.publications("crowd") - crowd;
        assertThat(ofCrowd).isLessThan(POLICIES / 4 * (world.publications("alone") - alone));
        objects.limitPolicy("crowd", "limit-7", 7);
        assertThat(world.published("crowd", generation + 1)
                        .limits()
                        .get("limit-7")
                        .rate()
                        .limit())
                .isEqualTo(7);
    }
}
