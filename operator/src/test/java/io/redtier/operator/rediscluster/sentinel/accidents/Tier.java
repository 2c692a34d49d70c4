package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.sentinel.accidents.Pod.Machine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
    private static final int HELLO_BYTES = 150;

    final List<Machine> machines;
    /** Includes the volumes of pods that a scale-in has removed. */
    final List<RedisPod> nodes = new ArrayList<>();

    final List<SentinelPod> sentinels = new ArrayList<>();
    final Ledger ledger = new Ledger(this);
    /** The number of replicas of the StatefulSet. */
    int size;

    private final SentinelSettings settings;
    private final List<String> log = new ArrayList<>();
    private int lastId;
    private int now;

    /** @param settings null in Standalone mode */
    Tier(int machineCount, int size, boolean persistent, SentinelSettings settings) {
        this.machines =
                IntStream.range(0, machineCount).mapToObj(i -> new Machine()).toList();
        this.size = size;
        this.settings = settings;
        for (int i = 0; i < (settings == null ? 1 : MOST_PODS); i++) {
            nodes.add(new RedisPod(i, machines.get(i % machineCount), persistent));
        }
        for (int i = 0; settings != null && i < 3; i++) {
            sentinels.add(new SentinelPod(i, machines.get(i % machineCount), this));
        }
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

    List<Pod> pods() {
        return Stream.<Pod>concat(nodes.stream(), sentinels.stream())
                .filter(Pod::exists)
                .toList();
    }

    void tick() {
        now++;
        nodes.forEach(node -> runKubernetes(node, node.ordinal < size));
        sentinels.forEach(sentinel -> runKubernetes(sentinel, true));
        ledger.forgetDestroyed();
        sentinels.stream().filter(Tier::isStarting).forEach(this::start);
        nodes.stream().filter(Tier::isStarting).forEach(this::start);
        List<SentinelPod> watching =
                sentinels.stream().filter(SentinelPod::watches).toList();
        watching.forEach(SentinelPod::queryPrimary);
        watching.forEach(SentinelPod::sendHello);
        watching.forEach(SentinelPod::failOverIfNeeded);
        watching.forEach(SentinelPod::reconfigure);
        for (RedisPod node : nodes) {
            if (node.isActive() && node.role == Role.PARKED) {
                leaveParking(node);
            } else if (node.isActive() && node.isPrimary() && node.offset > 0) {
                node.offset += HELLO_BYTES;
            }
        }
        nodes.stream().filter(node -> node.running && !node.isPrimary()).forEach(this::replicate);
    }

    private void runKubernetes(Pod pod, boolean wanted) {
        pod.terminating |= pod.exists() && !wanted;
        if (pod.isManaged() && pod.terminating) {
            pod.delete();
        } else if (pod.isManaged() && wanted && !pod.exists()) {
            pod.uid = newId();
            pod.ip = newId();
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
        } else if (example.isPresent() && ++sentinel.gated < GATE_TICKS) {
            return;
        }
        sentinel.running = true;
    }

    /** As start-redis.sh. */
    private void start(RedisPod node) {
        boolean named =
                namingPrimary(node).filter(one -> one.primary.equals(node.ip)).isPresent();
        if (!named || ++node.gated >= GATE_TICKS) {
            node.start(newId(), sentinels.isEmpty() ? Role.PRIMARY : Role.PARKED);
        }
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

    private void replicate(RedisPod node) {
        RedisPod source = at(node.follows);
        if (node.frozen || node.diskFull || !node.reaches(source) || !source.isPrimary() && !source.linked) {
            node.linked = false;
            node.unlinked += node.unlinked == RedisPod.NEVER ? 0 : 1;
        } else if (node.canResumeFrom(source)) {
            node.copy(source);
        } else {
            source.offset = Math.max(source.offset, HELLO_BYTES);
            ledger.overwrite(node, source);
        }
    }

    /** A client writes to a node, and waits for all replicas. */
    void write(RedisPod primary) {
        int number = ledger.acknowledge(primary);
        List<RedisPod> replicas = nodes.stream()
                .filter(node -> node.linked && node.follows.equals(primary.ip) && primary.reaches(node))
                .filter(node -> !node.diskFull && node.canResumeFrom(primary))
                .toList();
        primary.write(number);
        replicas.forEach(node -> node.copy(primary));
        if (nodes.stream()
                .allMatch(
                        node -> node == primary || replicas.contains(node) || node.ordinal >= size && !node.exists())) {
            ledger.confirm(number);
        }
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
