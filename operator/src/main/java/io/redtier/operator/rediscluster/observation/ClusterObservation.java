package io.redtier.operator.rediscluster.observation;

import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.plan.Deferred;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.ReplicationGroup;
import io.redtier.operator.rediscluster.plan.SourceCopy;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Next;
import io.redtier.operator.rediscluster.rollout.SoleCopies;
import io.redtier.operator.rediscluster.rollout.StrandedReplicas;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.sentinel.SentinelQuorum;
import io.redtier.operator.rediscluster.sharding.Resharding;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Observed nodes of a RedisCluster, and the plan that follows from them. Immutable.
 *
 * @param nodes one entry for every data pod that is wanted or exists
 * @param plan what is to be done
 * @param later steps that wait for others, or for a person
 * @param approvalNeeded what a person has to approve for that; empty when nothing
 * @param copy the Redis nodes that replicate from the source; empty unless {@link Following#hasCopy} holds
 */
public record ClusterObservation(
        List<NodeView> nodes,
        Plan plan,
        Health health,
        Topology topology,
        Sentinels sentinels,
        List<Step> later,
        Optional<Problem> approvalNeeded,
        Optional<SourceCopy> copy) {

    /**
     * How the observed topology differs from the spec.
     *
     * @param shortcomings what the topology lacks, a sentence each
     * @param whole whether the topology lacks nothing that pods could be waiting for; a change of shards that has come to a
     *     stand is nothing of that kind
     * @param resizing whether the number of shards or replicas is being changed, which takes a while, and nothing is amiss
     */
    public record Health(List<String> shortcomings, boolean whole, boolean resizing) {}

    /**
     * How the data is distributed over the Redis pods.
     *
     * @param ownership who owns which slots; empty unless the mode is Cluster
     * @param groups the primaries that answer, each with those in sync with it
     * @param dataPods how many data pods there have to be now; more than the spec asks for while one still has to hand over
     * @param sole data that would be lost with a pod
     */
    public record Topology(
            Optional<SlotOwnership> ownership, List<ReplicationGroup> groups, int dataPods, SoleCopies sole) {}

    /**
     * The state of the sentinels.
     *
     * @param addresses of the sentinels that answer
     * @param quorum whether they could fail over
     * @param barred names of the pods that sentinels are not to promote
     * @param failingOver whether a sentinel is promoting a replica
     * @param unconfirmed whether unreachable sentinels may have replaced the primary, so that its fence must stay
     */
    public record Sentinels(
            List<String> addresses,
            SentinelQuorum quorum,
            Set<String> barred,
            boolean failingOver,
            boolean unconfirmed) {

        static final Sentinels NONE = new Sentinels(List.of(), SentinelQuorum.NONE, Set.of(), false, false);
    }

    /** Removes the last pods, by the number of replicas of the StatefulSet. */
    record ScaleTo(int pods, String reason) implements Step {
        @Override
        public String describe() {
            return "ScaleIn to " + pods + " data pods";
        }
    }

    /**
     * The same with what is to be done about pods of an earlier template.
     *
     * @param window when pods that serve may be replaced
     * @param deadline the longest that a pod may take to serve
     */
    public ClusterObservation with(
            RollingUpdate rollingUpdate, MaintenanceWindow window, Duration deadline, Instant now) {
        Next next = rollingUpdate
                .brokenSentinels(sentinels.quorum().cutOff(), topology.groups())
                // Those sentinels may be the only ones that know of a failover.
                .filter(restarts -> !sentinels.unconfirmed())
                .or(() -> rollingUpdate.emptyPods(awaitingCopy()))
                .or(() -> new StrandedReplicas(rollingUpdate.data(), nodes, primaries())
                        .replacement(topology.sole())
                        .filter(restarts -> isCalm()))
                .orElseGet(() ->
                        rollingUpdate.next(isCalm(), health.whole(), loading(), topology.groups(), topology.sole()));
        Predicate<Step> waits = step -> window.holds(step)
                && !(rollingUpdate.restartsSentinel(step) && window.allows(Disruption.SENTINEL_RESTART));
        return with(
                Stream.concat(
                                plan.steps().stream(),
                                next.steps().stream()
                                        .filter(waits.or(transfers()::hold).negate()))
                        .toList(),
                Stream.of(next.held().stream(), later.stream(), deferred(next.steps(), waits))
                        .flatMap(all -> all)
                        .toList(),
                next.problem()
                        .or(() -> later.size() == deferred().size()
                                ? Optional.empty()
                                : rollingUpdate.withoutReplicas(topology.sole(), loading(), deadline, now)));
    }

    private static Stream<Step> deferred(List<Step> steps, Predicate<Step> waits) {
        return steps.stream().filter(waits).map(Deferred::of);
    }

    /** The same without the steps that wait for the maintenance window. */
    public ClusterObservation defer(MaintenanceWindow window) {
        return with(
                plan.steps().stream().filter(step -> !window.holds(step)).toList(),
                Stream.concat(later.stream(), deferred(plan.steps(), window::holds))
                        .toList(),
                approvalNeeded);
    }

    /** The same with what waits for the maintenance window and is no step of a plan yet. */
    public ClusterObservation withDeferred(List<Deferred> changes) {
        return with(
                plan.steps(), Stream.concat(later.stream(), changes.stream()).toList(), approvalNeeded);
    }

    /** What waits for the maintenance window. */
    public List<Deferred> deferred() {
        return later.stream()
                .filter(Deferred.class::isInstance)
                .map(Deferred.class::cast)
                .toList();
    }

    /** The same with the failover that a person asks for, once there is nothing else to do. */
    public ClusterObservation with(Optional<FailoverRequest> request) {
        return request.filter(one -> isCalm() && !isReadOnlyCopy())
                .flatMap(one -> topology.groups().stream()
                        .filter(group -> group.primary().equals(one.pod())
                                && !group.replicas().isEmpty())
                        .findFirst())
                .flatMap(group -> group.handover().apply("an administrator requested a switchover"))
                .map(step -> with(List.of(step), later, approvalNeeded))
                .orElse(this);
    }

    /** The same with one more step. */
    public ClusterObservation with(Step step) {
        return with(Stream.concat(plan.steps().stream(), Stream.of(step)).toList(), later, approvalNeeded);
    }

    /** Returns the same observation, with these steps moved from the plan to the steps that wait. */
    public ClusterObservation withhold(Collection<Step> steps) {
        return with(
                plan.steps().stream().filter(step -> !steps.contains(step)).toList(),
                Stream.concat(later.stream(), steps.stream()).toList(),
                approvalNeeded);
    }

    /** Returns the same observation, whose rollout waits for an approval. */
    public ClusterObservation awaiting(Problem approval) {
        return with(plan.steps(), later, Optional.of(approval));
    }

    public ClusterObservation with(Plan newPlan) {
        return new ClusterObservation(nodes, newPlan, health, topology, sentinels, later, approvalNeeded, copy);
    }

    ClusterObservation with(SourceCopy newCopy) {
        return with(plan.steps(), later, approvalNeeded, Optional.of(newCopy));
    }

    private ClusterObservation with(List<Step> steps, List<Step> newLater, Optional<Problem> newApproval) {
        return with(steps, newLater, newApproval, copy);
    }

    private ClusterObservation with(
            List<Step> steps, List<Step> newLater, Optional<Problem> newApproval, Optional<SourceCopy> newCopy) {
        return new ClusterObservation(
                nodes,
                new Plan(plan.primary(), steps, plan.problems(), plan.epoch(), plan.approved()),
                health,
                topology,
                sentinels,
                newLater,
                newApproval,
                newCopy);
    }

    /** Returns whether the Redis nodes hold the copy of a source and accept no writes. */
    public boolean isReadOnlyCopy() {
        return copy.filter(found -> !found.promoted()).isPresent();
    }

    /** Returns the names of the pods that have not received the source's data yet, and are not ready until then. */
    private Set<String> awaitingCopy() {
        return nodes.stream()
                .filter(node -> isReadOnlyCopy() && node.isBlank())
                .map(NodeView::pod)
                .collect(Collectors.toSet());
    }

    /** A scale-in that is refused for want of memory may need new pods to have more of it. */
    boolean isCalm() {
        return plan.steps().isEmpty() && plan.problems().stream().allMatch(ClusterObservation::isStandstill);
    }

    static boolean isStandstill(Problem problem) {
        return Resharding.STANDSTILL.contains(problem.reason());
    }

    public Set<String> primaries() {
        return topology.groups().stream().map(ReplicationGroup::primary).collect(Collectors.toSet());
    }

    /** Returns the names of the pods that are not known to share their data with another Redis node or with the source. */
    public Set<String> onlyCopies() {
        Set<String> copied = topology.groups().stream()
                .filter(group -> !group.replicas().isEmpty())
                .flatMap(group -> Stream.concat(Stream.of(group.primary()), group.replicas().stream()))
                .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node -> !copied.contains(node.pod()) && !node.data().linkUp())
                .map(NodeView::pod)
                .collect(Collectors.toSet());
    }

    /**
     * All nodes but those that still are primaries under Sentinel while another one takes, or has taken, their place:
     * what keeps them from acknowledging writes must not be set back.
     */
    List<NodeView> undisputed() {
        return topology.ownership().isPresent()
                ? nodes
                : nodes.stream()
                        .filter(node -> !node.isPrimary()
                                || !sentinels.failingOver() && primaries().contains(node.pod()))
                        .toList();
    }

    /** Returns the nodes whose directives may be set to those of the spec, which lifts a fence. */
    public List<NodeView> configurable() {
        return undisputed().stream()
                .filter(node -> !(node.isPrimary() && sentinels.unconfirmed()))
                .toList();
    }

    public NodeTransfers transfers() {
        return new NodeTransfers(nodes);
    }

    /** Returns the names of the pods that load, copy or first write their data set, which may take any time. */
    public Set<String> loading() {
        return nodes.stream()
                .filter(node -> node.state() == State.LOADING
                        || node.data().link().copying()
                        || transfers().isBusy(node)
                        || isReadOnlyCopy() && node.isUp() && !node.data().linkUp())
                .map(NodeView::pod)
                .collect(Collectors.toSet());
    }

    /** @param dataReplicas number of data pods that the StatefulSet is to have so far; 0 while there is none */
    public static ClusterObservation of(RedisCluster cluster, ClusterView view, int dataReplicas) {
        return ApprovalUse.observe(
                cluster,
                subject -> Following.hasCopy(subject)
                        ? FollowerObservation.of(subject, view, dataReplicas)
                        : PrimaryObservation.withPrimary(subject, view, dataReplicas));
    }
}
