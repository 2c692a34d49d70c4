package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the pods that the StatefulSets of a RedisCluster lack because admission rejects them. Thread-safe. */
@Singleton
public final class RejectedPods {

    /** Kubernetes needs a moment to release the quota of a deleted pod, and rejects the new pod until then. */
    private static final Duration CHECK_AFTER = Duration.ofSeconds(15);

    /**
     * The first pod that a StatefulSet cannot create.
     *
     * @param message what the API server answered
     */
    public record Rejection(StatefulSet set, int ordinal, String message) {

        public String setName() {
            return set.getMetadata().getName();
        }

        /** Returns the API server's answer and the remedy. */
        public String describe(RedisCluster cluster) {
            return message + ". " + remedy(cluster, setName());
        }
    }

    /** A pod that has been missing in one generation of its StatefulSet. */
    private record Gap(int ordinal, Long generation, Instant nextCheck, Optional<String> rejection) {}

    private final Clock clock;
    private final Slot<Map<String, Gap>> gapsBySetUid;

    public RejectedPods(ClusterMemory memory, Clock clock) {
        this.gapsBySetUid = memory.slot();
        this.clock = clock;
    }

    static String remedy(RedisCluster cluster, String set) {
        String field = set.equals(ClusterNames.primary(cluster))
                ? "spec.resources"
                : set.equals(ClusterNames.sentinel(cluster)) ? "spec.sentinel.resources" : "spec.exporter.resources";
        return "Change " + field + " or the rule";
    }

    public List<Rejection> of(RedisCluster cluster, Context<RedisCluster> context) {
        return of(
                cluster,
                context.getSecondaryResources(StatefulSet.class),
                context.getSecondaryResources(Pod.class),
                context.getClient());
    }

    List<Rejection> of(
            RedisCluster cluster, Collection<StatefulSet> statefulSets, Collection<Pod> pods, KubernetesClient client) {
        String uid = cluster.getMetadata().getUid();
        List<StatefulSet> owned = ClusterPods.owned(cluster, statefulSets);
        Map<String, Gap> before = gapsBySetUid.getOrDefault(uid, Map.of());
        Map<String, Gap> gaps = new HashMap<>();
        for (StatefulSet set : owned) {
            String key = set.getMetadata().getUid();
            firstMissing(set, pods).ifPresent(ordinal -> gaps.put(key, follow(set, ordinal, before.get(key), client)));
        }
        gapsBySetUid.put(uid, gaps);
        return owned.stream()
                .flatMap(set -> Optional.ofNullable(gaps.get(set.getMetadata().getUid()))
                        .flatMap(gap -> gap.rejection().map(message -> new Rejection(set, gap.ordinal(), message)))
                        .stream())
                .sorted(Comparator.comparing(Rejection::setName))
                .toList();
    }

    private Gap follow(StatefulSet set, int ordinal, Gap known, KubernetesClient client) {
        Instant now = clock.instant();
        Long generation = set.getMetadata().getGeneration();
        if (known == null || known.ordinal() != ordinal || !known.generation().equals(generation)) {
            return new Gap(ordinal, generation, now.plus(CHECK_AFTER), Optional.empty());
        }
        if (now.isBefore(known.nextCheck())) {
            return known;
        }
        Optional<String> rejection =
                PodAdmission.ofMissing(client, set, set.getMetadata().getName() + "-" + ordinal);
        // The check may have been slow, and must not be due again in the same reconciliation.
        return new Gap(ordinal, generation, clock.instant().plus(CHECK_AFTER), rejection);
    }

    private static Optional<Integer> firstMissing(StatefulSet set, Collection<Pod> pods) {
        Set<String> names =
                pods.stream().map(pod -> pod.getMetadata().getName()).collect(Collectors.toSet());
        return IntStream.range(0, set.getSpec().getReplicas())
                .filter(ordinal -> !names.contains(set.getMetadata().getName() + "-" + ordinal))
                .boxed()
                .findFirst();
    }
}
