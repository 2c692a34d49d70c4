package io.redtier.benchmarks.policies;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.benchmarks.operator.OperatorProcess;
import io.redtier.benchmarks.operator.Population;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;

/**
 * Many policies: as many for each workload, caches and limits by turns, in namespaces of twenty workloads and five RedisClusters.
 */
public final class ManyPolicies implements Population {
    static final String API = "redtier.io/v1alpha1";
    static final List<String> KINDS = List.of("CachePolicy", "RateLimitPolicy");
    /** Policies for each workload, where nothing else is measured. */
    public static final int USUAL = 10;

    private static final int WORKLOADS_PER_NAMESPACE = 20;
    private static final int CLUSTERS_PER_NAMESPACE = 5;
    private static final int WRITERS = 4;

    private final OperatorProcess operator;
    private final KubernetesClient client;
    private final int perWorkload;
    /** For how many policies there are RedisClusters. */
    private int prepared;

    public ManyPolicies(OperatorProcess operator, int perWorkload) {
        this.perWorkload = perWorkload;
        this.operator = operator;
        this.client = operator.kubernetes().client();
    }

    @Override
    public List<String> kinds() {
        return KINDS;
    }

    /** For a minute it expects instances to report a new document. */
    @Override
    public int settlingSeconds() {
        return 60;
    }

    @Override
    public boolean shareDocument(int policies) {
        return workloads(policies) == 1;
    }

    private int workloads(int policies) {
        return (policies + perWorkload - 1) / perWorkload;
    }

    private int namespaces(int policies) {
        return (workloads(policies) + WORKLOADS_PER_NAMESPACE - 1) / WORKLOADS_PER_NAMESPACE;
    }

    private int clusters(int policies) {
        return namespaces(policies) * CLUSTERS_PER_NAMESPACE;
    }

    String namespace(int policy) {
        return "bench-" + policy / perWorkload / WORKLOADS_PER_NAMESPACE;
    }

    String workload(int policy) {
        return "app-" + policy / perWorkload % WORKLOADS_PER_NAMESPACE;
    }

    String name(int policy) {
        return workload(policy) + "-" + policy % perWorkload;
    }

    private static boolean isLimit(int policy) {
        return policy % 2 == 1;
    }

    private static String kind(int policy) {
        return isLimit(policy) ? "RateLimitPolicy" : "CachePolicy";
    }

    /** The one entry of a policy. */
    String entry(int policy) {
        return "e" + policy % perWorkload;
    }

    /** Namespaces with their RedisClusters. */
    @Override
    public void prepare(int policies) throws Exception {
        each(
                namespaces(prepared),
                namespaces(policies),
                i -> create("apiVersion: v1\nkind: Namespace\nmetadata: {name: bench-%s}".formatted(i)));
        each(
                clusters(prepared),
                clusters(policies),
                i -> create("""
                apiVersion: %s
                kind: RedisCluster
                metadata: {namespace: bench-%s, name: redis-%s}
                spec: {mode: Standalone, version: "7.0", memory: {maxMemory: 64Mi, policy: noeviction}}
                """.formatted(API, i / CLUSTERS_PER_NAMESPACE, i % CLUSTERS_PER_NAMESPACE)));
        prepared = policies;
        operator.awaitReadyClusters();
    }

    /** With their workloads. */
    @Override
    public void create(int from, int to) throws InterruptedException {
        each(
                workloads(from),
                workloads(to),
                i -> create("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {namespace: %s, name: %s}
                spec:
                  replicas: 0
                  selector: {matchLabels: {app: x}}
                  template:
                    metadata: {labels: {app: x}}
                    spec: {containers: [{name: app, image: none}]}
                """.formatted(namespace(i * perWorkload), workload(i * perWorkload))));
        each(
                from,
                to,
                policy -> create("""
                apiVersion: %s
                kind: %s
                metadata: {namespace: %s, name: %s}
                spec:
                  clusterRef: {name: redis-%s}
                  targetRefs: [{kind: Deployment, name: %s}]
                %s
                """.formatted(
                                API,
                                kind(policy),
                                namespace(policy),
                                name(policy),
                                policy / perWorkload % CLUSTERS_PER_NAMESPACE,
                                workload(policy),
                                (isLimit(policy)
                                                ? "limits: {%s: {algorithm: FixedWindow, rate: {limit: 1, window: 1m}, key: [{from: ClientIp}]}}"
                                                        .formatted(entry(policy))
                                                : "keyPrefix: \"%s:\"\ncaches: {%s: {ttl: 1h}}"
                                                        .formatted(name(policy), entry(policy)))
                                        .indent(2))));
    }

    /** Changes what policies say; {@code value} is the limit, or the ttl in seconds. */
    void change(int from, int to, int value) throws InterruptedException {
        each(from, to, policy -> change(policy, value));
    }

    @Override
    public void change(int policy, int value) {
        merge(
                policy,
                isLimit(policy)
                        ? "{\"spec\":{\"limits\":{\"%s\":{\"rate\":{\"limit\":%s}}}}}".formatted(entry(policy), value)
                        : "{\"spec\":{\"caches\":{\"%s\":{\"ttl\":\"%ss\"}}}}".formatted(entry(policy), value));
    }

    /** Changes a policy by a JSON merge patch and returns what the API server made of it. */
    GenericKubernetesResource merge(int policy, String patch) {
        return resource(policy).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    /** The reason of a condition of a policy; empty if it has none. */
    String reason(int policy, String type) {
        List<Map<String, Object>> conditions = resource(policy).get().get("status", "conditions");
        return conditions == null
                ? ""
                : conditions.stream()
                        .filter(condition -> type.equals(condition.get("type")))
                        .map(condition -> Objects.toString(condition.get("reason")))
                        .findFirst()
                        .orElse("");
    }

    private Resource<GenericKubernetesResource> resource(int policy) {
        return client.genericKubernetesResources(API, kind(policy))
                .inNamespace(namespace(policy))
                .withName(name(policy));
    }

    private void create(String yaml) {
        client.resource(yaml).create();
    }

    private static void each(int from, int to, IntConsumer action) throws InterruptedException {
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (int i = from; i < to; i++) {
                int number = i;
                all.add(writers.submit(() -> action.accept(number)));
            }
            for (Future<?> one : all) {
                one.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        } finally {
            writers.shutdownNow();
        }
    }
}
