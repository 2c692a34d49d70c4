package io.redtier.operator.rediscluster.sharding;

import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.discard.Discard;
import io.redtier.operator.rediscluster.discard.Histories;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ShardedObservation;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.replacement.PlannedChanges;
import io.redtier.operator.rediscluster.replacement.SimulatedKubernetes;
import io.redtier.operator.rediscluster.replacement.SimulatedPersistence;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sharding.ShardStep.AddSlots;
import io.redtier.operator.rediscluster.sharding.ShardStep.Attach;
import io.redtier.operator.rediscluster.sharding.ShardStep.Erase;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardStep.Release;
import io.redtier.operator.rediscluster.sharding.ShardStep.Takeover;
import io.redtier.operator.rediscluster.sharding.WriteLedger.Waiver;
import io.redtier.operator.rediscluster.sharding.WriteLedger.Write;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** A {@link ModelCluster} with clients, a user and the operator. Checks the invariants after everything that happens. */
final class AccidentWorld {

    /** An approved claim on slots, which must win when the pods that the approval names return. */
    private record Claim(ModelServer owner, Slots slots) {}

    final RedisCluster cluster;
    final AccidentView view = new AccidentView();
    final ShardPods pods = new ShardPods(this);
    final WriteLedger ledger = new WriteLedger();
    final SimulatedKubernetes kubernetes;
    ModelCluster model;

    /** Whether a sync, a rewrite or a start advanced when time last passed. */
    boolean busy;

    private final Random random;
    private final List<String> log = new ArrayList<>();
    /** They also cover what clients write to the pods that they name, until those pods have returned. */
    private final List<Waiver> waivers = new ArrayList<>();

    private final List<Claim> claims = new ArrayList<>();
    /** The request that the user has approved, until it has been carried out once. */
    private Optional<ApprovalRequest> approved = Optional.empty();

    private final List<Write> discarded = new ArrayList<>();
    /** The replication IDs with which the operator has seen a primary. */
    private final Set<String> seenHistories = new HashSet<>();

    private Histories histories = Histories.NONE;
    private ClusterState state;

    /** The IDs of the Redis nodes that a preStop hook has demoted since the operator's observation. */
    private final Set<String> demoted = new HashSet<>();

    AccidentWorld(RedisCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
        this.kubernetes = new SimulatedKubernetes(cluster, pods, ShardPods.DEADLINE);
        ShardsSpec spec = ClusterSpec.shards(cluster);
        this.model = new ModelCluster(spec, spec.pods());
        log.add(spec.toString());
    }

    void note(String what) {
        log.add(what);
    }

    void require(boolean holds, String problem) {
        if (!holds) {
            throw new AssertionError(problem);
        }
    }

    String history() {
        return String.join("\n", log) + "\n"
                + model.servers.stream()
                        .map(server -> server.ordinal + " " + server.id + " side " + server.side
                                + (server.running ? "" : " stopped") + " epoch " + server.epoch + " " + server.slots
                                + " " + server.primaryId + " keys " + server.keys()
                                + (server.files.isMarked() ? " marked" : ""))
                        .collect(Collectors.joining("\n"));
    }

    /** Applies a fault. What it destroys has no surviving copy. */
    void fault(String what, Runnable fault) {
        log.add(what);
        ledger.applyFault(model, fault);
        ledger.removeLost(model.servers);
        claims.clear();
        view.failed();
        view.update(model);
    }

    /** Applies an action of Redis or the operator, which must not discard a promised write. */
    void act(String what, Runnable action) {
        log.add(what);
        action.run();
        view.update(model);
        for (Write write : ledger.removeLost(model.servers)) {
            boolean noCopy = model.servers.stream().allMatch(server -> server.data[write.sample] == 0);
            require(!(ledger.planned && noCopy), PlannedChanges.SHARD_LOST + " with " + write);
            require(!write.promised, write + " was confirmed by all replicas, and is lost");
            boolean inSight = model.servers.stream()
                    .anyMatch(server -> server.side == 0 && write.pod.equals("shop-" + server.ordinal));
            if (inSight && !write.lostInCrash && seenHistories.contains(write.replicationId)) {
                discarded.add(write);
            }
        }
    }

    /** Lets the operator's detection of discarded writes observe the Redis nodes. */
    private void detectDiscards(ShardsView nodes) {
        nodes.pods().stream()
                .filter(NodeView::isPrimary)
                .forEach(node -> seenHistories.add(node.data().replicationId()));
        histories = histories.after(nodes.pods(), Instant.EPOCH);
        for (Discard discard : histories.discards()) {
            log.add("WritesDiscarded: " + discard.pod());
            ledger.reportDiscard(model, discard.pod());
        }
    }

    /** The operator observes the Redis nodes, and carries out no step. */
    void observe() {
        detectDiscards(view.of(model));
    }

    void passTime() {
        ledger.notePrimaries(model);
        act("time passes", () -> {
            model.settle();
            view.update(model);
            busy = new ModelSyncs(model).advance();
            if (new AccidentStarts(model).advance()) {
                busy = true;
                model.settle();
            }
        });
        ledger.notePrimaries(model);
        view.timePassed(model);
        observe();
        for (Claim claim : claims) {
            require(
                    claim.slots().without(claim.owner().slots).isEmpty(),
                    "the approved claim of shop-" + claim.owner().ordinal + " on " + claim.slots() + " was undone");
        }
        if (model.servers.stream().allMatch(server -> server.side == 0 && server.running)) {
            claims.clear();
            waivers.removeIf(waiver -> model.servers.stream()
                    .filter(server -> waiver.pods().contains(server.ordinal))
                    .allMatch(server -> model.servers.stream()
                            .noneMatch(other -> other != server && other.slots.intersects(server.slots))));
        }
    }

    /** Clients on every side write to every primary that accepts writes. */
    void write() {
        log.add("clients write");
        for (int sample = 0; sample < ModelCluster.SAMPLES.length; sample++) {
            for (ModelServer owner : model.servers) {
                if (view.acceptsWrites(owner) && owner.slots.contains(ModelCluster.SAMPLES[sample])) {
                    Optional<ModelServer> taker = model.taker(owner, sample).filter(view::acceptsWrites);
                    if (taker.isPresent()) {
                        ledger.write(model, taker.get(), sample, view.wrote(taker.get()));
                    }
                }
            }
        }
        waivers.forEach(waiver -> ledger.waive(model, waiver));
        view.update(model);
    }

    void changeSpec(int shards, int replicas) {
        log.add("the user asks for " + shards + " shards with " + replicas + " replicas");
        cluster.getSpec().setShards(shards);
        cluster.getSpec().setReplicas(replicas);
        model = model.as(ClusterSpec.shards(cluster));
    }

    /** Each pod gets its volume when it is replaced. */
    void addPersistence() {
        log.add("the user adds persistence");
        SimulatedPersistence.add(cluster);
        model.servers.forEach(server -> server.predatesVolumes = true);
        model = model.as(ClusterSpec.shards(cluster));
    }

    /** Approves one of the requests in the status; returns whether there was one. The annotation is never removed. */
    boolean approve() {
        List<ApprovalRequest> requests = state.plan().problems().stream()
                .flatMap(problem -> problem.approvals().stream())
                .toList();
        if (!requests.isEmpty()) {
            approve("the user", requests.get(random.nextInt(requests.size())));
        }
        return !requests.isEmpty();
    }

    void approve(String who, ApprovalRequest request) {
        log.add(who + " approves: " + request.what());
        cluster.getMetadata().setAnnotations(Map.of(ClusterSpec.APPROVE, request.id()));
        approved = Optional.of(request);
    }

    /** Approves the start of a primary with incomplete files, as its pod offers; returns whether there was one. */
    boolean approveStart() {
        Optional<ModelServer> waiting = model.servers.stream()
                .filter(server -> server.start == ModelServer.Start.WAITING)
                .findFirst();
        waiting.ifPresent(server -> {
            String others = model.servers.stream()
                    .filter(other -> other != server)
                    .map(other -> "shop-" + other.ordinal)
                    .collect(Collectors.joining(", "));
            String what = "start shop-" + server.ordinal + " and overwrite slots " + server.slots + " on " + others;
            log.add("the user approves: " + what);
            ledger.waive(model, ledger.waiver(what));
            server.start = ModelServer.Start.LOADING;
        });
        return waiting.isPresent();
    }

    /** Returns what the last reconciliation found. */
    ClusterState state() {
        return state;
    }

    void switchOverInHook(ModelServer primary, ModelServer replica) {
        demoted.add(primary.id);
        primary.electable = true; // It continues with a partial resynchronization.
        act(
                "the preStop hook of shop-" + primary.ordinal + " promotes shop-" + replica.ordinal,
                () -> new ModelSteps(model, ModelSteps.NEVER_KILLED).switchOver(primary, replica));
    }

    /**
     * Reconciles once, and returns whether there was something to do.
     *
     * @param killed whether the operator is killed after a random step
     */
    boolean reconcile(boolean killed, Optional<FailoverRequest> request) {
        ShardsView nodes = view.of(model);
        detectDiscards(nodes);
        demoted.clear();
        ClusterObservation observation = ShardedObservation.of(cluster, nodes, model.servers.size(), false);
        state = kubernetes.decide(observation, view.readyPods(model), request.map(FailoverRequest::pod));
        SimulatedPersistence.report(
                cluster,
                state,
                name -> NodeView.ordinalOf(name) < model.servers.size() && model.hasVolume(pods.named(name)),
                name -> model.hasVolume(pods.named(name))
                        && !pods.named(name).files.isRewriting());
        boolean budgetsChanged = kubernetes.updateBudgets(state);
        if (state.takesWrites() && demoted.isEmpty()) {
            Slots writable = view.writable(model);
            require(writable.count() == Slots.COUNT, "Ready, but writes fail in " + Slots.ALL.without(writable));
        }
        List<Step> steps = state.plan().steps();
        ModelSteps executor = new ModelSteps(model, killed ? random : ModelSteps.NEVER_KILLED);
        steps.subList(0, killed ? random.nextInt(steps.size() + 1) : steps.size())
                .forEach(step -> execute(step, executor));
        if (observation.topology().dataPods() == model.servers.size()) {
            return budgetsChanged || !steps.isEmpty();
        }
        approved.filter(one -> one.what().startsWith("remove"))
                .ifPresent(one -> ledger.waive(model, ledger.waiver(one.what())));
        act(
                "scale to " + observation.topology().dataPods() + " pods",
                () -> model.scale(observation.topology().dataPods()));
        return true;
    }

    private void execute(Step step, ModelSteps executor) {
        if (!kubernetes.begin(step)) {
            return;
        }
        if (step instanceof Restart restart) {
            log.add(step.describe() + ": " + step.reason());
            kubernetes.execute(restart);
            return;
        }
        if (isOutdated(step)) {
            log.add(step.describe() + " fails, because the roles have changed");
            return;
        }
        Optional<ApprovalRequest> used = approved.filter(one -> step.reason().startsWith("the approved request"));
        used.map(one -> ledger.waiver(one.what())).ifPresent(waiver -> {
            ledger.waive(model, waiver);
            if (!(step instanceof Erase)) {
                waivers.add(waiver);
            }
        });
        act(step.describe(), () -> executor.execute(step));
        if (step instanceof MoveSlots move) {
            ModelServer target = ModelSteps.server(model, move.to());
            ledger.migratedTo(model, target, move.slots());
            Slots moved = move.slots().without(move.slots().without(target.slots));
            for (Claim claim : List.copyOf(claims)) {
                Slots kept = claim.slots().without(moved);
                if (!kept.equals(claim.slots())) {
                    claims.set(claims.indexOf(claim), new Claim(claim.owner(), kept));
                    claims.add(new Claim(target, claim.slots().without(kept)));
                }
            }
        }
        if (used.isPresent() && (step instanceof Takeover || step instanceof AddSlots)) {
            ModelServer owner = ModelSteps.server(
                    model, step instanceof Takeover takeover ? takeover.replica() : ((AddSlots) step).node());
            if (!used.get().what().contains(WriteLedger.UNDONE)) {
                claims.add(new Claim(owner, step instanceof AddSlots add ? add.slots() : owner.slots));
            }
            approved = Optional.empty();
        }
    }

    /** Returns whether Redis or the executor rejects a step, because a preStop hook has demoted the primary that it relies on. */
    private boolean isOutdated(Step step) {
        return (step instanceof Handover handover
                        && demoted.contains(handover.primary().id()))
                || (step instanceof Attach attach
                        && demoted.contains(attach.primary().id()))
                || (step instanceof Release release
                        && demoted.contains(release.node().primaryId()));
    }

    /** Checks that clients find every promised write of which a copy has survived, and that every discard was reported. */
    void checkData() {
        for (Write write : ledger.surviving()) {
            require(
                    !write.promised || ledger.isServed(model, write),
                    write + " was confirmed by all replicas, and is not served");
        }
        discarded.forEach(write -> require(write.reported, write + " was discarded without a report"));
    }
}
