package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.WriteRejection;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sharding.Shard;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * State of a RedisCluster in one reconciliation, from which its status and Events follow. Immutable.
 *
 * @param error what keeps the spec from being applied; empty when it was applied
 * @param rollout how far pods of a newer template have replaced those of an earlier one
 * @param observation what the nodes said, and what was to be done about it
 * @param readyPods names of the pods that are ready
 * @param failure what went wrong in carrying out the plan; empty when nothing did
 * @param barrier what keeps clients from a primary that takes writes; empty when nothing does
 * @param faults the faults of its claims and Kubernetes nodes
 * @param rolloutHealth whether a rolling update explains what is missing; see {@link #at}
 */
public record ClusterState(
        Optional<BlockingError> error,
        Rollout rollout,
        ClusterObservation observation,
        Set<String> readyPods,
        Optional<String> failure,
        Optional<BlockingError> barrier,
        KubernetesFaults faults,
        RolloutHealth rolloutHealth) {

    /** Creates a state whose rolling update has not been judged yet. */
    public ClusterState(
            Optional<BlockingError> error,
            Rollout rollout,
            ClusterObservation observation,
            Set<String> readyPods,
            Optional<String> failure,
            Optional<BlockingError> barrier,
            KubernetesFaults faults) {
        this(error, rollout, observation, readyPods, failure, barrier, faults, RolloutHealth.NONE);
    }

    /**
     * Returns the same state with its rolling update judged at the time {@code now}.
     *
     * @param cluster has the status of the previous reconciliation
     * @param deadline the longest that one step of the update may take
     */
    public ClusterState at(RedisCluster cluster, Duration deadline, Instant now) {
        RolloutHealth health = RolloutHealth.of(cluster, this, deadline, now);
        return new ClusterState(error, rollout, observation, readyPods, failure, barrier, faults, health);
    }

    /** Before the plan is carried out. */
    public static ClusterState of(
            Optional<BlockingError> error, Rollout rollout, ClusterObservation nodes, ClusterPods pods) {
        return new ClusterState(
                error, rollout, nodes, pods.ready(), Optional.empty(), Optional.empty(), KubernetesFaults.NONE);
    }

    /** The same after the plan was carried out. */
    public ClusterState with(Optional<String> failed, Optional<BlockingError> barrierNow) {
        return new ClusterState(error, rollout, observation, readyPods, failed, barrierNow, faults, rolloutHealth);
    }

    public ClusterState withError(Optional<BlockingError> found) {
        return new ClusterState(found, rollout, observation, readyPods, failure, barrier, faults, rolloutHealth);
    }

    public ClusterState with(KubernetesFaults found) {
        return new ClusterState(error, rollout, observation, readyPods, failure, barrier, found, rolloutHealth);
    }

    /** Returns the same state with the steps of its plan postponed. */
    public ClusterState withoutSteps() {
        return without(plan().steps());
    }

    ClusterState without(List<Step> steps) {
        return new ClusterState(
                error, rollout, observation.withhold(steps), readyPods, failure, barrier, faults, rolloutHealth);
    }

    /** Returns the same state with other problems in its plan. */
    public ClusterState withProblems(List<Plan.Problem> problems) {
        Plan plan = new Plan(plan().primary(), plan().steps(), problems, plan().epoch(), plan().approved());
        return new ClusterState(
                error, rollout, observation.with(plan), readyPods, failure, barrier, faults, rolloutHealth);
    }

    public List<NodeView> nodes() {
        return observation.nodes();
    }

    public Plan plan() {
        return observation.plan();
    }

    public List<String> shortcomings() {
        return observation.health().shortcomings();
    }

    /** The nodes that answer, and report that they do not serve all clients. */
    public List<NodeView> limited() {
        return nodes().stream()
                .filter(node -> node.isUp() && node.issue().isPresent())
                // A switchover leaves min-replicas-to-write on the former primary, which clients no longer use.
                .filter(node -> !WriteRejection.lacksReplicas(node)
                        || observation.undisputed().contains(node))
                .toList();
    }

    /** Returns the cause if a primary cannot be observed because it has reached {@code maxclients}. */
    public Optional<String> primariesFullOfClients() {
        return serves() ? Optional.empty() : FullOfClients.describePrimaries(nodes());
    }

    /** Returns a clause that names the PodDisruptionBudget for which a restart waits; an empty string if none waits. */
    public String awaitedBudget() {
        return plan().steps().stream()
                .flatMap(step -> step instanceof Restart restart ? restart.refusedBy().stream() : Stream.empty())
                .map(budget -> "; the restart waits until PodDisruptionBudget " + budget
                        + " allows an eviction, for example after a node drain")
                .findFirst()
                .orElse("");
    }

    /** Whether pods of an earlier template still run. */
    public boolean rollingOut() {
        return rollout.isUnderWay();
    }

    /** The node that takes all writes, as far as its own word goes; empty in mode Cluster. */
    public Optional<NodeView> primary() {
        return plan().primary().filter(NodeView::isPrimary);
    }

    /**
     * Returns the shards whose primary serves; empty unless the mode is Cluster. Clients need one ready pod for the
     * Service, and are then redirected by address. A new primary therefore serves its slots before its pod is ready.
     */
    public List<Shard> servingShards() {
        List<Shard> shards =
                observation.topology().ownership().map(SlotOwnership::shards).orElse(List.of());
        boolean reachable = shards.stream()
                .anyMatch(shard -> readyPods.contains(shard.primary().pod()));
        return shards.stream()
                .filter(shard -> readyPods.contains(shard.primary().pod())
                        || reachable
                                && shard.primary().vitals().stateOk()
                                && !shard.primary().node().terminating())
                .toList();
    }

    /** Whether clients can write now, by the way that the binding Secret names. */
    public boolean takesWrites() {
        return serves() && whyWritesFail().isEmpty();
    }

    /** Returns why writes fail even if the pods of all primaries are ready; empty if nothing prevents them. */
    public Optional<BlockingError> whyWritesFail() {
        return barrier.or(faults::noEndpoint).or(this::rejection).or(this::clusterDown);
    }

    /** The readiness probe notices some of these issues much later, and others never. */
    private Optional<BlockingError> rejection() {
        Set<String> primaries = observation.primaries();
        List<String> rejecting = limited().stream()
                .filter(node -> primaries.contains(node.pod()) && WriteRejection.rejectsWrites(node))
                .map(node -> node.pod() + " " + whyRejecting(node))
                .toList();
        return rejecting.isEmpty()
                ? Optional.empty()
                : Optional.of(new BlockingError(Ready.WRITES_REJECTED, Listing.clauses(rejecting)));
    }

    private String whyRejecting(NodeView primary) {
        return observation.sentinels().unconfirmed() && WriteRejection.lacksReplicas(primary)
                ? "rejects writes (NOREPLICAS) because it is isolated from a replica and from most sentinels, which may"
                        + " have promoted that replica. See the condition Degraded"
                : primary.issue().orElseThrow().message();
    }

    private Optional<BlockingError> clusterDown() {
        List<String> down = servingShards().stream()
                .filter(shard -> !shard.primary().vitals().stateOk())
                .map(shard -> shard.primary().pod())
                .toList();
        return down.isEmpty()
                ? Optional.empty()
                : Optional.of(new BlockingError(
                        Ready.SLOTS_UNSERVED,
                        "these primaries answer CLUSTERDOWN, because they cannot reach enough of the other primaries: "
                                + Listing.names(down)));
    }

    /** Whether the primary, or all primaries, of the cluster are ready. */
    public boolean serves() {
        if (observation.isReadOnlyCopy()) {
            return false;
        }
        return observation.topology().ownership().isEmpty()
                ? primary().filter(node -> readyPods.contains(node.pod())).isPresent()
                : servingShards().stream()
                                .mapToInt(shard -> shard.slots().count())
                                .sum()
                        == Slots.COUNT;
    }

    /** Names the primaries, for people; only while there are any. */
    public String whoServes() {
        return observation.topology().ownership().isEmpty()
                ? primary().orElseThrow().pod() + " accepts writes"
                : servingShards().size() + " primaries accept writes for all " + Slots.COUNT + " slots";
    }

    public boolean isHealthy() {
        return serves() && isComplete();
    }

    /** Returns whether the topology lacks nothing and all pods are ready, even if it is a read-only copy. */
    public boolean isComplete() {
        return shortcomings().isEmpty()
                && plan().steps().isEmpty()
                && plan().problems().isEmpty()
                && failure.isEmpty()
                && limited().isEmpty()
                && nodes().stream().allMatch(node -> readyPods.contains(node.pod()));
    }
}
