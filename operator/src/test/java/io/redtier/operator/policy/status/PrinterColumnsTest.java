package io.redtier.operator.policy.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RateLimitPolicy;
import org.junit.jupiter.api.Test;

class PrinterColumnsTest {

    @Test
    void theStatusListsAllTargetsEvenIfNothingIsPublished() {
        assertThat(PolicyStatusSamples.status().getTargets()).isEqualTo("catalog,a-store");
    }

    @Test
    void routesAreListedOnceAndByTheirOwnNames() {
        Policy policy = PolicyReader.read(Serialization.unmarshal("""
                metadata: {namespace: shop, name: limits, uid: u}
                spec:
                  clusterRef: {name: shop}
                  targetRefs:
                    - {kind: Deployment, name: web}
                    - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: api, sectionName: read}
                    - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: api, sectionName: write}
                  limits: {}
                """, RateLimitPolicy.class));
        PolicyStatus status = new PolicyStatus();

        PrinterColumns.addTo(status, policy);

        assertThat(status.getTargets()).isEqualTo("web,api");
    }

    @Test
    void theHitRateWeighsTheCachesByTheirReads() {
        assertThat(hitRate("{reads: 0}, {reads: 100, hitRatePercent: 10}, {reads: 900, hitRatePercent: 90}"))
                .isEqualTo(82);
        assertThat(hitRate("{reads: 0}")).isNull();
    }

    private static Integer hitRate(String caches) {
        PolicyStatus status = Serialization.unmarshal("caches: [" + caches + "]", PolicyStatus.class);
        PrinterColumns.addTo(status, PolicyStatusSamples.POLICY);
        return status.getHitRatePercent();
    }
}
