package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.document.LimitEntry.Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code spec.suspend} during an incident, and after it. */
@ExtendWith(PolicyWorldExtension.class)
class SuspendedPolicyMockTest {

    private static final String NAMESPACE = "incident";

    private final PolicyWorld world;

    SuspendedPolicyMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void isSwitchedOffAndOnAgainWhileAppsRun() {
        world.objects().shop(NAMESPACE);
        world.objects().limitPolicy(NAMESPACE, "per-ip", 100);
        awaitMode(Mode.Enforce);

        suspend(true);
        awaitMode(Mode.Shadow);
        assertThat(world.condition(RateLimitPolicy.class, NAMESPACE, "per-ip", "Suspended", "SpecSuspend"))
                .endsWith("Set suspend: false to enforce them again")
                .hasSizeLessThanOrEqualTo(200);
        world.event(NAMESPACE, "per-ip", "Suspended", "allow all requests");

        suspend(false);
        awaitMode(Mode.Enforce);
        world.eventually("the status says nothing of it any more", () -> assertThat(Conditions.find(
                        world.client()
                                .resources(RateLimitPolicy.class)
                                .inNamespace(NAMESPACE)
                                .withName("per-ip")
                                .get()
                                .getStatus()
                                .getConditions(),
                        "Suspended"))
                .isEmpty());
    }

    private void suspend(boolean value) {
        world.edit(
                world.client()
                        .resources(RateLimitPolicy.class)
                        .inNamespace(NAMESPACE)
                        .withName("per-ip"),
                policy -> policy.getSpec().setSuspend(value));
    }

    /** In Redis, from where instances of all versions take it. */
    private void awaitMode(Mode mode) {
        world.eventually("the limit is in mode " + mode, () -> {
            assertThat(world.inRedis(NAMESPACE)).isNotNull();
            assertThat(world.inRedis(NAMESPACE).limits().get("per-ip").mode()).isEqualTo(mode);
        });
    }
}
