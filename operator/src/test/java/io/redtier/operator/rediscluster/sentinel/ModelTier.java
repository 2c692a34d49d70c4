package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Configure;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Replicate;
import io.redtier.operator.rediscluster.plan.Step.Reset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A small model of the modes Sentinel and Standalone: pods, replication and the start-up gate as far as the planner depends on them. Time
 * passes in {@link #settle()}, after which sentinels have done {@link ModelSentinels what they do by themselves}.
 */
final class ModelTier {

    TopologySpec spec;
    /** Names of the pods that sentinels are not to promote. */
    Set<String> barred = Set.of();

    final List<ModelNode> nodes;
    ModelSentinels sentinels;
    /** What the status says. */
    private String lastPrimary = "";

    private String lastPrimaryIp = "";
    /** The last write that anybody has who can return. */
    int newest;

    private int lastName;
    /** As many data pods as the StatefulSet is to have. */
    private int pods;

    ModelTier(TopologySpec spec) {
        this.spec = spec;
        this.nodes = new ArrayList<>();
        this.pods = spec.dataPods();
        for (int i = 0; i < spec.dataPods(); i++) {
            nodes.add(new ModelNode(i, newName("h")));
        }
        this.sentinels = new ModelSentinels(this, spec.sentinels());
        startAll();
    }

    String newName(String kind) {
        return kind + ++lastName;
    }

    String newIp() {
        lastName++;
        return "10.0." + lastName / 250 + "." + lastName % 250;
    }

    /** The operator writes the status. */
    void report(NodeView primary) {
        lastPrimary = primary.pod();
        lastPrimaryIp = primary.ip();
    }

    Optional<ModelNode> at(String ip) {
        return nodes.stream().filter(node -> node.running && node.ip.equals(ip)).findFirst();
    }

    ClusterView view() {
        return new ClusterView(
                nodes.stream().map(ModelNode::view).toList(), sentinels.view(), lastPrimary, lastPrimaryIp);
    }

    // What happens to pods

    /** The pod is gone, and what it had in memory. */
    void stop(int i) {
        ModelNode node = nodes.get(i);
        node.running = false;
        node.uid = "";
        node.ip = "";
        node.label = "";
        node.reload(newName("h"), spec.persistent());
        rememberWhatIsLeft();
    }

    /** Only its process ends, and is started again. */
    void crash(int i) {
        ModelNode node = nodes.get(i);
        if (node.running) {
            node.running = false;
            node.reload(newName("h"), spec.persistent());
            rememberWhatIsLeft();
            // It stays down while sentinels name its address, or until they have had their time.
            settle();
            begin(node);
        }
    }

    /** New pods in place of all that are gone, as a StatefulSet makes them. */
    void startAll() {
        List<ModelNode> gone = nodes.stream().filter(node -> !node.running).toList();
        gone.forEach(node -> {
            node.uid = newName("u");
            node.ip = newIp();
        });
        gone.forEach(this::begin);
    }

    /** A new pod in place of one that is gone. */
    void start(int i) {
        nodes.get(i).uid = newName("u");
        nodes.get(i).ip = newIp();
        begin(nodes.get(i));
    }

    /** As a StatefulSet does: as many pods as that, the last ones new or gone. */
    void scale(int wanted) {
        pods = wanted;
        while (nodes.size() < pods) {
            nodes.add(new ModelNode(nodes.size(), newName("h")));
            start(nodes.size() - 1);
        }
        nodes.subList(pods, nodes.size()).clear();
        rememberWhatIsLeft();
    }

    /** As start-redis.sh does it. */
    private void begin(ModelNode node) {
        node.running = true;
        node.follows = "";
        node.synced = false;
        if (Math.max(spec.dataPods(), pods) == 1) {
            node.role = Role.PRIMARY;
            return;
        }
        node.role = Role.PARKED;
        followTheNamed(node);
    }

    void rememberWhatIsLeft() {
        newest = nodes.stream().mapToInt(node -> node.newest).max().orElse(0);
    }

    /**
     * A client writes where the Service leads, or where the sentinels say.
     *
     * @param more whether there are more keys then, else others are in their place
     */
    void write(boolean askSentinels, boolean more) {
        nodes.stream()
                .filter(node -> node.isPrimary()
                        && (askSentinels
                                ? sentinels.named().anyMatch(node.ip::equals)
                                : node.label.equals(Labels.PRIMARY)))
                .findFirst()
                .ifPresent(primary -> {
                    primary.newest = ++newest;
                    primary.keys = more ? primary.keys + 20 + primary.keys / 5 : Math.max(1, primary.keys);
                    primary.offset += 1000;
                    nodes.stream()
                            .filter(node -> node.running && node.role == Role.REPLICA)
                            .forEach(node -> {
                                if (node.synced && node.follows.equals(primary.ip)) {
                                    node.copy(primary);
                                } else {
                                    node.synced = false;
                                }
                            });
                });
    }

    // What happens by itself

    void settle() {
        replicate();
        sentinels.pass();
        nodes.stream().filter(node -> node.running && node.role == Role.PARKED).forEach(this::followTheNamed);
        replicate();
        sentinels.pass();
        replicate();
    }

    /** A parked node follows a primary of its own RedisCluster that more than half of the sentinels name. */
    private void followTheNamed(ModelNode node) {
        Map<String, Long> votes = sentinels.named().collect(Collectors.groupingBy(ip -> ip, Collectors.counting()));
        votes.entrySet().stream()
                .filter(entry -> entry.getValue() * 2 > spec.sentinels())
                .flatMap(entry -> at(entry.getKey()).stream())
                .filter(primary -> primary != node && primary.isPrimary())
                .findFirst()
                .ifPresent(primary -> node.follow(primary.ip));
    }

    private void replicate() {
        nodes.stream()
                .filter(node -> node.running && node.role == Role.REPLICA)
                .forEach(node -> at(node.follows).filter(ModelNode::isPrimary).ifPresent(node::copy));
    }

    // What the operator does

    void execute(Step step) {
        if (step instanceof Promote promote) {
            node(promote.node()).lead(newName("h"));
        } else if (step instanceof Replicate replicate) {
            ModelNode primary = node(replicate.primary());
            node(replicate.node()).follow(primary.ip);
            replicate();
        } else if (step instanceof LabelRole label) {
            node(label.node()).label = label.role();
        } else if (step instanceof Monitor monitor) {
            sentinels.monitor(monitor.sentinel(), node(monitor.primary()).ip, monitor.settings(), monitor.epoch());
        } else if (step instanceof Configure configure) {
            sentinels.configure(configure.sentinel(), configure.settings());
        } else if (step instanceof Reset reset) {
            SentinelView.Watch watch = reset.sentinel().watch().orElseThrow();
            sentinels.monitor(reset.sentinel(), watch.ip(), watch.settings(), watch.configEpoch());
        } else {
            throw new AssertionError("not a step of these modes: " + step);
        }
    }

    /** All that the primary has is with the other one before it leads. */
    void handOver(NodeView from, NodeView to) {
        ModelNode successor = node(to);
        successor.copy(node(from));
        successor.lead(newName("h"));
        sentinels.agreeOn(successor.ip);
        node(from).follow(successor.ip);
        node(from).label = Labels.REPLICA;
        successor.label = Labels.PRIMARY;
        settle();
    }

    private ModelNode node(NodeView view) {
        ModelNode node = nodes.get(view.ordinal());
        if (!node.uid.equals(view.uid())) {
            throw new AssertionError("somebody else answers at " + view.ip());
        }
        return node;
    }

    List<String> describe() {
        List<String> all = new ArrayList<>();
        nodes.forEach(node -> all.add(node.view() + " has " + node.newest));
        sentinels.view().forEach(sentinel -> all.add(sentinel.toString()));
        return all;
    }
}
