package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.kubectl.command.Program.Result;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands that show the state of policies. */
class PolicyStatusMockTest extends CommandFixture {

    private static final String ON_SHOP = "{name: shop}";
    private static final String ACCEPTED = condition("Accepted", "True", "Accepted");
    private static final String ENFORCED = ACCEPTED + condition("Enforced", "True", "Enforced");
    private static final String REJECTED =
            condition("Accepted", "False", "Conflicted") + condition("Enforced", "False", "NotAccepted");

    @AfterEach
    void deletePoliciesAndLeases() {
        for (String namespace : List.of("default", "kube-system")) {
            client().resources(CachePolicy.class).inNamespace(namespace).delete();
            client().resources(RateLimitPolicy.class).inNamespace(namespace).delete();
            client().leases().inNamespace(namespace).delete();
        }
    }

    @Test
    void listsPoliciesBelowTheirRedisClusterAndExitsWith3ForARejectedOne() throws IOException {
        cachePolicy("default", "catalog", ON_SHOP, ENFORCED);
        Result healthy = kubectl.run("status");
        assertThat(healthy.out()).endsWith("└─ CachePolicy default/catalog  Enforced\n");
        assertThat(healthy.exitCode()).isZero();

        rateLimitPolicy("catalog", REJECTED);

        Result status = kubectl.run("status");
        assertThat(status.out()).startsWith("default/shop  Sentinel  Ready\n").endsWith("""
                ├─ CachePolicy default/catalog  Enforced
                └─ RateLimitPolicy default/catalog  Rejected (Conflicted): about Conflicted
                """);
        assertThat(status.exitCode()).isEqualTo(3);
        Result json = kubectl.run("status", "shop", "-o", "json");
        assertThat(json.exitCode()).isEqualTo(3);
        assertThat(new ObjectMapper().readTree(json.out())).singleElement().satisfies(cluster -> {
            assertThat(cluster.path("ready").asBoolean()).isTrue();
            assertThat(cluster.path("policies").findValuesAsText("phase")).containsExactly("Enforced", "Rejected");
        });
    }

    @Test
    void aPolicyWithoutAShownRedisClusterCountsUnlessARedisClusterIsNamed() throws IOException {
        cachePolicy("default", "typo", "{name: shpo}", condition("Accepted", "False", "ClusterNotFound"));
        cachePolicy("default", "external", "{name: shop, kind: ExternalRedis}", ENFORCED);

        Result status = kubectl.run("status");
        assertThat(status.out().lines())
                .contains(
                        "CachePolicy default/external  Enforced",
                        "CachePolicy default/typo  Rejected (ClusterNotFound): about ClusterNotFound");
        assertThat(status.exitCode()).isEqualTo(3);
        JsonNode json =
                new ObjectMapper().readTree(kubectl.run("status", "-o", "json").out());
        assertThat(json.findValuesAsText("kind")).containsExactly("RedisCluster", "CachePolicy", "CachePolicy");

        Result named = kubectl.run("status", "shop");
        assertThat(named.out()).doesNotContain("CachePolicy");
        assertThat(named.exitCode()).isZero();
    }

    @Test
    void aPolicyOfAnotherNamespaceCountsThereAndInAllNamespaces() {
        cachePolicy("kube-system", "tenant", "{name: shop, namespace: default}", REJECTED);

        assertThat(kubectl.run("status").exitCode()).isZero();
        Result tenant = kubectl.run("status", "-n", "kube-system");
        assertThat(tenant.out()).startsWith("CachePolicy kube-system/tenant  Rejected");
        assertThat(tenant.exitCode()).isEqualTo(3);
        Result all = kubectl.run("status", "-A");
        assertThat(all.out()).containsOnlyOnce("tenant").contains("└─ CachePolicy kube-system/tenant  Rejected");
        assertThat(all.exitCode()).isEqualTo(3);
    }

    @Test
    void aPolicyThatIsNotRejectedLeavesTheExitCodeAt0() {
        cachePolicy("default", "loading", ON_SHOP, ACCEPTED + condition("Enforced", "False", "NotYetLoaded"));
        cachePolicy("default", "moving", ON_SHOP, condition("Accepted", "False", "WaitingForPromotion"));
        cachePolicy("default", "new", ON_SHOP, "");
        cachePolicy("default", "suspended", ON_SHOP, ENFORCED + condition("Suspended", "True", "SpecSuspend"));

        Result status = kubectl.run("status");

        assertThat(status.out()).endsWith("""
                ├─ CachePolicy default/loading  Accepted (NotYetLoaded): about NotYetLoaded
                ├─ CachePolicy default/moving  Pending (WaitingForPromotion): about WaitingForPromotion
                ├─ CachePolicy default/new  Pending: the operator has not reconciled this policy yet
                └─ CachePolicy default/suspended  Enforced
                   └─ Suspended; see: kubectl redtier explain policy suspended -n default
                """);
        assertThat(status.exitCode()).isZero();
    }

    @Test
    void aUserWhoMayNotListOneKindOfPolicyGetsANoteAndTheOtherKind() throws IOException {
        cachePolicy("default", "hidden", ON_SHOP, REJECTED);
        rateLimitPolicy("visible", ENFORCED);

        try (DenyingProxy proxy = new DenyingProxy(client(), "/cachepolicies")) {
            Result status = new Program(proxy.kubeconfig(folder)).run("status");

            assertThat(status.err()).startsWith("note: no CachePolicy is checked, because you may not list");
            assertThat(status.out()).contains("default/visible  Enforced").doesNotContain("hidden");
            assertThat(status.exitCode()).isZero();
        }
    }

    @Test
    void policiesAreReportedAsOutdatedInANamespaceWithoutARedisCluster() {
        cachePolicy("kube-system", "tenant", "{name: shop, namespace: default}", ENFORCED);
        client().resource(read("""
                        metadata: {namespace: kube-system, name: redtier-operator}
                        spec: {holderIdentity: gone, leaseDurationSeconds: 1, renewTime: "2026-01-01T00:00:00.000000Z"}
                        """, Lease.class)).create();

        Result status = kubectl.run("status", "-n", "kube-system");

        assertThat(status.err()).contains("warning: the status is outdated");
        assertThat(status.exitCode()).isEqualTo(3);
    }

    @Test
    void commandsAcceptAPolicyWithItsKind() {
        cachePolicy("default", "shop", ON_SHOP, ENFORCED);
        rateLimitPolicy("shop", ENFORCED);

        assertThat(kubectl.run("explain", "policy", "cpol/shop").out())
                .contains("CachePolicy")
                .doesNotContain("RateLimitPolicy");
        assertThat(kubectl.run("explain", "policy", "ratelimitpolicy.redtier.io/shop")
                        .out())
                .contains("RateLimitPolicy")
                .doesNotContain("CachePolicy");
        assertThat(kubectl.run("explain", "policy", "shop").out()).contains("CachePolicy", "RateLimitPolicy");
        assertThat(kubectl.run("explain", "policy", "orders").err()).endsWith("; there is shop\n");
        assertThat(kubectl.run("explain", "policy", "rdc/shop"))
                .returns(2, Result::exitCode)
                .extracting(Result::err)
                .asString()
                .contains("use NAME, cpol/NAME or rlim/NAME");
        assertThat(kubectl.run("purge", "cpol/shop", "pages", "--yes").err())
                .contains("no cache 'pages' in CachePolicy shop");
        assertThat(kubectl.run("purge", "rlim/shop", "--yes").err()).contains("'rlim/shop' is not a CachePolicy");
        assertThat(kubectl.run("quota", "rlim/shop", "daily", "ann").err())
                .contains("no limit 'daily' in RateLimitPolicy shop");
    }

    private static String condition(String type, String status, String reason) {
        return """
                {type: %s, status: "%s", reason: %s, message: about %3$s, lastTransitionTime: "2026-01-01T00:00:00Z"},\
                """.formatted(type, status, reason);
    }

    private static void cachePolicy(String namespace, String name, String clusterRef, String conditions) {
        String policy = """
                metadata: {namespace: %s, name: %s}
                spec: {clusterRef: %s, targetRefs: [{kind: Deployment, name: web}], keyPrefix: "web:"}
                status: {conditions: [%s]}
                """.formatted(namespace, name, clusterRef, conditions);
        client().resource(read(policy, CachePolicy.class)).create();
        report(policy, CachePolicy.class);
    }

    private static void rateLimitPolicy(String name, String conditions) {
        String policy = """
                metadata: {namespace: default, name: %s}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: web}]
                  limits: {all: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: Header, name: X-User}]}}
                status: {conditions: [%s]}
                """.formatted(name, conditions);
        client().resource(read(policy, RateLimitPolicy.class)).create();
        report(policy, RateLimitPolicy.class);
    }
}
