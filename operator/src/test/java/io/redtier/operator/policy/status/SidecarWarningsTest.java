package io.redtier.operator.policy.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SidecarWarningsTest {

    private static final Workload HELLO = new Workload("shop", "Deployment", "hello");
    private static final Policy POLICY = PolicyReader.read(Serialization.unmarshal("""
            metadata: {namespace: shop, name: limits, uid: u}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: hello}]
              limits:
                per-user: {algorithm: FixedWindow, rate: {limit: 1, window: 1m}, key: [{from: Principal}]}
                per-ip: {algorithm: FixedWindow, rate: {limit: 1, window: 1m}, key: [{from: ClientIp}]}
            """, RateLimitPolicy.class));

    @Test
    void limitsByPrincipalAreNoneBehindTheSidecar() {
        assertThat(SidecarWarnings.of(POLICY, HELLO, List.of(pod(true, List.of()))))
                .singleElement()
                .asString()
                .startsWith("spec.limits.per-user.key: the sidecar of Deployment shop/hello does not authenticate"
                        + " users");
        assertThat(SidecarWarnings.of(POLICY, HELLO, List.of(pod(false, List.of()))))
                .isEmpty();
    }

    @Test
    void theRateLimitServiceKnowsNoPrincipalEither() {
        assertThat(SidecarWarnings.of(POLICY, RateLimitService.workload("shop"), List.of()))
                .singleElement()
                .asString()
                .startsWith("spec.limits.per-user.key: the rate limit service does not authenticate users");
    }

    @Test
    void mistakesOfAllPodsAreSaidOnce() {
        InjectedPod pod = pod(false, List.of("annotation x: no"));
        assertThat(SidecarWarnings.of(POLICY, HELLO, List.of(pod, pod)))
                .containsExactly("pods of Deployment shop/hello: annotation x: no");
    }

    private static InjectedPod pod(boolean sidecar, List<String> mistakes) {
        return new InjectedPod(HELLO, Map.of(), sidecar, "http", 8080, List.of(), mistakes, null);
    }
}
