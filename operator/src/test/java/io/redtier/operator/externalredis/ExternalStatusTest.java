package io.redtier.operator.externalredis;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExternalStatusTest {

    @Test
    void aVersionPastItsEndOfSupportIsOnlyAWarning() {
        List<Condition> old = conditions("7.0.15");

        assertThat(Conditions.find(old, "EndOfSupport").orElseThrow().getMessage())
                .contains("Redis 7.0", "unless your provider");
        assertThat(Conditions.find(old, "Ready").orElseThrow().getStatus()).isEqualTo("True");
        assertThat(Conditions.find(conditions("8.2.1"), "EndOfSupport")).isEmpty();
    }

    private static List<Condition> conditions(String version) {
        Look look = new Look(
                Optional.empty(),
                List.of(new ExternalNodeStatus("redis.example.com:6379", NodeRole.Primary)),
                List.of(InfoReply.parse("redis_version:" + version)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
        return ExternalStatus.of(new ExternalRedis(), look, Instant.parse("2027-01-01T00:00:00Z"))
                .getConditions();
    }
}
