package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.kubectl.command.Program.Result;
import org.junit.jupiter.api.Test;

class DegradedClientsMockTest extends CommandFixture {
    private static final String PROBLEM =
            "catalog-b cannot use Redis node 10.0.0.7:6379 (unreachable) of RedisCluster default/";

    private static void createPolicy(String name, String cluster) {
        String policy = """
                apiVersion: redtier.io/v1alpha1
                kind: CachePolicy
                metadata: {namespace: default, name: %s}
                spec:
                  clusterRef: {name: %s}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  keyPrefix: "catalog:"
                  caches: {products: {ttl: 1m}}
                status:
                  conditions:
                    - {type: InstancesDegraded, status: "True", reason: RedisNodeUnusable,
                       message: "%s. Check the Redis node", lastTransitionTime: "2026-01-01T00:00:00Z"}
                """.formatted(name, cluster, PROBLEM + cluster);
        client().resource(read(policy, CachePolicy.class)).create();
        report(policy, CachePolicy.class);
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
