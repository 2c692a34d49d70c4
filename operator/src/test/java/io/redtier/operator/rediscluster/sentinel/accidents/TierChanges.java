package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.replacement.PlannedChanges;
import io.redtier.operator.rediscluster.replacement.SimulatedCluster;
import io.redtier.operator.rediscluster.replacement.SimulatedKubernetes;
import io.redtier.operator.rediscluster.replacement.SimulatedPods;
import java.time.Duration;
import java.util.List;

/**
 * Applies {@link PlannedChanges} to the model of Sentinel mode.
 *
 * @param time advances the model by one tick, in which clients write
 */
record TierChanges(Tier tier, Operator operator, Runnable time) implements SimulatedCluster {

    private static final Duration CANDIDATE_WAIT = Duration.ofSeconds(12);

    @Override
    public SimulatedPods pods() {
        return new Rollouts(tier);
    }

    @Override
    public SimulatedKubernetes kubernetes() {
        return operator.kubernetes;
    }

    @Override
    public int nodes() {
        return tier.machines.size();
    }

    @Override
    public int nodeOf(String pod) {
        return tier.machines.indexOf(tier.named(pod).machine);
    }

    @Override
    public void changeTemplate() {
        tier.revision++;
    }

    @Override
    public void addPersistence() {
        operator.addPersistence();
    }

    /** As hand-over-sentinel.sh, which waits for the first sentinel that can promote a replica. */
    @Override
    public boolean runPreStopHook(String pod, Duration elapsed) {
        if (!(tier.named(pod) instanceof RedisPod node)
                || !node.isPrimary()
                || tier.replicasOf(node).isEmpty()) {
            return true;
        }
        List<SentinelPod> watching = tier.sentinels.stream()
                .filter(sentinel -> sentinel.watches() && sentinel.primary.equals(node.ip))
                .toList();
        for (SentinelPod sentinel : watching) {
            if (sentinel.known().anyMatch(replica -> replica.linked && !replica.barred)) {
                tier.log("the preStop hook of " + pod + " asks " + sentinel.name);
                tier.switchOver(node, sentinel);
                return true;
            }
        }
        return watching.isEmpty() || elapsed.compareTo(CANDIDATE_WAIT) >= 0;
    }

    @Override
    public void remove(String pod) {
        tier.log(pod + " is gone");
        tier.named(pod).delete();
        tier.ledger.forgetDestroyed();
    }

    @Override
    public void eraseVolume(String pod) {
        Accidents.deleteVolume(tier.named(pod));
        tier.ledger.forgetDestroyed();
    }

    @Override
    public void create(String pod, int node) {
        tier.named(pod).machine = tier.machines.get(node);
        tier.create(tier.named(pod));
    }

    @Override
    public void passTime() {
        time.run();
    }

    @Override
    public ClusterState reconcile() {
        operator.reconcile();
        return operator.state().orElseThrow();
    }

    @Override
    public void checkData() {
        tier.ledger.verify(tier.nodes.get(
                operator.state().orElseThrow().primary().orElseThrow().ordinal()));
    }

    @Override
    public AssertionError failure(String problem) {
        return tier.failure(problem);
    }
}
