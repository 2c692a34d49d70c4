package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.kubectl.command.Program.Result;
import org.junit.jupiter.api.Test;

class DegradedClientsMockTest extends CommandFixture {
    private static final String PROBLEM =
            "catalog-b cannot use Redis node 10.0.0.7:6379 (unreachable) of RedisCluster default/";

    private static void createPolicy(String name, String cluster) {
        createPolicy(name, "{name: " + cluster + "}", "InstancesDegraded", PROBLEM + cluster);
    }

    private static void createPolicy(String name, String clusterRef, String condition, String message) {
        String policy = """
                apiVersion: redtier.io/v1alpha1
                kind: CachePolicy
                metadata: {namespace: default, name: %s}
                spec:
                  clusterRef: %s
                  targetRefs: [{kind: Deployment, name: catalog}]
                  keyPrefix: "catalog:"
                  caches: {products: {ttl: 1m}}
                status:
                  conditions:
                    - {type: %s, status: "True", reason: Any,
                       message: "%s. Check the Redis node", lastTransitionTime: "2026-01-01T00:00:00Z"}
                """.formatted(name, clusterRef, condition, message);
        client().resource(read(policy, CachePolicy.class)).create();
        report(policy, CachePolicy.class);
    }

    @Test
    void statusWarnsOfAPolicyOfTheRedisClusterThatRequestsBypass() {
        createPolicy("bypassed", "{name: shop}", "NotIntercepted", "catalog-a has no sidecar");
        createPolicy("other-name", "{name: shop-eu}", "NotIntercepted", "elsewhere");
        createPolicy("other-namespace", "{name: shop, namespace: eu}", "NotIntercepted", "elsewhere");
        createPolicy("other-kind", "{name: shop, kind: ExternalRedis}", "NotIntercepted", "elsewhere");

        assertThat(kubectl.run("status", "shop").out())
                .contains("warning (NotIntercepted): CachePolicy default/bypassed: catalog-a has no sidecar")
                .doesNotContain("elsewhere");
    }

    @Test
    void statusWarnsOfAWorkerWithAnUndeclaredQueue() {
        createPolicy("jobs", "{name: shop}", "QueuesNotDeclared", "pods name reports");

        assertThat(kubectl.run("status", "shop").out())
                .contains("warning (QueuesNotDeclared): CachePolicy default/jobs: pods name reports");
    }

    @Test
    void statusWarnsOfInstancesThatCannotUseARedisNodeOfTheRedisCluster() {
        createPolicy("catalog", "shop");
        createPolicy("unrelated", "shop-eu");

        Result status = kubectl.run("status", "shop");

        assertThat(status.out())
                .contains("warning (InstancesDegraded): CachePolicy default/catalog: " + PROBLEM + "shop.")
                .doesNotContain("unrelated");
        assertThat(status.exitCode()).isZero();
    }
}
