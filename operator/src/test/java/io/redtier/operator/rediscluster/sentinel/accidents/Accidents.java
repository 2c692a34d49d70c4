package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.IsolationFencing;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.replacement.PlannedChanges;
import io.redtier.operator.rediscluster.scripts.Decisions;
import io.redtier.operator.rediscluster.sentinel.accidents.Pod.Machine;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One seeded sequence of faults and user actions, followed by healing and a restart of every pod. Mutable. */
final class Accidents {

    private static final int HEALING_TICKS = 900;

    private final SplittableRandom random;
    private final RedisCluster cluster;
    private final Tier tier;
    private final Operator operator;
    private final StatusChecks status;

    /** The tick in which the next leader starts; negative if no leader change is under way. */
    private int nextLeaderAt = -1;

    Accidents(long seed) {
        random = new SplittableRandom(seed);
        boolean standalone = random.nextInt(10) == 0;
        boolean persistent = random.nextInt(3) > 0;
        cluster = persistent ? Specs.persistent() : Specs.sentinel();
        cluster.getSpec().setMode(standalone ? Mode.Standalone : Mode.Sentinel);
        cluster.getSpec().setReplicas(standalone ? 0 : random.nextInt(1, Tier.MOST_PODS));
        cluster.getSpec().getSentinel().setDownAfter("5s");
        cluster.getSpec().getSentinel().setFailoverTimeout("10s");
        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(random.nextInt(8) > 0);
        cluster.getSpec().getSentinel().setConfirmPrimaryAutomatically(random.nextInt(4) > 0);
        tier = new Tier(
                random,
                ClusterSpec.dataPods(cluster),
                persistent,
                standalone ? null : ClusterSpec.topology(cluster).settings());
        tier.fencing = IsolationFencing.isOn(cluster);
        operator = new Operator(tier, cluster);
        status = new StatusChecks(tier, operator);
    }

    /** Throws an {@link AssertionError} with the whole sequence if an invariant is violated. */
    void run() {
        form();
        injectFaults(random.nextInt(3, 16));
        heal();
        tier.replication.syncTicks = Math.min(tier.replication.syncTicks, 6);
        tier.ledger.planned = !tier.sentinels.isEmpty();
        for (Pod pod : tier.pods()) {
            tier.log("restart " + pod.name);
            if (pod instanceof RedisPod node && node.isPrimary()) {
                operator.requestSwitchover();
            }
            pod.delete();
            awaitHealthy();
        }
    }

    /** As {@link #run}, but some pods stay away after the faults, and writes must resume without them. */
    void runOutage(boolean autoRecovery) {
        if (autoRecovery) {
            operator.recovery.enable();
        }
        form();
        Outage outage = outage();
        injectFaults(pick(List.of(0, 0, 2, 5, 10)));
        if (random.nextBoolean()) {
            outage.shutDownInStages();
        }
        outage.losePods();
        repairPods();
        // A downgrade is a fault too, because no pod can start with the files of the later version.
        if (tier.nodes.stream().anyMatch(node -> node.diskVersion > tier.version)) {
            changeVersion(8);
        }
        outage.awaitWrites();
        outage.returnPods();
        heal();
    }

    /** As {@link #run}, but the primary keeps serving, and only the operator cannot reach it. */
    void runWithOperatorCutOff() {
        operator.recovery.enable();
        form();
        outage().cutOffOperator();
        heal();
    }

    /** As {@link #run}, but with the faults of {@link LoneSentinelAccident}. */
    void runWithLoneSentinel() {
        new LoneSentinelAccident(tier, random, this::tick).apply(this::form);
        heal();
    }

    void runWithHangingPair() {
        new HangingPairAccident(tier, operator, random, this::tick).apply(this::form);
        heal();
    }

    /** Runs {@link PlannedChanges} without faults. Standalone mode has no second copy, so it is left out. */
    void runPlannedChanges(boolean restartsIgnoreBudgets) {
        if (!tier.sentinels.isEmpty()) {
            if (random.nextBoolean()) {
                cluster.getSpec().setReplicas(1);
                tier.size = 2;
            }
            form();
            tier.ledger.planned = true;
            tier.replacesPods = false;
            new PlannedChanges(cluster, new TierChanges(tier, operator, this::passTime), new Random(random.nextLong()))
                    .run(restartsIgnoreBudgets);
        }
    }

    private Outage outage() {
        return new Outage(tier, operator, random, this::tick);
    }

    private void form() {
        tier.log(cluster.getSpec().getMode() + ", " + tier.size + " pods on " + tier.machines.size()
                + " Kubernetes nodes, persistent: " + ClusterSpec.isPersistent(cluster) + ", fencing: " + tier.fencing
                + ", sentinels on "
                + tier.sentinels.stream()
                        .map(one -> tier.machines.indexOf(one.machine))
                        .toList());
        awaitHealthy();
        tier.replication.syncTicks = pick(List.of(0, 1, 6, 30));
        if (random.nextBoolean()) {
            useLargeData();
        }
    }

    private void injectFaults(int count) {
        for (int events = count; events > 0; events--) {
            happen();
            for (int ticks = pick(List.of(0, 0, 1, 2, 4, 8, 25, 70)); ticks > 0; ticks--) {
                tick();
                if (random.nextInt(30) == 0) {
                    approve();
                }
            }
        }
    }

    /** Returns what the models of the pod scripts have decided. */
    Decisions decisions() {
        return tier.decisions;
    }

    private void useLargeData() {
        tier.replication.syncTicks = pick(List.of(6, 15, 30));
        tier.replication.loadTicks = pick(List.of(2, 10));
        tier.replication.rewriteTicks = pick(List.of(10, 30));
        tier.nodes.forEach(node -> node.overwritten = true);
        tier.log("the data is large, and clients overwrite keys");
    }

    private void happen() {
        Machine machine = pick(tier.machines);
        String onMachine = " Kubernetes node " + tier.machines.indexOf(machine);
        switch (random.nextInt(tier.replication.rewriteTicks > 0 ? 29 : 25)) {
            case 0, 1 -> toPod("crash", Pod::kill);
            case 2 -> toPod("freeze", pod -> pod.frozen = pod.running);
            case 3 -> act("resume all", () -> tier.pods().forEach(pod -> pod.frozen = false));
            case 4, 5 -> toPod("delete", pod -> pod.terminating = true);
            case 6, 7, 8 -> act("cut off" + onMachine, () -> machine.side = random.nextInt(1, 3));
            case 9 -> act("power off" + onMachine, () -> tier.powerOff(machine));
            case 10, 11 -> act("restore" + onMachine, () -> restore(machine));
            case 12 -> act("evict from" + onMachine, () -> on(machine).forEach(pod -> pod.terminating = true));
            case 13 -> {
                if (ClusterSpec.isPersistent(cluster)) {
                    toPod("fill the disk of", Accidents::fillDisk);
                } else {
                    act("add persistence", operator::addPersistence);
                }
            }
            case 14 -> toPod("delete the volume of", Accidents::deleteVolume);
            case 15 -> act("stop the operator", operator::stop);
            case 16 -> act("start the operator", operator::start);
            case 17 -> act("doom the operator", () -> operator.killAfter(random.nextInt(6)));
            case 18 -> act("request a switchover", operator::requestSwitchover);
            case 19 -> act("change the leader", this::changeLeader);
            case 20, 21 -> changeVersion(15 - tier.version);
            case 22, 23 -> crashPrimaries();
            case 24 -> scale();
            default -> new FirstRewriteAccident(tier, operator, random, this::tick).apply();
        }
        tier.ledger.forgetDestroyed();
    }

    private void crashPrimaries() {
        tier.nodes.stream().filter(RedisPod::isPrimary).forEach(node -> act("crash " + node.name, node::kill));
    }

    /** The Lease expires after 15 s. */
    private void changeLeader() {
        operator.stop();
        nextLeaderAt = tier.now + 8;
    }

    private void changeVersion(int version) {
        tier.log("set the version to " + version);
        tier.version = version;
        tier.revision++;
    }

    private void act(String what, Runnable action) {
        tier.log(what);
        action.run();
    }

    private void toPod(String what, Consumer<Pod> action) {
        if (!tier.pods().isEmpty()) {
            Pod pod = pick(tier.pods());
            act(what + " " + pod.name, () -> action.accept(pod));
        }
    }

    private List<Pod> on(Machine machine) {
        return tier.pods().stream().filter(pod -> pod.machine == machine).toList();
    }

    private void restore(Machine machine) {
        if (machine.off && random.nextBoolean()) {
            tier.log("its pods get new addresses");
            on(machine).forEach(pod -> pod.ip = tier.newId());
        }
        machine.off = false;
        machine.side = 0;
    }

    private static void fillDisk(Pod pod) {
        if (pod instanceof RedisPod node && node.persistent) {
            node.diskFull = true;
        }
    }

    static void deleteVolume(Pod pod) {
        if (pod instanceof RedisPod node && node.isManaged()) {
            node.delete();
            node.disk.clear();
            node.files.erase();
            node.aside.clear();
            node.diskFull = false;
        }
    }

    private void scale() {
        if (!tier.sentinels.isEmpty()) {
            int replicas = random.nextInt(1, Tier.MOST_PODS);
            act("set replicas to " + replicas, () -> cluster.getSpec().setReplicas(replicas));
        }
    }

    private void approve() {
        if (!operator.offers().isEmpty()) {
            operator.approve(pick(operator.offers()));
        }
    }

    private void repairPods() {
        tier.pods().forEach(pod -> pod.frozen = false);
        for (RedisPod node : tier.nodes) {
            node.diskFull = false;
            node.sync();
        }
    }

    private void heal() {
        tier.log("heal everything");
        tier.machines.forEach(this::restore);
        repairPods();
        if (random.nextBoolean()) {
            operator.stop();
            for (int i = 0; i < 15; i++) {
                tick();
            }
        }
        act("start the operator", operator::start);
        awaitHealthy();
    }

    /** The administrator waits for a while, and then takes one of the actions that the status names. */
    private void awaitHealthy() {
        for (int ticks = 1; ticks <= HEALING_TICKS; ticks++) {
            tick();
            if (operator.state()
                    .filter(found ->
                            found.isHealthy() && !found.rollingOut() && !ClusterSpec.isAddingPersistence(cluster))
                    .isPresent()) {
                tier.ledger.verify(tier.nodes.get(
                        operator.state().orElseThrow().primary().orElseThrow().ordinal()));
                return;
            }
            if (ticks % 40 == 0) {
                approve();
                if (tier.version == 7 && operator.advisesVersion()) {
                    changeVersion(8);
                }
            }
        }
        ClusterState state = operator.state().orElseThrow();
        throw tier.failure("the RedisCluster does not become healthy: " + state.shortcomings()
                + state.plan().problems());
    }

    private void tick() {
        passTime();
        operator.reconcile();
        status.check();
    }

    private void passTime() {
        tier.tick();
        if (tier.now == nextLeaderAt) {
            act("a new leader starts", operator::start);
        }
        for (RedisPod node : tier.nodes) {
            if (tier.acceptsWrites(node) && hasClients(node) && random.nextInt(4) > 0) {
                tier.write(node);
            }
        }
    }

    /** Clients on every side find a primary through the Service or through a sentinel. */
    private boolean hasClients(RedisPod node) {
        return node.label.equals(Labels.PRIMARY)
                || tier.sentinels.stream().anyMatch(one -> node.reaches(one) && one.primary.equals(node.ip));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
