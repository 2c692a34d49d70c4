package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.operator.rediscluster.config.MinReplicas;
import io.redtier.operator.rediscluster.scripts.FenceModel;
import io.redtier.operator.rediscluster.scripts.FenceModel.Directives;
import io.redtier.operator.rediscluster.scripts.FenceModel.Situation;
import io.redtier.operator.rediscluster.scripts.Sentinels;
import io.redtier.operator.rediscluster.scripts.StaleDataModel;
import io.redtier.operator.rediscluster.scripts.StaleDataModel.Node;
import java.util.List;

/**
 * Observes and acts for the models of the scripts' rules, as fence.sh and stale-data.sh do. They run alongside a Redis
 * node, also while it hangs. Mutable.
 */
final class PodScripts {

    /** The ticks that fence.sh needs to see an isolation: the replicas' lag, its pause, and the sentinels' timeouts. */
    private static final int ISOLATION_SEEN_AFTER = 4;

    private static final long UPTIME_SECONDS = 1000;

    private final RedisPod node;
    private boolean starting;
    private FenceModel fence;
    private StaleDataModel staleData;
    private int isolated;

    PodScripts(RedisPod node) {
        this.node = node;
    }

    void start() {
        starting = true;
        isolated = 0;
        node.barred = !node.isPrimary();
    }

    void run(Tier tier) {
        if (starting) {
            starting = false;
            fence = new FenceModel(node.ip, tier.decisions);
            staleData = new StaleDataModel(node.ip, "barred", tier.decisions);
        }
        List<SentinelPod> answering = tier.sentinels.stream()
                .filter(sentinel -> sentinel.watches() && node.reaches(sentinel))
                .toList();
        Sentinels sentinels = new Sentinels(
                tier.sentinels.size(), answering.stream().map(PodScripts::view).toList());
        if (tier.fencing && !node.frozen) {
            checkFence(tier, answering, sentinels);
        }
        checkStaleData(tier, sentinels);
    }

    private void checkFence(Tier tier, List<SentinelPod> answering, Sentinels sentinels) {
        Situation ofPrimary = tier.replicasOf(node).isEmpty() ? Situation.ALONE : Situation.REPLICATED;
        Situation situation = node.isPrimary() ? ofPrimary : Situation.REPLICA;
        MinReplicas present = MinReplicas.of(node.required);
        if (!present.isIsolationFence()) {
            long naming = answering.stream()
                    .filter(one -> one.primary.equals(node.ip))
                    .count();
            isolated = situation == Situation.ALONE && !tier.isMajority(naming) ? isolated + 1 : 0;
            if (isolated > 0 && isolated < ISOLATION_SEEN_AFTER) {
                return;
            }
        }
        FenceModel.Actions actions = fence.check(new FenceModel.Observation(
                situation,
                new Directives(present.toWrite(), present.toWrite(), present.maxLag(), true),
                sentinels,
                sentinels,
                tier.reachesOperator(node),
                answering.stream().flatMap(SentinelPod::known).anyMatch(other -> other.previous.equals(node.history))));
        actions.set().ifPresent(next -> node.required = Math.toIntExact(next.toWrite()));
        if (actions.park()) {
            tier.log(node.name + " finds a later history, and parks itself");
            node.park();
        }
    }

    private void checkStaleData(Tier tier, Sentinels sentinels) {
        long now = UPTIME_SECONDS + Tier.timeOf(tier.now).getEpochSecond();
        var seen = new StaleDataModel.Observation(
                now, info(tier, node), info(tier, tier.at(node.follows)), sentinels, true);
        switch (staleData.next(seen)) {
            case ALLOW_PROMOTION -> node.barred = false;
            case BAR -> node.barred = true;
            case BAR_AND_PARK -> {
                tier.log(node.name + " parks itself");
                node.park();
            }
            case NONE -> {}
        }
    }

    private Node info(Tier tier, RedisPod pod) {
        if (!node.reaches(pod)) {
            return Node.SILENT;
        }
        if (pod.isPrimary()) {
            return new Node(StaleDataModel.PRIMARY, !tier.replicasOf(pod).isEmpty(), "", "", pod.history, pod.offset);
        }
        String host = pod.follows.isEmpty() ? "127.0.0.1" : pod.follows;
        return new Node(StaleDataModel.REPLICA, pod.linked, pod.barred ? "0" : "100", host, pod.history, pod.offset);
    }

    private static Sentinels.View view(SentinelPod sentinel) {
        return new Sentinels.View(
                "s" + sentinel.ordinal,
                sentinel.epoch,
                sentinel.primary,
                sentinel.silent * Tier.TICK_MILLIS,
                sentinel.wrongRole > 0 ? "slave" : "master",
                sentinel.downTicks() > 0 ? "s_down,master" : "master");
    }
}
