package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Suspicion;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentinels of the model: what they tell each other, whom they promote, and what they correct. Not immutable. */
final class ModelSentinels {

    /** So long that nobody expects any more that they will fail over. */
    private static final long LONG_MILLIS = 3_600_000;

    private final ModelTier tier;
    private final List<Sentinel> all = new ArrayList<>();

    private static final class Sentinel {
        final int ordinal;
        String uid = "";
        String ip = "";
        boolean running;
        /** What it watches; empty for nothing. */
        String primary = "";

        long epoch;
        SentinelSettings settings;
        /** Whether all the time that they need has passed since the primary was lost. */
        boolean waited;

        final Set<String> others = new HashSet<>();
        final Set<String> replicas = new HashSet<>();

        Sentinel(int ordinal) {
            this.ordinal = ordinal;
        }

        boolean watches() {
            return running && !primary.isEmpty();
        }
    }

    ModelSentinels(ModelTier tier, int count) {
        this.tier = tier;
        for (int i = 0; i < count; i++) {
            all.add(new Sentinel(i));
        }
        startAll();
    }

    int count() {
        return all.size();
    }

    /** The pod is gone with all that it knew. */
    void stop(int i) {
        all.get(i).running = false;
    }

    /** New ones, at the same time. */
    void replaceAll() {
        all.forEach(sentinel -> sentinel.running = false);
        startAll();
    }

    /** As start-sentinel.sh does it: new ones watch the living primary that more than half of all name. */
    void startAll() {
        Optional<Sentinel> example = watching().stream()
                .filter(sentinel -> !isDown(sentinel)
                        && named().filter(sentinel.primary::equals).count() * 2 > all.size())
                .findFirst();
        all.stream().filter(sentinel -> !sentinel.running).forEach(sentinel -> {
            sentinel.running = true;
            sentinel.uid = tier.newName("s");
            sentinel.ip = tier.newIp();
            watch(sentinel, "", null);
            example.ifPresent(other -> watch(sentinel, other.primary, other.settings));
        });
    }

    private static void watch(Sentinel sentinel, String primary, SentinelSettings settings) {
        sentinel.primary = primary;
        sentinel.settings = settings;
        sentinel.epoch = 0;
        sentinel.others.clear();
        sentinel.replicas.clear();
    }

    void monitor(SentinelView view, String primary, SentinelSettings settings, long epoch) {
        watch(of(view), primary, settings);
        of(view).epoch = epoch;
    }

    void configure(SentinelView view, SentinelSettings settings) {
        of(view).settings = settings;
    }

    private Sentinel of(SentinelView view) {
        return all.stream()
                .filter(sentinel -> sentinel.running && sentinel.uid.equals(view.uid()))
                .findFirst()
                .orElseThrow();
    }

    /** What the living ones call the primary. */
    Stream<String> named() {
        return watching().stream().map(sentinel -> sentinel.primary);
    }

    private List<Sentinel> watching() {
        return all.stream().filter(Sentinel::watches).toList();
    }

    /** Everything that they do while nothing else happens. */
    void pass() {
        discover();
        failOver();
        discover();
        correct();
        all.forEach(sentinel -> sentinel.waited = isDown(sentinel));
    }

    /** They find replicas through the primary, and each other through every node that several of them know. */
    private void discover() {
        for (int round = 0; round < 2; round++) {
            for (Sentinel one : watching()) {
                tier.at(one.primary).filter(ModelNode::isPrimary).ifPresent(primary -> tier.nodes.stream()
                        .filter(node -> node.running && node.follows.equals(primary.ip))
                        .forEach(node -> one.replicas.add(node.ip)));
                watching().stream()
                        .filter(other -> other != one && meet(one, other))
                        .forEach(other -> {
                            one.others.add(other.ip);
                            if (other.epoch > one.epoch) {
                                adopt(one, other.primary, other.epoch);
                            }
                        });
            }
        }
    }

    private boolean meet(Sentinel one, Sentinel other) {
        return known(one)
                .anyMatch(ip -> known(other).anyMatch(ip::equals) && tier.at(ip).isPresent());
    }

    private static Stream<String> known(Sentinel sentinel) {
        return Stream.concat(Stream.of(sentinel.primary), sentinel.replicas.stream());
    }

    private static void adopt(Sentinel sentinel, String primary, long epoch) {
        if (!sentinel.primary.equals(primary)) {
            sentinel.replicas.add(sentinel.primary);
            sentinel.replicas.remove(primary);
            sentinel.primary = primary;
        }
        sentinel.epoch = epoch;
    }

    /** A planned failover, of which all hear. */
    void agreeOn(String ip) {
        long epoch = 1 + all.stream().mapToLong(s -> s.epoch).max().orElse(0);
        watching().forEach(sentinel -> adopt(sentinel, ip, epoch));
    }

    /** If enough of them agree and somebody can take over. */
    private void failOver() {
        for (Sentinel leader : watching()) {
            List<Sentinel> agreeing = watching().stream()
                    .filter(other -> other == leader || leader.others.contains(other.ip))
                    .filter(other -> other.primary.equals(leader.primary))
                    .toList();
            int voters = leader.others.size() + 1;
            if (!isDown(leader) || agreeing.size() < Math.max(leader.settings.quorum(), voters / 2 + 1)) {
                continue;
            }
            candidates(leader)
                    .max(Comparator.comparingLong(node -> node.offset))
                    .ifPresent(best -> {
                        long epoch =
                                1 + all.stream().mapToLong(s -> s.epoch).max().orElse(0);
                        best.lead(tier.newName("h"));
                        agreeing.forEach(sentinel -> adopt(sentinel, best.ip, epoch));
                    });
        }
    }

    private boolean isDown(Sentinel sentinel) {
        return tier.at(sentinel.primary).filter(ModelNode::isPrimary).isEmpty();
    }

    private Stream<ModelNode> candidates(Sentinel sentinel) {
        return sentinel.replicas.stream()
                .flatMap(ip -> tier.at(ip).stream())
                .filter(node -> !tier.barred.contains(node.view().pod()))
                .filter(node -> node.role == Role.REPLICA && node.synced && node.follows.equals(sentinel.primary));
    }

    /** Whoever they know as a replica is made to follow the primary that they watch, while that is one. */
    private void correct() {
        for (Sentinel sentinel : watching()) {
            if (isDown(sentinel)) {
                continue;
            }
            sentinel.replicas.stream()
                    .flatMap(ip -> tier.at(ip).stream())
                    .filter(node -> !node.ip.equals(sentinel.primary) && !node.follows.equals(sentinel.primary))
                    .forEach(node -> node.follow(sentinel.primary));
        }
    }

    List<SentinelView> view() {
        return all.stream()
                .map(sentinel -> new SentinelView(
                        "shop-sentinel-" + sentinel.ordinal,
                        sentinel.uid,
                        sentinel.ip,
                        sentinel.running,
                        Optional.of(sentinel).filter(Sentinel::watches).map(this::watch)))
                .toList();
    }

    private Watch watch(Sentinel sentinel) {
        boolean down = isDown(sentinel);
        return new Watch(
                sentinel.primary,
                sentinel.epoch,
                sentinel.settings,
                new Suspicion(down, down && sentinel.waited ? LONG_MILLIS : 0),
                false,
                Set.copyOf(sentinel.others),
                Set.copyOf(sentinel.replicas),
                candidates(sentinel).map(node -> node.ip).collect(Collectors.toSet()));
    }
}
