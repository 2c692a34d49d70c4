package io.redtier.operator.policy.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.Acceptance;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.operator.policy.model.ServiceHealth;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UncachedValuesTest {
    private static final Workload SHOP = new Workload("shop", "Deployment", "catalog");
    private static final Policy POLICY = PolicyReader.read(Serialization.unmarshal("""
            metadata: {namespace: shop, name: catalog, uid: u}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "catalog:"
              caches: {orders: {ttl: 1m}}
            """, CachePolicy.class));

    private static Optional<Condition> condition(Map<String, String> notCached) {
        PolicyDocument document = PolicyDocument.of(
                        SHOP, Map.of(), POLICY.part().caches(), Map.of(), Map.of())
                .withGeneration(1);
        String sent = new InstanceReport(
                        "one",
                        1,
                        document.revision(),
                        null,
                        Map.of(),
                        Map.of(),
                        Set.of(),
                        List.of(),
                        notCached,
                        null,
                        Set.of(),
                        Map.of(),
                        List.of(),
                        List.of())
                .write();
        PublishResult result = new PublishResult(
                        SHOP,
                        Map.of(POLICY.id(), new Decision(Acceptance.accepted(List.of()), InForce.CURRENT)),
                        Optional.of(document),
                        Map.of(),
                        Optional.empty())
                .with(
                        new Instances(List.of(InstanceReport.read(sent).orElseThrow()), List.of()),
                        false,
                        Duration.ofMinutes(1));
        PolicyStatus status = PolicyStatuses.of(
                POLICY, List.of(result), Map.of(), List.of(), ServiceHealth.ABSENT, null, Instant.EPOCH);
        return Conditions.find(status.getConditions(), "ValuesNotCached");
    }

    @Test
    void showsTheReasonThatAnInstanceReports() {
        assertThat(condition(Map.of("orders", "shop.Order.lines is loaded\nlazily")))
                .hasValueSatisfying(condition -> {
                    assertThat(condition.getStatus()).isEqualTo("True");
                    assertThat(condition.getMessage())
                            .isEqualTo("Cache orders does not store some results: shop.Order.lines is loaded lazily.");
                });
    }

    @Test
    void ignoresCachesOfOtherPolicies() {
        assertThat(condition(Map.of())).isEmpty();
        assertThat(condition(Map.of("prices", "shop.Price is a lambda"))).isEmpty();
    }
}
