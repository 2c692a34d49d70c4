package io.redtier.benchmarks.rediscluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.benchmarks.operator.OperatorProcess;
import io.redtier.benchmarks.operator.Population;
import java.util.List;

/** Many RedisClusters in one namespace. Of ten, eight have one node, one has a replica and a sentinel, and one three shards. */
public final class ManyClusters implements Population {
    static final String NAMESPACE = "bench-many";
    private static final String STANDALONE = "mode: Standalone";
    private static final String SENTINEL = "mode: Sentinel, replicas: 1, sentinel: {replicas: 1, quorum: 1}";
    private static final String SHARDED = "mode: Cluster, shards: 3";

    private final OperatorProcess operator;
    private final KubernetesClient client;

    public ManyClusters(OperatorProcess operator) {
        this.operator = operator;
        this.client = operator.kubernetes().client();
    }

    @Override
    public List<String> kinds() {
        return List.of("RedisCluster");
    }

    @Override
    public void prepare(int size) {
        client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(NAMESPACE))
                .serverSideApply();
    }

    /** Waits until they are Ready. */
    @Override
    public void create(int from, int to) throws Exception {
        for (int number = from; number < to; number++) {
            int kind = number % 10;
            client.resource("""
                    apiVersion: redtier.io/v1alpha1
                    kind: RedisCluster
                    metadata: {namespace: %s, name: redis-%s}
                    spec: {%s, version: "7.0", memory: {maxMemory: 64Mi, policy: noeviction}}
                    """.formatted(NAMESPACE, number, kind == 4 ? SENTINEL : kind == 9 ? SHARDED : STANDALONE))
                    .create();
        }
        operator.awaitReadyClusters();
    }

    @Override
    public void change(int number, int value) {
        merge(number, "{\"spec\":{\"config\":{\"slowlog-max-len\":\"%s\"}}}".formatted(value));
    }

    /** Changes one by a JSON merge patch. */
    void merge(int number, String patch) {
        client.genericKubernetesResources("redtier.io/v1alpha1", "RedisCluster")
                .inNamespace(NAMESPACE)
                .withName("redis-" + number)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }
}
