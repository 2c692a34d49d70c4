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
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WithheldResponsesTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final Workload HELLO = new Workload("shop", "Deployment", "hello");
    private static final String UNDECIDED = "{paths: [\"/**\"]}";

    private static Policy policy(String http) {
        return PolicyReader.read(Serialization.unmarshal("""
                metadata: {namespace: shop, name: hello, uid: u}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: hello}]
                  keyPrefix: "hello:"
                  caches:
                    pages: {ttl: 1m, http: %s}
                    products: {ttl: 1m}
                """.formatted(http), CachePolicy.class));
    }

    /** @param withheld the responses to requests with cookies in the last minute, of 100 requests for pages */
    private static PolicyStatus status(Policy policy, long withheld, PolicyStatus before) {
        return status(policy, 100, withheld == 0 ? Map.of() : Map.of("cookie", withheld), before);
    }

    private static PolicyStatus status(
            Policy policy, long requests, Map<String, Long> withheldBy, PolicyStatus before) {
        assertThat(policy.validation().errors()).isEmpty();
        PolicyDocument document = PolicyDocument.of(
                        HELLO, Map.of(), policy.part().caches(), Map.of(), Map.of())
                .withGeneration(1);
        InstanceReport report = new InstanceReport(
                "one",
                1,
                document.revision(),
                null,
                Map.of(
                        "pages",
                        new CacheCounts(0, requests, 0, 0, 0, withheldBy, Map.of(), 0, 0, 0, 0, 0, false),
                        "products",
                        new CacheCounts(1, 1, 1, 0, 5, Map.of("cookie", 5L), Map.of(), 0, 0, 0, 0, 0, false)),
                Map.of(),
                Set.of(),
                List.of(),
                Map.of(),
                null,
                Set.of(),
                Map.of(),
                List.of(),
                List.of());
        PublishResult result = new PublishResult(
                        HELLO,
                        Map.of(policy.id(), new Decision(Acceptance.accepted(List.of()), InForce.CURRENT)),
                        Optional.of(document),
                        Map.of(),
                        Optional.empty())
                .with(new Instances(List.of(report), List.of()), false, Duration.ofMinutes(1));
        return PolicyStatuses.of(policy, List.of(result), Map.of(), List.of(), ServiceHealth.ABSENT, before, NOW);
    }

    private static Optional<Condition> condition(PolicyStatus status) {
        return Conditions.find(status.getConditions(), "ResponsesNotCached");
    }

    @Test
    void saysWhatIsNotCachedFromWhenItHappensUntilThePolicyDecides() {
        PolicyStatus quiet = status(policy(UNDECIDED), 0, null);
        assertThat(condition(quiet)).isEmpty();

        PolicyStatus warned = status(policy(UNDECIDED), 3, quiet);
        assertThat(condition(warned)).hasValueSatisfying(condition -> {
            assertThat(condition.getStatus()).isEqualTo("True");
            assertThat(condition.getReason()).isEqualTo("NotMarkedByApp");
            assertThat(condition.getMessage())
                    .contains(
                            "with Cookie are", "Cache-Control: public", "set All in spec.caches.pages.http.cacheMode;");
        });
        assertThat(Conditions.find(warned.getConditions(), "Accepted")
                        .orElseThrow()
                        .getStatus())
                .isEqualTo("True");
        assertThat(condition(status(policy(UNDECIDED), 0, warned)))
                .as("it does not come and go with the requests")
                .isEqualTo(condition(warned));

        for (String mode : List.of("OriginHeaders", "Anonymous", "All")) {
            Policy decided = policy("{paths: [\"/**\"], cacheMode: " + mode + "}");
            assertThat(condition(status(decided, 3, warned))).as(mode).isEmpty();
        }
    }

    @Test
    void namesFrequentUnknownHeadersUntilTheyAreDeclaredOrGone() {
        Policy anonymous = policy("{paths: [\"/**\"], cacheMode: Anonymous}");
        Map<String, Long> headers = Map.of("x-edge", 90L, "x-app", 10L, "x-rare", 9L, "cookie", 10L, "no name", 50L);

        PolicyStatus warned = status(anonymous, 100, headers, null);

        assertThat(condition(warned)).hasValueSatisfying(condition -> {
            assertThat(condition.getReason()).isEqualTo("UnknownHeaders");
            assertThat(condition.getMessage())
                    .contains("user: x-app, x-edge in spec.caches.pages.", "http.neutralHeaders");
        });
        assertThat(condition(status(anonymous, 0, Map.of(), warned)))
                .as("without requests")
                .isEqualTo(condition(warned));
        assertThat(condition(status(anonymous, 100, Map.of(), warned)))
                .as("without the headers")
                .isEmpty();
        Policy declared = policy("{paths: [\"/**\"], neutralHeaders: [X-Edge], vary: [X-App]}");
        assertThat(condition(status(declared, 100, Map.of("x-edge", 90L, "x-app", 10L), warned)))
                .isEmpty();
    }

    @Test
    void namesOnlyTheIdentityHeadersThatRequestsHaveHad() {
        Policy policy = policy("{paths: [\"/**\"], identityHeaders: [X-User-Id, X-Tenant]}");

        PolicyStatus header = status(policy, 100, Map.of("x-user-id", 3L), null);
        assertThat(condition(header).orElseThrow().getMessage()).contains("requests with X-User-Id are");

        PolicyStatus cookie = status(policy, 100, Map.of("cookie", 3L), header);
        assertThat(condition(cookie).orElseThrow().getMessage()).contains("requests with Cookie, X-User-Id are");
        assertThat(condition(status(policy, 100, Map.of(), cookie))).isEqualTo(condition(cookie));
        assertThat(condition(status(policy(UNDECIDED), 100, Map.of(), header)))
                .as("after the header is removed from the policy")
                .isEmpty();
    }
}
