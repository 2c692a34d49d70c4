package io.redtier.operator.policy.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PolicyWarningsTest {
    private static final Workload HELLO = new Workload("shop", "Deployment", "hello");

    @Test
    void pathsOfOtherProductsAreNamedWithWhatToWrite() {
        assertThat(PolicyWarnings.of(limits("""
                        a: {algorithm: FixedWindow, rate: {limit: 1, window: 1m}, key: [{from: Principal}],
                            when: {paths: ["/api/.*", "/users/:id", "/orders/*"]}}
                        dots: {algorithm: FixedWindow, rate: {limit: 0, window: 1m}, key: [{from: Principal}],
                            when: {paths: ["/.*"]}}
                        """, true), List.of()))
                .singleElement()
                .satisfies(condition -> {
                    assertThat(condition.type()).isEqualTo("PathsNeverMatch");
                    assertThat(condition.message())
                            .startsWith(
                                    "spec.limits.a.when.paths: \"/api/.*\" is unlikely to match any request path; use"
                                            + " \"/api/**\"; spec.limits.a.when.paths: \"/users/:id\" is unlikely to match any request"
                                            + " path; use \"/users/*\"")
                            .doesNotContain("dots", "/orders");
                });
        Policy caches = PolicyReader.read(Serialization.unmarshal("""
                metadata: {namespace: shop, name: pages, uid: u}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: hello}]
                  keyPrefix: "hello:"
                  caches: {pages: {ttl: 1m, http: {paths: ["/search?q=*"]}}, others: {ttl: 1m}}
                """, CachePolicy.class));
        assertThat(PolicyWarnings.of(caches, List.of()))
                .singleElement()
                .extracting(StatusCondition::message)
                .asString()
                .startsWith("spec.caches.pages.http.paths: \"/search?q=*\" is unlikely to match any request path;"
                        + " use \"/search\"");
    }

    @Test
    void aValueThatWasTakenEarlierAndIsHardlyMeantIsNamedWithWhatToWrite() {
        assertThat(PolicyWarnings.of(limits("""
                        a: {algorithm: FixedWindow, rate: {limit: 1, window: 5ms}, key: [{from: Principal}]}
                        """, true), List.of()))
                .singleElement()
                .satisfies(condition -> {
                    assertThat(condition.type()).isEqualTo("DoubtfulValues");
                    assertThat(condition.message())
                            .startsWith("spec.limits.a.rate.window: use a duration of at least 100ms");
                });
    }

    @Test
    void limitsByAddressBehindAProxyThatIsNotTrustedSayWhomTheyCount() {
        String byAddress = "per-ip: {algorithm: FixedWindow, rate: {limit: 1, window: 1m}, key: [{from: ClientIp}]}";
        List<PublishResult> behind = List.of(publication("10.244.1.7", "10.244.2.7"));

        assertThat(PolicyWarnings.of(limits(byAddress, true), behind))
                .singleElement()
                .satisfies(condition -> {
                    assertThat(condition.type()).isEqualTo("ClientsCountAsOne");
                    assertThat(condition.message())
                            .startsWith(
                                    "spec.limits.per-ip: clients of Deployment shop/hello behind an untrusted proxy")
                            .contains("(10.244.1.7 and others)", "annotation redtier.io/trusted-proxies")
                            .contains("property redtier.filter.trusted-proxies");
                });
        assertThat(PolicyWarnings.of(limits(byAddress, false), behind))
                .as("a policy that is to name nobody")
                .singleElement()
                .extracting(StatusCondition::message)
                .asString()
                .doesNotContain("10.244");
        assertThat(PolicyWarnings.of(limits(byAddress, true), List.of(publication())))
                .isEmpty();
        assertThat(PolicyWarnings.of(limits(byAddress.replace("ClientIp", "Principal"), true), behind))
                .isEmpty();
        assertThat(PolicyWarnings.of(
                        limits(
                                byAddress.replace("ClientIp}]", "Principal}], when: {notClientCidrs: [10.0.0.0/8]}"),
                                true),
                        behind))
                .as("networks look at the same address")
                .hasSize(1);
    }

    private static Policy limits(String limits, boolean topKeys) {
        Policy policy = PolicyReader.read(
                Serialization.unmarshal("""
                metadata: {namespace: shop, name: limits, uid: u}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: hello}]
                  reportTopKeys: %s
                  limits:
                """.formatted(topKeys) + limits.indent(4), RateLimitPolicy.class));
        assertThat(policy.validation().errors()).isEmpty();
        return policy;
    }

    private static PublishResult publication(String... untrusted) {
        return new PublishResult(HELLO, Map.of(), Optional.empty(), Map.of(), Optional.empty())
                .with(
                        new Instances(
                                List.of(new InstanceReport(
                                        "a",
                                        1,
                                        "r",
                                        null,
                                        Map.of(),
                                        Map.of(),
                                        Set.of(),
                                        List.of(untrusted),
                                        Map.of(),
                                        null,
                                        Set.of(),
                                        Map.of(),
                                        List.of(),
                                        List.of())),
                                List.of()),
                        false,
                        Duration.ofMinutes(1));
    }
}
