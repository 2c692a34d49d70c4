package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.scripts.Decisions;
import io.redtier.operator.rediscluster.sentinel.accidents.Pod.Machine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A RedisCluster in Sentinel or Standalone mode on Kubernetes nodes that can be cut off: its pods, their start scripts
 * and replication. Unlike {@code ModelTier}, it advances in ticks, so that faults can interrupt a failover. Mutable.
 */
final class Tier {

    /** The period of the sentinels' hello messages. */
    static final long TICK_MILLIS = 2000;

    static final int MOST_PODS = 4;
    private static final int GATE_TICKS = 30;
    static final int HELLO_BYTES = 150;

    final List<Machine> machines;
    /** Includes the volumes of pods that a scale-in has removed. */
    final List<RedisPod> nodes = new ArrayList<>();

    final List<SentinelPod> sentinels = new ArrayList<>();
    final Decisions decisions = new Decisions();
    final Ledger ledger = new Ledger(this);
    final Replication replication = new Replication(ledger);

    /** The number of replicas of the StatefulSet. */
    int size;

    /** The revision and the major version of the pod templates. */
    int revision;

    int version = 7;

    /** Whether persistence has been added, so that each new Redis pod gets a volume. */
    boolean addsVolumes;

    boolean fencing;
    boolean operatorRuns = true;

    /** Whether each tick deletes and creates pods; false while {@link TierChanges} does that. */
    boolean replacesPods = true;

    int now;

    private final SentinelSettings settings;
    private final List<String> log = new ArrayList<>();
    private int lastId;

    /** @param settings null in Standalone mode */
    Tier(SplittableRandom random, int size, boolean persistent, SentinelSettings settings) {
        int count = random.nextInt(2, 5);
        this.machines = IntStream.range(0, count).mapToObj(i -> new Machine()).toList();
        this.size = size;
        this.settings = settings;
        for (int i = 0; i < (settings == null ? 1 : MOST_PODS); i++) {
            nodes.add(new RedisPod(
                    i, machines.get(i % count), persistent, () -> timeOf(now).getEpochSecond()));
        }
        boolean even = random.nextBoolean();
        for (int i = 0; settings != null && i < 3; i++) {
            sentinels.add(new SentinelPod(i, machines.get(even ? i % count : random.nextInt(count)), this));
        }
    }

    static Instant timeOf(int tick) {
        return Instant.EPOCH.plusMillis(tick * TICK_MILLIS);
    }

    boolean isMajority(long count) {
        return 2 * count > sentinels.size();
    }

    boolean reachesOperator(Pod pod) {
        return operatorRuns && pod.machine.side == 0 && !pod.hidden;
    }

    /** Returns the replicas that receive the primary's writes. */
    List<RedisPod> replicasOf(RedisPod primary) {
        return nodes.stream()
                .filter(node -> node.linked && node.follows.equals(primary.ip) && primary.reaches(node))
                .filter(node -> !node.diskFull && node.canResumeFrom(primary))
                .toList();
    }

    /** A replica counts for min-replicas-to-write until it has been silent for min-replicas-max-lag. */
    boolean lacksReplicas(RedisPod node) {
        return node.isPrimary()
                && node.required > 0
                && node.required
                        > nodes.stream()
                                .filter(other -> other.follows.equals(node.ip))
                                .filter(other -> other.linked || other.lingering && other.idle < 5)
                                .count();
    }

    boolean acceptsWrites(RedisPod node) {
        return node.isPrimary() && node.loading == 0 && !node.frozen && !node.diskFull && !lacksReplicas(node);
    }

    /** Returns whether clients on the operator's side can write through the Service. */
    boolean isWritable() {
        return nodes.stream()
                .anyMatch(node -> node.label.equals(Labels.PRIMARY) && node.answers(0) && acceptsWrites(node));
    }

    String newId() {
        return "x" + ++lastId;
    }

    /** Returns the Redis pod with this address, or null. */
    RedisPod at(String ip) {
        for (RedisPod node : nodes) {
            if (node.exists() && node.ip.equals(ip)) {
                return node;
            }
        }
        return null;
    }

    Pod named(String name) {
        return Stream.<Pod>concat(nodes.stream(), sentinels.stream())
                .filter(pod -> pod.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    List<Pod> pods() {
        return Stream.<Pod>concat(nodes.stream(), sentinels.stream())
                .filter(Pod::exists)
                .toList();
    }

    Set<String> readyPods() {
        return pods().stream().filter(Pod::isReady).map(pod -> pod.name).collect(Collectors.toSet());
    }

    void powerOff(Machine machine) {
        machine.off = true;
        pods().stream().filter(pod -> pod.machine == machine).forEach(Pod::kill);
    }

    void tick() {
        now++;
        if (replacesPods) {
            nodes.forEach(node -> runKubernetes(node, node.ordinal < size));
            sentinels.forEach(sentinel -> runKubernetes(sentinel, true));
        }
        ledger.forgetDestroyed();
        nodes.stream().filter(Pod::isActive).forEach(Replication::advanceFiles);
        sentinels.stream().filter(Tier::isStarting).forEach(this::start);
        nodes.stream().filter(Tier::isStarting).forEach(this::start);
        List<SentinelPod> watching =
                sentinels.stream().filter(SentinelPod::watches).toList();
        watching.forEach(SentinelPod::queryPrimary);
        watching.forEach(SentinelPod::sendHello);
        nodes.stream().filter(node -> node.running && settings != null).forEach(node -> node.scripts.run(this));
        watching.forEach(SentinelPod::failOverIfNeeded);
        watching.forEach(SentinelPod::reconfigure);
        for (RedisPod node : nodes) {
            if (node.isActive() && node.loading == 0 && node.role == Role.PARKED) {
                leaveParking(node);
            } else if (node.isActive() && node.isPrimary() && node.offset > 0) {
                node.offset += HELLO_BYTES;
            }
        }
        nodes.stream()
                .filter(node -> node.running && !node.isPrimary())
                .forEach(node -> replication.advance(node, at(node.follows)));
        pods().stream().filter(pod -> pod.wasReady != pod.isReady()).forEach(pod -> {
            pod.wasReady = pod.isReady();
            pod.changedAt = now;
        });
    }

    private void runKubernetes(Pod pod, boolean wanted) {
        pod.terminating |= pod.exists() && !wanted;
        if (pod.isManaged() && pod.terminating) {
            pod.delete();
        } else if (pod.isManaged() && wanted && !pod.exists() && !pod.unschedulable) {
            create(pod);
        }
    }

    void create(Pod pod) {
        pod.uid = newId();
        pod.ip = newId();
        pod.revision = revision;
        pod.changedAt = now;
        if (pod instanceof RedisPod node) {
            node.version = version;
            node.persistent |= addsVolumes;
        }
    }

    private static boolean isStarting(Pod pod) {
        return pod.exists() && !pod.running && !pod.machine.off;
    }

    /** As start-sentinel.sh. */
    private void start(SentinelPod sentinel) {
        Optional<SentinelPod> example = sentinel.primary.isEmpty() ? namingPrimary(sentinel) : Optional.empty();
        if (example.isPresent() && answersAsPrimary(sentinel, example.get().primary)) {
            sentinel.monitor(example.get().primary, settings, example.get().epoch);
            sentinel.era = example.get().era;
        } else if (example.isPresent() && ++sentinel.gated < GATE_TICKS) {
            return;
        }
        sentinel.running = true;
    }

    /** As start-redis.sh. */
    private void start(RedisPod node) {
        boolean named =
                namingPrimary(node).filter(one -> one.primary.equals(node.ip)).isPresent();
        if (named && ++node.gated < GATE_TICKS) {
            return;
        }
        if (node.diskVersion > node.version && !node.disk.isEmpty()) {
            if (namingPrimary(node)
                    .filter(one -> answersAsPrimary(node, one.primary))
                    .isEmpty()) {
                node.crashLooping = true;
                node.gated = 0;
                return;
            }
            node.aside.or(node.disk);
            node.disk.clear();
        }
        node.start(newId(), sentinels.isEmpty() ? Role.PRIMARY : Role.PARKED);
        node.loading = node.disk.isEmpty() ? 0 : replication.loadTicks;
    }

    private void leaveParking(RedisPod node) {
        namingPrimary(node)
                .filter(sentinel -> answersAsPrimary(node, sentinel.primary))
                .ifPresent(sentinel -> followWithoutOperator(node, sentinel.primary));
    }

    void followWithoutOperator(RedisPod node, String address) {
        ledger.redirectedWithoutOperator(node);
        node.follow(address);
    }

    private boolean answersAsPrimary(Pod from, String address) {
        return from.reaches(at(address)) && at(address).isPrimary();
    }

    /** As named_primary of common.sh: if a majority agrees, returns the sentinel with the latest epoch. */
    private Optional<SentinelPod> namingPrimary(Pod from) {
        List<SentinelPod> answering = sentinels.stream()
                .filter(one -> one.watches() && from.reaches(one))
                .toList();
        return answering.stream()
                .filter(one -> 2
                                * answering.stream()
                                        .filter(other -> other.primary.equals(one.primary))
                                        .count()
                        > sentinels.size())
                .findFirst()
                .map(majority -> answering.stream()
                        .filter(one -> one.epoch > majority.epoch)
                        .max(Comparator.comparingLong(one -> one.epoch))
                        .orElse(majority));
    }

    /** A client writes to a node, and waits for its replicas. */
    void write(RedisPod primary) {
        List<RedisPod> replicas = replicasOf(primary);
        boolean all = nodes.stream()
                .allMatch(node -> node == primary || replicas.contains(node) || node.ordinal >= size && !node.exists());
        primary.write(ledger.acknowledge(primary, replicas.size(), all));
        replicas.forEach(node -> node.copy(primary));
    }

    /** The switchover of the operator and of the preStop hook, which waits until the replicas have caught up. */
    void switchOver(RedisPod primary, SentinelPod sentinel) {
        sentinel.forceFailover().ifPresent(successor -> primary.follow(successor.ip));
    }

    void log(String event) {
        log.add(now + ": " + event);
    }

    AssertionError failure(String problem) {
        return new AssertionError(problem + "\n" + String.join("\n", log) + "\n"
                + String.join("\n", pods().stream().map(Pod::toString).toList()));
    }
}
