package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.discard.Histories;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RecordedEpoch;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.PartitionStep.Confirm;
import io.redtier.operator.rediscluster.plan.PartitionStep.Fence;
import io.redtier.operator.rediscluster.plan.PartitionStep.Park;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Configure;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Replicate;
import io.redtier.operator.rediscluster.plan.Step.Reset;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.replacement.SimulatedKubernetes;
import io.redtier.operator.rediscluster.replacement.SimulatedPersistence;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.status.ClusterConditions;
import io.redtier.operator.status.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Observes the model, and executes the operator's decisions on it. Mutable. */
final class Operator {

    final Recovery recovery;
    final SimulatedKubernetes kubernetes;

    private final Tier tier;
    private final RedisCluster cluster;
    private Histories histories = Histories.NONE;
    private String lastPrimary = "";
    private String lastPrimaryIp = "";
    /** The number of steps after which the operator is killed; negative if it is not. */
    private int stepsLeft = -1;

    private ClusterState state;

    Operator(Tier tier, RedisCluster cluster) {
        this.tier = tier;
        this.cluster = cluster;
        this.recovery = new Recovery(tier, cluster);
        this.kubernetes = new SimulatedKubernetes(cluster, new Rollouts(tier), Rollouts.DEADLINE);
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setConditions(List.of());
    }

    void start() {
        tier.operatorRuns = true;
        stepsLeft = -1;
    }

    void stop() {
        tier.operatorRuns = false;
        state = null;
        histories = Histories.NONE;
        recovery.operatorStopped();
        kubernetes.operatorStopped();
        tier.ledger.operatorStopped();
    }

    void killAfter(int steps) {
        stepsLeft = steps;
    }

    /** Returns the state behind the status; empty while no operator has observed the RedisCluster. */
    Optional<ClusterState> state() {
        return Optional.ofNullable(state);
    }

    List<ApprovalRequest> offers() {
        return state().stream()
                .flatMap(found ->
                        Stream.concat(found.plan().problems().stream(), found.observation().approvalNeeded().stream()))
                .flatMap(problem -> problem.approvals().stream())
                .toList();
    }

    void approve(ApprovalRequest offer) {
        tier.log("approved: " + offer.what());
        cluster.getMetadata().setAnnotations(new HashMap<>(Map.of(ClusterSpec.APPROVE, offer.id())));
        giveUp(offer.what());
        reconcile();
    }

    /** Gives up the writes that the description of an approved request names. */
    private void giveUp(String what) {
        String[] halves = what.split(";", 2);
        List<RedisPod> named = named(halves[0]);
        if (halves[0].startsWith("make")) {
            tier.ledger.approve(named.get(0), named(halves[1]), true);
        } else if (halves[0].startsWith("let")) {
            int loser = halves[0].startsWith("let " + named.get(0).name) ? 0 : 1;
            tier.ledger.approve(named.get(1 - loser), List.of(named.get(loser)), false);
        }
    }

    /** Returns whether the status reports a fault, or asks for an approval. */
    boolean reportsTrouble() {
        return Degraded.TYPE.isTrueIn(cluster.getStatus().getConditions()) || !offers().isEmpty();
    }

    /** Returns whether the status advises a change of the version. */
    boolean advisesVersion() {
        return cluster.getStatus().getConditions().stream()
                .anyMatch(condition -> condition.getMessage().contains("version"));
    }

    private List<RedisPod> named(String text) {
        return tier.nodes.stream().filter(node -> text.contains(node.name)).toList();
    }

    void addPersistence() {
        SimulatedPersistence.add(cluster);
        tier.addsVolumes = true;
        tier.revision++;
    }

    /** As the annotation that requests a switchover. */
    void requestSwitchover() {
        reconcile(Optional.of(lastPrimary));
    }

    void reconcile() {
        reconcile(Optional.empty());
    }

    private void reconcile(Optional<String> switchover) {
        if (!tier.operatorRuns) {
            return;
        }
        Instant now = Tier.timeOf(tier.now);
        ClusterObservation found = recovery.observe(this::observe, this::giveUp);
        histories = histories.after(found.nodes(), now);
        histories.discards().forEach(tier.ledger::report);
        found.nodes().stream().filter(NodeView::isPrimary).forEach(node -> tier.ledger.observe(pod(node)));
        state = kubernetes.decide(found, tier.readyPods(), switchover);
        SimulatedPersistence.report(
                cluster,
                state,
                name -> tier.named(name) instanceof RedisPod node && node.persistent,
                name -> tier.named(name) instanceof RedisPod node && node.persistent && !node.files.isRewriting());
        Plan plan = state.plan();
        RedisClusterStatus status = cluster.getStatus();
        status.setConditions(
                Conditions.merge(status.getConditions(), ClusterConditions.of(cluster, state, status), 1L, now));
        tier.size = found.topology().dataPods();
        found.configurable().stream().filter(NodeView::isUp).forEach(node -> {
            pod(node).barred = found.sentinels().barred().contains(node.pod());
            pod(node).required = 0;
        });
        cluster.getStatus().setPrimaryEpoch(RecordedEpoch.next(cluster, plan));
        state.primary().ifPresent(primary -> {
            lastPrimary = primary.pod();
            lastPrimaryIp = plan.steps().stream().anyMatch(Monitor.class::isInstance) ? lastPrimaryIp : primary.ip();
        });
        kubernetes.updateBudgets(state);
        for (Step step : plan.steps()) {
            if (stepsLeft-- == 0) {
                tier.log("the operator is killed");
                stop();
                return;
            }
            if (kubernetes.begin(step)) {
                execute(step);
            }
        }
    }

    private ClusterObservation observe(RedisCluster subject) {
        int wanted = Math.max(tier.size, ClusterSpec.dataPods(cluster));
        ClusterView view = new ClusterView(
                tier.nodes.stream()
                        .filter(node -> node.exists() || node.ordinal < wanted)
                        .map(node -> node.view(tier.lacksReplicas(node)))
                        .toList(),
                tier.sentinels.stream()
                        .filter(Pod::exists)
                        .map(SentinelPod::view)
                        .toList(),
                lastPrimary,
                lastPrimaryIp);
        Map<String, String> machines = tier.pods().stream()
                .collect(Collectors.toMap(pod -> pod.name, pod -> "node-" + tier.machines.indexOf(pod.machine)));
        return ClusterObservation.of(subject, view.withMachines(machines), tier.size);
    }

    private void execute(Step step) {
        tier.log(step.describe() + ": " + step.reason());
        if (step instanceof Promote promote) {
            pod(promote.node()).promote(tier.newId());
            tier.ledger.leads(pod(promote.node()));
        } else if (step instanceof Replicate replicate) {
            pod(replicate.node()).follow(replicate.primary().ip());
        } else if (step instanceof Confirm confirm) {
            confirm(pod(confirm.node()), confirm.reason().contains("approved"));
        } else if (step instanceof Fence fence) {
            pod(fence.node()).required = Math.max(pod(fence.node()).required, fence.replicas());
        } else if (step instanceof Park park) {
            pod(park.node()).park();
        } else if (step instanceof Restart restart) {
            kubernetes.execute(restart);
        } else if (step instanceof LabelRole label) {
            pod(label.node()).label = label.role();
        } else if (step instanceof Monitor monitor) {
            pod(monitor.sentinel()).monitor(monitor.primary().ip(), monitor.settings(), monitor.epoch());
        } else if (step instanceof Configure configure) {
            pod(configure.sentinel()).settings = configure.settings();
        } else if (step instanceof Reset reset) {
            Watch watch = reset.sentinel().watch().orElseThrow();
            pod(reset.sentinel()).monitor(watch.ip(), watch.settings(), watch.configEpoch());
        } else if (step instanceof Switchover switchover) {
            if (pod(switchover.primary()).isPrimary()
                    && switchover.replicas().stream()
                            .allMatch(replica -> replica.data().offset()
                                    >= switchover.primary().data().offset())) {
                tier.switchOver(pod(switchover.primary()), pod(switchover.sentinel()));
                if (!pod(switchover.primary()).isPrimary()) {
                    histories = histories.afterSwitchover(switchover.primary().pod(), Duration.ZERO);
                }
            }
        } else {
            throw tier.failure("the model does not know the step " + step);
        }
    }

    private void confirm(RedisPod primary, boolean approved) {
        List<Pod> cutOff = tier.pods().stream()
                .filter(pod -> pod.frozen || !pod.isManaged())
                .toList();
        boolean allowed = !Boolean.FALSE.equals(cluster.getSpec().getSentinel().getConfirmPrimaryAutomatically())
                && cutOff.stream().map(pod -> pod.machine).distinct().count() == 1;
        if (!approved && !allowed) {
            throw tier.failure("the primary was confirmed without the required approval");
        }
        tier.ledger.approve(
                primary,
                tier.nodes.stream()
                        .filter(node -> approved || cutOff.contains(node))
                        .toList(),
                true);
    }

    private RedisPod pod(NodeView node) {
        return tier.nodes.get(node.ordinal());
    }

    private SentinelPod pod(SentinelView sentinel) {
        return tier.sentinels.stream()
                .filter(pod -> pod.name.equals(sentinel.pod()))
                .findFirst()
                .orElseThrow();
    }
}
