package io.redtier.operator.policy.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.injection.SidecarBypassCheck;
import io.redtier.compiler.routes.NamespaceRoutes;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyPrefixOwnership;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.compiler.rules.Resolution;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.compiler.rules.WorkloadInputs.Presence;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.policy.CurrentReports;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.operator.policy.model.ServiceHealth;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Messages of conditions are read at a glance: whole with usual names, and never longer with the longest that
 * Kubernetes takes.
 */
class PolicyMessagesTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    /** Of everything that a message may name. */
    private record Names(String namespace, String workload, String policy, String cluster, String entry) {
        static final Names USUAL = new Names("shop", "catalog", "catalog", "redis", "products");
        static final Names LONGEST =
                new Names("n".repeat(63), "w".repeat(220), "p".repeat(253), "c".repeat(63), "e".repeat(63));

        Workload target() {
            return new Workload(namespace, "Deployment", workload);
        }

        /** @param rest of the spec, with {@code ENTRY} for the name of a cache, a lock or a queue */
        Policy policy(String name, String created, String ref, String rest) {
            return PolicyReader.read(Serialization.unmarshal(
                    """
                            metadata: {namespace: %s, name: %s, uid: u, generation: 2, creationTimestamp: "%s"}
                            spec:
                              clusterRef: {%s}
                              targetRefs: [{kind: Deployment, name: %s}]
                              %s
                            """.formatted(namespace, name, created, ref, workload, rest.replace("ENTRY", entry)),
                    CachePolicy.class));
        }

        ClusterFacts cluster(String memoryPolicy) {
            return ClusterFacts.of(
                    Serialization.unmarshal("""
                    metadata: {namespace: %s, name: %s}
                    spec: {mode: Sentinel, replicas: 1, memory: {maxMemory: 64Mi, policy: %s}}
                    """.formatted(namespace, cluster, memoryPolicy), RedisCluster.class));
        }
    }

    @Test
    void areWholeWithUsualNames() {
        assertThat(conditions(Names.USUAL)).hasSizeGreaterThan(30).allSatisfy(condition -> assertThat(
                        condition.getMessage())
                .as(condition.getType() + " " + condition.getReason())
                .doesNotContain(" ..."));
    }

    @Test
    void areShortWithTheLongestNames() {
        assertThat(conditions(Names.LONGEST)).hasSizeGreaterThan(30).allSatisfy(condition -> assertThat(
                        condition.getMessage())
                .as(condition.getType() + " " + condition.getReason())
                .hasSizeBetween(10, 4096));
    }

    private static List<Condition> conditions(Names names) {
        List<PolicyStatus> all = new ArrayList<>();
        String caches = "keyPrefix: 'a:'\n  caches: {ENTRY: {ttl: 1h}}";
        for (String rest : List.of(
                caches,
                "suspend: true\n  " + caches,
                "keyPrefix: 'a b'\n  caches: {ENTRY: {ttl: 1h}}",
                "keyPrefix: 'rl:'\n  caches: {ENTRY: {ttl: 1h}}",
                "keyPrefix: 'a:'\n  caches: {ENTRY: {ttl: soon}}",
                "keyPrefix: 'a:'\n  caches: {ENTRY: {strategy: WriteBehind}}",
                "keyPrefix: 'a:'\n  caches: {ENTRY: {http: {paths: ['/api/.*']}}}",
                "keyPrefix: 'a:'\n  locks: {ENTRY: {lease: 10s}}",
                "keyPrefix: 'a:'\n  locks: {ENTRY: {lease: 10s, minReplicasAcked: 3}}",
                "keyPrefix: 'a:'\n  queues: {ENTRY: {}}")) {
            for (String memory : List.of("allkeys-lru", "noeviction")) {
                Policy policy = names.policy(names.policy(), "2026-01-02T00:00:00Z", "name: " + names.cluster(), rest);
                all.add(status(names, policy, List.of(policy), true, Optional.of(names.cluster(memory))));
            }
        }
        Policy plain = names.policy(names.policy(), "2026-01-02T00:00:00Z", "name: " + names.cluster(), caches);
        Policy guest = names.policy(
                names.policy(), "2026-01-02T00:00:00Z", "namespace: data, name: " + names.cluster(), caches);
        Policy older = names.policy(
                "o" + names.policy().substring(1), "2026-01-01T00:00:00Z", "name: " + names.cluster(), caches);
        Optional<ClusterFacts> cluster = Optional.of(names.cluster("noeviction"));
        all.add(status(names, plain, List.of(plain), false, cluster));
        all.add(status(names, plain, List.of(plain), true, Optional.empty()));
        all.add(status(names, guest, List.of(guest), true, cluster));
        all.add(status(names, plain, List.of(older, plain), true, cluster));
        all.addAll(reported(names, plain, publication(names, List.of(plain), true, cluster)));
        return all.stream().flatMap(status -> status.getConditions().stream()).toList();
    }

    /** What instances, Redis, the API server and pods have to say. */
    private static List<PolicyStatus> reported(Names names, Policy policy, PublishResult result) {
        long generation = result.document().orElseThrow().generation();
        String revision = result.document().orElseThrow().revision();
        InstanceReport runs = CurrentReports.of(
                "catalog-7d9f8b-x2x4z",
                generation,
                revision,
                null,
                Map.of(names.entry(), new CacheCounts(1, 1, 1, 0, 0, Map.of(), Map.of(), 0, 0, 0, 0, 0, false)),
                Map.of());
        Instances complete = new Instances(List.of(runs), List.of());
        Instances silent = new Instances(List.of(runs), List.of("catalog-7d9f8b-a1b2c"));
        ClusterId cluster = policy.clusters().iterator().next();
        List<SidecarBypassCheck> bypasses = SidecarBypassCheck.of(
                names.target(),
                List.of(new InjectedPod(names.target(), Map.of(), false, "http", 8080, List.of(), List.of(), null)),
                List.of());
        return List.of(
                status(policy, result.with(complete, false, Duration.ZERO), Map.of(), bypasses),
                status(policy, result.with(silent, false, Duration.ZERO), Map.of(), List.of()),
                status(policy, result, Map.of(cluster, "NoPrimary: no node takes writes"), List.of()),
                status(
                        policy,
                        PublishResult.refused(
                                names.target(),
                                result.decisions(),
                                result.document().orElseThrow(),
                                "exceeded quota: maps",
                                Duration.ZERO),
                        Map.of(),
                        List.of()));
    }

    private static PolicyStatus status(
            Names names, Policy policy, List<Policy> policies, boolean exists, Optional<ClusterFacts> cluster) {
        return status(policy, publication(names, policies, exists, cluster), Map.of(), List.of());
    }

    private static PolicyStatus status(
            Policy policy, PublishResult result, Map<ClusterId, String> notReady, List<SidecarBypassCheck> bypasses) {
        return PolicyStatuses.of(policy, List.of(result), notReady, bypasses, ServiceHealth.ABSENT, null, NOW);
    }

    private static PublishResult publication(
            Names names, List<Policy> policies, boolean exists, Optional<ClusterFacts> cluster) {
        Resolution resolution = new KeyPrefixOwnership()
                .decide(new WorkloadInputs(
                        names.target(),
                        new Presence(exists, Set.of()),
                        policies,
                        cluster.map(facts -> Map.of(facts.id(), facts)).orElse(Map.of()),
                        policies,
                        Map.of(),
                        null,
                        NamespaceRoutes.NONE));
        return new PublishResult(
                names.target(), resolution.decisions(), resolution.document(), Map.of(), Optional.empty());
    }
}
