package io.redtier.operator.policy.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.ServiceHealth;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RejectedWritesTest {

    private static final Policy POLICY = PolicyReader.read(Serialization.unmarshal("""
            metadata: {namespace: shop, name: limits, uid: u}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              limits:
                all: {algorithm: FixedWindow, rate: {limit: 2, window: 1m}, key: [{from: ClientIp}]}
            """, RateLimitPolicy.class));

    @Test
    void theStatusSaysThatTheLimitsDoNotApply() {
        assertThat(POLICY.validation().errors()).isEmpty();
        assertThat(enforced("WritesRejected: shop-0 rejects writes that need memory"))
                .contains("at 105% of maxmemory at the latest (onRedisFailure Allow passes all");
        assertThat(enforced("NOREPLICAS Not enough good replicas to write"))
                .startsWith("the limits do not apply while Redis rejects writes (onRedisFailure Allow passes all");
        assertThat(enforced("OOM command not allowed")).startsWith("the limits do not apply");
        assertThat(enforced("NotObserved: this status may be stale")).startsWith("RedisCluster shop/shop");
    }

    private static String enforced(String notReady) {
        Workload workload = new Workload("shop", "Deployment", "catalog");
        PublishResult published = new PublishResult(
                workload,
                Map.of(POLICY.id(), new Decision(PolicyStatusSamples.ACCEPTED, InForce.CURRENT)),
                Optional.of(PolicyDocument.of(workload, Map.of(), Map.of(), Map.of(), Map.of())
                        .withGeneration(1)),
                Map.of(),
                Optional.empty());
        PolicyStatus status = PolicyStatuses.of(
                POLICY,
                List.of(published),
                Map.of(new ClusterId("shop", "shop"), notReady),
                List.of(),
                ServiceHealth.ABSENT,
                null,
                Instant.EPOCH);
        return Enforced.TYPE.findIn(status.getConditions()).orElseThrow().getMessage();
    }
}
