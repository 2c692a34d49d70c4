package io.redtier.operator.rediscluster.replacement;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Drains every Kubernetes node of a healthy RedisCluster with replicas, during rolling updates, moves of pods, deletions of claims,
 * the addition of persistence and closed maintenance windows. A drain asks for evictions at any moment, also within a reconciliation. Mutable.
 *
 * <ul>
 *   <li>No shard and no acknowledged write is lost, which the {@link SimulatedCluster} checks.
 *   <li>The operator deletes no ready Redis pod whose eviction its budget would refuse.
 *   <li>Each drain finishes, also while the window is closed, unless it would remove the last copy of a shard.
 *   <li>The update finishes, and all deleted claims are replaced, once the window is open and no node is cordoned.
 * </ul>
 */
public final class PlannedChanges {

    /** The start of the message with which a model reports that a shard has no copy left. */
    public static final String SHARD_LOST = "a shard was lost";

    /** The time in which a drain or an update must finish. */
    private static final int PATIENCE_TICKS = 900;

    /** How long a drain keeps asking for the eviction of a last copy. */
    private static final int BLOCKED_TICKS = 15;

    private enum Change {
        WINDOW,
        MOVE,
        CLAIM,
        TEMPLATE
    }

    private final SimulatedCluster model;
    private final SimulatedKubernetes kubernetes;
    private final SimulatedNodes nodes;
    private final Random random;
    private final RedisCluster cluster;

    /** The drain asks for evictions at one in this many moments. */
    private final int drainPause;

    /** Some seeds have only one kind of change, because an update keeps the others waiting. */
    private final List<Change> changes;

    private int draining = -1;

    /** For this many ticks, the drain waits for a restart or a switchover, to evict immediately before its decision or its execution. */
    private int aimingTicks;

    private int changesLeft;
    private ClusterState state;

    public PlannedChanges(RedisCluster cluster, SimulatedCluster model, Random random) {
        this.model = model;
        this.kubernetes = model.kubernetes();
        this.random = random;
        this.cluster = cluster;
        this.changes = random.nextInt(3) == 0
                ? List.of(pick(List.of(Change.MOVE, Change.CLAIM, Change.TEMPLATE)))
                : List.of(Change.values());
        this.nodes = new SimulatedNodes(model, random);
        this.drainPause = pick(List.of(1, 1, 3, 12));
    }

    /** Runs seeds until one loses a shard, and returns whether one did. Other violations do not count. */
    public static boolean someSeedLosesAShard(LongConsumer simulation) {
        return LongStream.rangeClosed(1, 1000)
                .mapToObj(seed -> catchThrowable(() -> simulation.accept(seed)))
                .anyMatch(thrown ->
                        thrown instanceof AssertionError && thrown.getMessage().startsWith(SHARD_LOST));
    }

    /** @param restartsIgnoreBudgets whether the operator restarts every pod with a DELETE, as version 1.3.0 does */
    public void run(boolean restartsIgnoreBudgets) {
        kubernetes.restartsIgnoreBudgets = restartsIgnoreBudgets;
        kubernetes.faultless = true;
        kubernetes.concurrently = this::act;
        kubernetes.afterObservation = observed ->
                aim(!kubernetes.misplaced.isEmpty() && observed.plan().steps().isEmpty());
        kubernetes.beforeStep = step -> aim(Disruption.of(step).isPresent());
        for (int node : shuffled(IntStream.range(0, model.nodes()).boxed().toList())) {
            changesLeft = 3;
            change();
            tick(pick(List.of(0, 0, 2, 8)));
            drain(node);
            tick(random.nextInt(8));
            if (nodes.cordoned.size() == model.nodes() - 1 || random.nextInt(3) > 0) {
                uncordon();
            }
        }
        changesLeft = 0;
        uncordon();
        kubernetes.windowOpen = true;
        kubernetes.misplaced = "";
        await("the update does not finish", this::isFinished);
        model.checkData();
    }

    private void change() {
        changesLeft--;
        Change change = pick(changes);
        if (change == Change.WINDOW) {
            kubernetes.windowOpen = !kubernetes.windowOpen;
            log("the maintenance window " + (kubernetes.windowOpen ? "opens" : "closes"));
        } else if (change == Change.MOVE) {
            kubernetes.misplaced = pick(random.nextBoolean() ? nodes.redisPods : nodes.allPods);
            log(kubernetes.misplaced + " has a better place");
        } else if (change == Change.CLAIM && !ClusterSpec.isPersistent(cluster)) {
            log("persistence is added");
            model.addPersistence();
        } else if (change == Change.CLAIM && ClusterSpec.isDurable(cluster)) {
            String pod = pick(nodes.redisPods);
            log("the claim of " + pod + " is deleted");
            kubernetes.deletedClaims.add(pod);
        } else {
            log("the template changes");
            model.changeTemplate();
        }
    }

    private void drain(int node) {
        log("drain node " + node);
        nodes.cordoned.add(node);
        draining = node;
        aimingTicks = pick(List.of(0, 40));
        await("the drain does not finish", () -> podsOn(node).isEmpty() || hasOnlyLastCopies(node));
        if (!podsOn(node).isEmpty()) {
            tick(BLOCKED_TICKS);
        }
        draining = -1;
    }

    /** Returns whether the other copies of the node's pods all wait for cordoned Kubernetes nodes. */
    private boolean hasOnlyLastCopies(int node) {
        return !kubernetes.pending.isEmpty()
                && nodes.pods().stream().allMatch(pod -> pod.ready() && !pod.terminating())
                && state.observation().onlyCopies().containsAll(podsOn(node));
    }

    private void uncordon() {
        log("uncordon " + nodes.cordoned);
        nodes.cordoned.clear();
    }

    private boolean isFinished() {
        return state.isHealthy()
                && !state.rollingOut()
                && !ClusterSpec.isAddingPersistence(cluster)
                && kubernetes.deletedClaims.isEmpty()
                && nodes.pods().stream().filter(pod -> !pod.terminating()).count() == nodes.allPods.size();
    }

    private void await(String problem, BooleanSupplier done) {
        for (int ticks = 0; ticks < PATIENCE_TICKS; ticks++) {
            tick(1);
            if (done.getAsBoolean()) {
                return;
            }
        }
        throw model.failure(problem + ": " + state.shortcomings() + state.plan().problems());
    }

    private void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            if (changesLeft > 0 && random.nextInt(15) == 0) {
                change();
            }
            nodes.replacePods();
            model.passTime();
            aimingTicks--;
            if (random.nextBoolean()) {
                act();
            }
            state = model.reconcile();
        }
    }

    /** One moment, in which the drain may ask for evictions and preStop hooks may run. */
    private void act() {
        if (draining >= 0 && aimingTicks <= 0 && random.nextInt(drainPause) == 0) {
            shuffled(podsOn(draining)).forEach(kubernetes::evict);
        }
        nodes.runSomeHooks();
    }

    private void aim(boolean disruptionIsDue) {
        if (draining >= 0 && aimingTicks > 0 && disruptionIsDue && random.nextInt(3) == 0) {
            aimingTicks = 0;
            shuffled(podsOn(draining)).forEach(kubernetes::evict);
        }
    }

    private List<String> podsOn(int node) {
        return nodes.pods().stream()
                .map(RollingPod::name)
                .filter(pod -> model.nodeOf(pod) == node)
                .toList();
    }

    private void log(String event) {
        model.pods().log(event);
    }

    private <T> List<T> shuffled(List<T> all) {
        List<T> copy = new ArrayList<>(all);
        Collections.shuffle(copy, random);
        return copy;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
