package io.redtier.operator.rediscluster.rollout;

import io.redtier.crds.conditions.Listing;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.ReplicationGroup;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Updates the pods of a RedisCluster to a newer template, one at a time: sentinels first, then replicas, and a primary only
 * after a switchover to an updated replica. Each replica must be in sync before the next pod is replaced. Pure: the pods show
 * the progress, so any operator can continue the update.
 *
 * @param sentinels the sentinel pods, if there are any
 * @param data the data pods
 */
public record RollingUpdate(RollingSet sentinels, RollingSet data) {

    /**
     * Removes a pod, which its StatefulSet then re-creates.
     *
     * @param urgent whether other pods cannot work with this pod as it is
     * @param evicts whether the restart uses the Eviction API, so that one PodDisruptionBudget orders it and drains
     * @param refusedBy the PodDisruptionBudget that has refused the last attempt
     */
    public record Restart(RollingPod pod, boolean urgent, String reason, boolean evicts, Optional<String> refusedBy)
            implements Step {

        public Restart(RollingPod pod, boolean urgent, String reason) {
            this(pod, urgent, reason, false, Optional.empty());
        }

        public Restart(RollingPod pod, String reason) {
            this(pod, false, reason);
        }

        @Override
        public String describe() {
            return "Restart " + pod.name();
        }
    }

    /**
     * The next steps of the update.
     *
     * @param steps one step, unless the pods do not run
     * @param held steps that need an approval
     * @param problem the request for that approval
     */
    public record Next(List<Step> steps, List<Step> held, Optional<Problem> problem) {

        private static final Next NOTHING = new Next(List.of(), List.of(), Optional.empty());

        private static Next of(List<Step> steps) {
            return new Next(steps, List.of(), Optional.empty());
        }
    }

    private Stream<RollingPod> pods() {
        return Stream.concat(sentinels.pods().stream(), data.pods().stream());
    }

    /** Returns an update that does not replace the named Redis pods. */
    public RollingUpdate keeping(Set<String> kept) {
        return new RollingUpdate(sentinels, data.keeping(kept));
    }

    /** Whether pods of an earlier template still run. */
    public boolean isUnderWay() {
        return sentinels.isRolling() || data.isRolling();
    }

    /**
     * Returns the next steps, or none while the update has to wait.
     *
     * @param planIsEmpty whether the topology needs no other step, and no problem blocks the update
     * @param topologyComplete whether the topology also lacks no Redis node or replica
     * @param loading names of the pods that load their data, which may take any time
     * @param groups each primary with its replicas that are in sync
     * @param sole the pods that hold the only copy of their data
     */
    public Next next(
            boolean planIsEmpty,
            boolean topologyComplete,
            Set<String> loading,
            List<ReplicationGroup> groups,
            SoleCopies sole) {
        List<Step> failed = Stream.concat(sentinels.outdated().stream(), data.outdated().stream())
                .filter(RollingPod::isOutdatedAndFailed)
                .<Step>map(pod -> new Restart(
                        pod,
                        "the pod is not running (" + pod.failure().orElseThrow().reason()
                                + "), and the spec has changed"))
                .toList();
        if (!failed.isEmpty()) {
            return Next.of(failed);
        }
        if (!isUnderWay()) {
            return Next.NOTHING;
        }
        List<Step> cutOff = sentinels.outdated().stream()
                .filter(pod -> pod.encrypted() != sentinels.encrypted() && !pod.terminating())
                .<Step>map(pod -> new Restart(
                        pod,
                        true,
                        "the Redis nodes now communicate " + (sentinels.encrypted() ? "over TLS" : "without TLS")))
                .toList();
        if (!cutOff.isEmpty()) {
            // They cannot connect to any Redis node, so restarting them together loses nothing.
            return Next.of(cutOff);
        }
        if ((planIsEmpty && topologyComplete && allServe()) || isOnlyNode()) {
            Set<String> withoutReplica = withoutFailoverCandidate(groups);
            List<RollingPod> held = sole.isApproved(data.template())
                    ? List.of()
                    : data.outdated().stream()
                            .filter(pod -> withoutReplica.contains(pod.name()) && sole.isIn(pod))
                            .toList();
            return last(sentinels, pod -> true)
                    .map(pod -> restart(pod, "the pod has an outdated template"))
                    .or(() -> replica(groups, withoutReplica))
                    .or(() -> primary(groups))
                    .or(() -> last(data, pod -> withoutReplica.contains(pod.name()) && !held.contains(pod))
                            .map(pod -> restart(pod, "the pod has an outdated template, and no replica can take over")))
                    .map(step -> Next.of(List.of(step)))
                    .orElseGet(() -> held.isEmpty() ? Next.NOTHING : hold(held, sole));
        }
        return Next.of(
                planIsEmpty
                        ? restartOfUnreadyPod(loading, groups, sole).stream().toList()
                        : List.of());
    }

    /**
     * Returns the restarts of all outdated sentinels that do not work, because they may need the new template to recover. Empty
     * if there are none, and while there is no primary to watch.
     *
     * @param cutOff names of the sentinel pods that cannot reach the primary
     */
    public Optional<Next> brokenSentinels(Set<String> cutOff, List<ReplicationGroup> groups) {
        List<Step> steps = sentinels.outdated().stream()
                .filter(pod -> !pod.terminating()
                        && !pod.isOutdatedAndFailed()
                        && (!pod.ready() || cutOff.contains(pod.name())))
                .<Step>map(pod -> new Restart(pod, true, "the sentinel is unhealthy and has an outdated template"))
                .toList();
        return steps.isEmpty() || groups.isEmpty() ? Optional.empty() : Optional.of(Next.of(steps));
    }

    /** Returns the restart of those outdated Redis pods that hold no data and serve no client; empty if there are none. */
    public Optional<Next> emptyPods(Set<String> empty) {
        List<Step> steps = data.outdated().stream()
                .filter(pod -> !pod.terminating() && empty.contains(pod.name()))
                .<Step>map(pod -> new Restart(pod, true, "the pod has an outdated template and holds no data yet"))
                .toList();
        return steps.isEmpty() ? Optional.empty() : Optional.of(Next.of(steps));
    }

    /** Returns whether {@code step} replaces a sentinel pod. */
    public boolean restartsSentinel(Step step) {
        return step instanceof Restart restart && sentinels.pods().contains(restart.pod());
    }

    private Next hold(List<RollingPod> pods, SoleCopies sole) {
        return new Next(
                List.of(),
                pods.stream()
                        .map(pod ->
                                restart(pod, "the restart requires approval: see the condition ConfigurationApplied"))
                        .toList(),
                Optional.of(sole.describe(pods, data.template())));
    }

    /**
     * Returns the request to continue without the replicas that are kept for the update; empty while they may still start.
     *
     * @param loading names of the pods that load their data, which may take any time
     * @param deadline for any other pod to become ready, because Kubernetes reports no failure for a pod on a lost node
     */
    public Optional<Problem> withoutReplicas(SoleCopies sole, Set<String> loading, Duration deadline, Instant now) {
        boolean lost = data.pods().stream()
                .filter(pod -> !pod.ready() && !loading.contains(pod.name()))
                .anyMatch(pod -> pod.since().plus(deadline).isBefore(now));
        return lost || !troubles().isEmpty() ? Optional.of(sole.describeWithout(data.template())) : Optional.empty();
    }

    /** A single Redis node has no replica or sentinel to wait for. */
    private boolean isOnlyNode() {
        return sentinels.replicas() == 0 && data.replicas() == 1 && data.observed();
    }

    /** Returns the names of the pods without a replica that could take over. */
    private Set<String> withoutFailoverCandidate(List<ReplicationGroup> groups) {
        return isOnlyNode()
                ? data.pods().stream().map(RollingPod::name).collect(Collectors.toSet())
                : groups.stream()
                        .filter(group -> group.replicas().isEmpty())
                        .map(ReplicationGroup::primary)
                        .collect(Collectors.toSet());
    }

    /**
     * Restarts an outdated pod that is the only unready one, because it may need the new template to recover. It must be a
     * sentinel, or a replica whose primary has its data.
     */
    private Optional<Step> restartOfUnreadyPod(Set<String> loading, List<ReplicationGroup> groups, SoleCopies sole) {
        List<RollingPod> down =
                pods().filter(pod -> !pod.ready() || pod.terminating()).toList();
        boolean complete = Stream.of(sentinels, data)
                .allMatch(set -> set.observed() && set.pods().size() == set.replicas());
        return down.size() == 1 && complete && !groups.isEmpty()
                ? down.stream()
                        .filter(pod -> !pod.current() && !pod.terminating() && !loading.contains(pod.name()))
                        .filter(pod -> !sole.isIn(pod))
                        .filter(pod -> groups.stream()
                                .noneMatch(group -> group.primary().equals(pod.name())))
                        .findFirst()
                        .map(pod -> restart(pod, "the pod is not serving, and the spec has changed"))
                : Optional.empty();
    }

    /** Returns whether all pods exist and are ready, which the next replacement requires. */
    public boolean allServe() {
        return Stream.of(sentinels, data)
                .allMatch(set -> set.observed()
                        && set.pods().size() == set.replicas()
                        && set.pods().stream().allMatch(pod -> pod.ready() && !pod.terminating()));
    }

    /** Returns whether all pods exist, and all but the named pod are ready. */
    public boolean isOnlyPodDown(String name) {
        return Stream.of(sentinels, data)
                        .allMatch(set -> set.observed() && set.pods().size() == set.replicas())
                && pods().allMatch(pod -> pod.name().equals(name) != (pod.ready() && !pod.terminating()));
    }

    private Optional<Step> replica(List<ReplicationGroup> groups, Set<String> withoutReplica) {
        Set<String> primaries = groups.stream().map(ReplicationGroup::primary).collect(Collectors.toSet());
        return last(data, pod -> !primaries.contains(pod.name()) && !withoutReplica.contains(pod.name()))
                .map(pod -> restart(pod, "the pod has an outdated template"));
    }

    private Optional<Step> primary(List<ReplicationGroup> groups) {
        Set<String> outdated = data.outdated().stream().map(RollingPod::name).collect(Collectors.toSet());
        for (ReplicationGroup group : groups) {
            if (outdated.contains(group.primary()) && !group.replicas().isEmpty()) {
                return group.handover()
                        .apply("all other pods have the new template; the switchover keeps "
                                + "acknowledged writes, and the old primary restarts last");
            }
        }
        return Optional.empty();
    }

    private static Step restart(RollingPod pod, String reason) {
        return new Restart(pod, reason);
    }

    private static Optional<RollingPod> last(RollingSet set, Predicate<RollingPod> which) {
        return set.outdated().stream()
                .filter(pod -> !pod.terminating())
                .filter(which)
                .max(Comparator.comparingInt(RollingPod::ordinal));
    }

    /**
     * Returns why the update has failed and should be rolled back. That is impossible once a primary has the new template,
     * because an earlier version may not read what a later one has written. A pod that a scale-out has added counts only if it
     * cannot start, because it may wait for a Kubernetes node or for its shard.
     *
     * @param primaries names of the pods that are primaries
     * @param loading names of the pods that load their data or have just done so, which may take any time
     * @param deadline for any other pod with the new template to become ready
     */
    Optional<String> failure(Set<String> primaries, Set<String> loading, Duration deadline, Instant now) {
        boolean reversible = canRollBack(primaries);
        return Stream.of(sentinels, data)
                .filter(set -> set.observed() && (reversible || set != data))
                .flatMap(set -> set.pods().stream()
                        .filter(pod -> pod.current() && !pod.ready() && !pod.terminating())
                        .map(pod -> failure(
                                pod,
                                set.replaces(pod)
                                        // Sentinels are not ready while there is no primary to watch.
                                        && !(set == sentinels && primaries.isEmpty())
                                        && !loading.contains(pod.name())
                                        && pod.since().plus(deadline).isBefore(now),
                                deadline)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the progress. The parameters are those of {@link #failure}. */
    public RolloutProgress progress(Set<String> primaries, Set<String> loading, Duration deadline, Instant now) {
        return new RolloutProgress(
                failure(primaries, loading, deadline, now),
                Stream.of(sentinels, data)
                        .filter(RollingSet::isComplete)
                        .map(RollingSet::name)
                        .collect(Collectors.toSet()));
    }

    boolean canRollBack(Set<String> primaries) {
        return data.pods().stream().noneMatch(pod -> pod.isDone() && primaries.contains(pod.name()));
    }

    private static Optional<String> failure(RollingPod pod, boolean late, Duration deadline) {
        if (pod.failure().filter(PodStartFailure::lasting).isPresent()) {
            return Optional.of(pod.name() + " does not start, " + pod.failure().get());
        }
        return late
                ? Optional.of(pod.name() + " did not become ready in " + deadline.toSeconds() + " s"
                        + pod.failure().map(failure -> ", " + failure).orElse(""))
                : Optional.empty();
    }

    /** Returns one sentence for each pod that does not start. */
    public List<String> troubles() {
        List<String> all = new ArrayList<>();
        pods().forEach(pod -> pod.failure().ifPresent(failure -> all.add(pod.name() + " does not start, " + failure)));
        return all;
    }

    /** Returns the progress as a sentence for the status. */
    public String describe() {
        long total = pods().count();
        long done = pods().filter(RollingPod::isDone).count();
        String waits = pods().filter(pod -> !pod.ready() || pod.terminating())
                .map(RollingPod::name)
                .collect(Listing.names());
        return done + " of " + total + " pods run with the new template"
                + (waits.isEmpty() ? "" : "; waiting for " + waits);
    }
}
