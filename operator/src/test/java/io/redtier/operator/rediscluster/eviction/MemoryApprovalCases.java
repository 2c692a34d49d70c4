package io.redtier.operator.rediscluster.eviction;

import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.backup.BackupSummary;
import io.redtier.operator.backup.RestoreCapacity;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.conversion.FirstReplicas;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.RiskyForks;
import io.redtier.operator.rediscluster.plan.RiskyFork;
import io.redtier.operator.rediscluster.plan.RiskyFork.Purpose;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import io.redtier.operator.rediscluster.sizing.ForkRoom;
import io.redtier.operator.rediscluster.status.ApprovalCase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Situations with too little memory that need an approval. */
public final class MemoryApprovalCases {

    private MemoryApprovalCases() {}

    public static ApprovalCase lowerMaxMemory() {
        RedisCluster cluster = Specs.sentinel();
        MemoryReduction.Usage usage = new MemoryReduction.Usage("shop-0", 1000, new NodeMemory(110, 10, 200), 38);
        return ApprovalCase.ofError(
                cluster, () -> new MemoryReduction(cluster, List.of(usage), List.of()).objection(OptionalLong::empty));
    }

    public static ApprovalCase startEviction() {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getMemory().setPolicy(null);
        return ApprovalCase.ofError(cluster, () -> new EvictionChange(cluster, "noeviction")
                .objectionToStart(Optional.of(List.of("Deployment shop/worker")), Optional.empty()));
    }

    public static ApprovalCase endEviction() {
        RedisCluster cluster = Specs.persistent();
        cluster.getSpec().getMemory().setPolicy(null);
        return ApprovalCase.ofError(cluster, () -> new EvictionChange(cluster, "allkeys-lru")
                .objectionToEnd(List.of(), List.of("shop-0"), Optional.empty()));
    }

    public static ApprovalCase firstReplicas() {
        RedisCluster cluster = Specs.sentinel();
        ForkRoom room = new ForkRoom(new TreeMap<>(Map.of("shop-0", 1L << 30)));
        return ApprovalCase.ofError(
                cluster, () -> FirstReplicas.check(cluster, room).map(wait -> wait.describe(Optional.empty())));
    }

    public static ApprovalCase disabledFile() {
        RedisCluster cluster = Specs.sentinel();
        ClusterObservation observed = ApprovalCase.healthy();
        RiskyFork fork = new RiskyFork(observed.nodes().get(0), Purpose.ENABLE_AOF, "1");
        return new ApprovalCase(cluster, () -> {
            RiskyForks forks = RiskyForks.decide(List.of(fork), observed, ClusterSpec.approved(cluster));
            return new ApprovalCase.Outcome(
                    forks.applyTo(ApprovalCase.state(observed)),
                    List.of(),
                    !forks.allowed().isEmpty());
        });
    }

    public static ApprovalCase largeBackup() {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getMemory().setPolicy(EvictionPolicy.ALLKEYS_LRU);
        BackupSummary backup = BackupSummary.parse(
                        "{\"mode\":\"Sentinel\",\"shards\":1,\"keys\":6080,\"usedMemory\":1000000000}")
                .orElseThrow();
        return ApprovalCase.ofCondition(cluster, () -> RestoreCapacity.problem(cluster, backup));
    }
}
