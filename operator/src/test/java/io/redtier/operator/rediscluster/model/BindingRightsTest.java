package io.redtier.operator.rediscluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.BindingUser;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.TestConditions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BindingRightsTest {

    private static final StatusCondition READY = TestConditions.isTrue("Ready", "Serving", "shop-0 takes writes");
    private static final Optional<String> NO_SECRET = Optional.empty();
    private static final Optional<String> CLIENT = Optional.of(ClientUser.NAME);
    private static final Optional<String> DEFAULT = Optional.of("default");

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void aNewRedisClusterHasTheUserForAppsWhateverIsMissingMeanwhile() {
        assertThat(BindingRights.isClient(cluster, NO_SECRET)).isTrue();
        assertThat(look(NO_SECRET)).isEqualTo("False NotApplied");
        assertThat(BindingRights.isClient(cluster, NO_SECRET))
                .as("the spec could not be applied yet")
                .isTrue();
        assertThat(look(CLIENT)).isEqualTo("True Client");
        assertThat(BindingRights.isClient(cluster, NO_SECRET))
                .as("somebody has deleted the Secret")
                .isTrue();
    }

    @Test
    void oneOfAnEarlierOperatorKeepsTheAdministratorUntilTheSpecSaysOtherwise() {
        remember(READY);

        assertThat(look(DEFAULT)).isEqualTo("False BindingUnrestricted");
        assertThat(BindingRights.condition(cluster, DEFAULT).message())
                .contains("spec.auth.bindingUser to Client")
                .hasSizeLessThanOrEqualTo(200);
        assertThat(BindingRights.isClient(cluster, NO_SECRET))
                .as("somebody has deleted the Secret")
                .isFalse();

        cluster.getSpec().getAuth().setBindingUser(BindingUser.Client);
        assertThat(look(DEFAULT)).isEqualTo("False NotApplied");
        assertThat(look(CLIENT)).isEqualTo("True Client");
        cluster.getSpec().getAuth().setBindingUser(null);
        assertThat(look(CLIENT)).isEqualTo("True Client");
    }

    @Test
    void whatAnEarlierOperatorWroteAfterThisOneStays() {
        look(CLIENT);
        remember(READY); // it knows no such condition

        assertThat(look(DEFAULT)).isEqualTo("False BindingUnrestricted");
    }

    @Test
    void theAdministratorIsThereOnRequest() {
        cluster.getSpec().getAuth().setBindingUser(BindingUser.Administrator);

        assertThat(look(DEFAULT)).isEqualTo("False Administrator");
        cluster.getSpec().getAuth().setBindingUser(null);
        assertThat(look(DEFAULT)).isEqualTo("False BindingUnrestricted");
    }

    /** Writes the condition into the status, as a reconciliation does. */
    private String look(Optional<String> bound) {
        StatusCondition condition = BindingRights.condition(cluster, bound);
        remember(READY, condition);
        return condition.truth().text() + " " + condition.reason();
    }

    private void remember(StatusCondition... conditions) {
        RedisClusterStatus status = new RedisClusterStatus();
        status.setConditions(Conditions.merge(List.of(), List.of(conditions), 1L, Instant.EPOCH));
        cluster.setStatus(status);
    }
}
