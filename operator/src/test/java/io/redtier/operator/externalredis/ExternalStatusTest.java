package io.redtier.operator.externalredis;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.WorkloadLogins;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.operator.policy.model.ClusterConnection;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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

    @Test
    void eachNewValueOfTheAnnotationRotatesThePasswordsOfWorkloadsOnce() {
        ExternalRedis external = Serialization.unmarshal(
                "metadata: {namespace: shop, name: legacy}\nspec: {mode: Standalone, auth: {secretRef: {name: admin}}}",
                ExternalRedis.class);

        assertThat(rotatedAt(external, WorkloadLogins.Shared, "a", 1)).isEmpty();
        assertThat(rotatedAt(external, WorkloadLogins.Own, "", 2)).isEmpty();
        assertThat(rotatedAt(external, WorkloadLogins.Own, "a", 3)).contains(3L);
        assertThat(rotatedAt(external, WorkloadLogins.Own, "", 4)).contains(3L);
        assertThat(rotatedAt(external, WorkloadLogins.Own, "a", 5)).contains(3L);
        assertThat(rotatedAt(external, WorkloadLogins.Own, "b", 6)).contains(6L);
    }

    private static Optional<Long> rotatedAt(
            ExternalRedis external, WorkloadLogins logins, String request, long second) {
        external.getMetadata().setAnnotations(Map.of("redtier.io/rotate-passwords", request));
        external.setStatus(
                ExternalStatus.of(external, look("8.2.1", Optional.of(logins)), Instant.ofEpochSecond(second)));
        return Optional.ofNullable(ClusterConnection.of(external).passwordRotation())
                .map(change -> change.at().getEpochSecond());
    }

    private static List<Condition> conditions(String version) {
        return ExternalStatus.of(
                        new ExternalRedis(), look(version, Optional.empty()), Instant.parse("2027-01-01T00:00:00Z"))
                .getConditions();
    }

    private static Look look(String version, Optional<WorkloadLogins> logins) {
        return new Look(
                Optional.empty(),
                List.of(new ExternalNodeStatus("redis.example.com:6379", NodeRole.Primary)),
                List.of(InfoReply.parse("redis_version:" + version)),
                Optional.empty(),
                logins,
                Optional.empty(),
                List.of());
    }
}
