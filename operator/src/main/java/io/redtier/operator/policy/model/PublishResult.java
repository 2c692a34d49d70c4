package io.redtier.operator.policy.model;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Result of publishing for a workload. Immutable.
 *
 * @param workload which
 * @param decisions about each policy that is attached to it
 * @param document what is in the ConfigMap now; empty if there is none
 * @param problems per RedisCluster, why Redis or the binding Secret does not have what it should (yet)
 * @param refusal why the API server does not take the ConfigMap or the Secret, in its words; empty if it does
 * @param unchangedSince generation of the first document that says what this one says of a policy and of the RedisClusters
 *     that it names, as far as that is remembered
 * @param instances what is known of those of the workload that live
 */
public record PublishResult(
        Workload workload,
        Map<PolicyId, Decision> decisions,
        Optional<PolicyDocument> document,
        Map<ClusterId, String> problems,
        Optional<String> refusal,
        Recheck recheck,
        Map<PolicyId, Long> unchangedSince,
        Instances instances) {

    public PublishResult {
        decisions = Map.copyOf(decisions);
        problems = Map.copyOf(problems);
        unchangedSince = Map.copyOf(unchangedSince);
    }

    /** One that the API server did not refuse. */
    public PublishResult(
            Workload workload,
            Map<PolicyId, Decision> decisions,
            Optional<PolicyDocument> document,
            Map<ClusterId, String> problems,
            Optional<Duration> again) {
        this(
                workload,
                decisions,
                document,
                problems,
                Optional.empty(),
                new Recheck(again, false),
                Map.of(),
                Instances.UNKNOWN);
    }

    /** One that it did refuse; {@code before} is the document published last, or null. */
    public static PublishResult refused(
            Workload workload, Map<PolicyId, Decision> decisions, PolicyDocument before, String words, Duration again) {
        return new PublishResult(
                workload,
                decisions,
                Optional.ofNullable(before),
                Map.of(),
                Optional.of(words),
                new Recheck(Optional.of(again), false),
                Map.of(),
                Instances.UNKNOWN);
    }

    /** The same with what is known of the instances, to be looked at again after {@code next} at the latest. */
    public PublishResult with(Instances heard, boolean isFresh, Duration next) {
        Duration after =
                recheck.after().filter(earlier -> earlier.compareTo(next) < 0).orElse(next);
        Recheck due = new Recheck(Optional.of(after), isFresh);
        return new PublishResult(workload, decisions, document, problems, refusal, due, unchangedSince, heard);
    }

    /** The same when some time has passed of that until the next look. */
    public PublishResult sooner(Duration passed) {
        Recheck left = new Recheck(recheck.after().map(whole -> whole.minus(passed)), recheck.fresh());
        return new PublishResult(workload, decisions, document, problems, refusal, left, unchangedSince, instances);
    }

    /** The same with the decision about one policy alone, and more that its owner should know if it is accepted. */
    public PublishResult about(PolicyId policy, List<String> warnings) {
        Decision decision = decisions.get(policy);
        Map<PolicyId, Decision> warned = decision == null
                ? Map.of()
                : Map.of(policy, new Decision(decision.acceptance().warning(warnings), decision.inForce()));
        return new PublishResult(workload, warned, document, problems, refusal, recheck, unchangedSince, instances);
    }

    /** The same with the generation from which on each policy's part is as it is. */
    public PublishResult unchanged(Map<PolicyId, Long> since) {
        return new PublishResult(workload, decisions, document, problems, refusal, recheck, since, instances);
    }

    /** Results are keys while a status is made, which must not take longer for all else that is in the document. */
    @Override
    public int hashCode() {
        return workload.hashCode();
    }

    /**
     * When to check the workload again.
     *
     * @param after the longest delay; empty if only a change triggers the next check
     * @param fresh whether the document or a pod is so new that instances may be about to report
     */
    public record Recheck(Optional<Duration> after, boolean fresh) {}

    /**
     * What is known of the live instances of a workload. Immutable.
     *
     * @param reports what they said last
     * @param silent the ready pods that say nothing although others of the workload do, sorted: they are cut off from Redis, or
     *     have no Redtier
     * @param ignored the ready pods that have never reported and are not awaited, sorted
     * @param withoutSidecar the ready pods that asked for a sidecar and have none, sorted
     */
    public record Instances(
            List<InstanceReport> reports,
            List<String> silent,
            List<String> ignored,
            List<String> withoutSidecar,
            boolean scaledToZero) {

        /** Nobody has said anything: an application without Redtier, as far as is known. */
        static final Instances UNKNOWN = new Instances(List.of(), List.of());

        public static final Instances SCALED_TO_ZERO = new Instances(List.of(), List.of(), List.of(), List.of(), true);

        public Instances(
                List<InstanceReport> reports, List<String> silent, List<String> ignored, List<String> withoutSidecar) {
            this(reports, silent, ignored, withoutSidecar, false);
        }

        public Instances {
            reports = List.copyOf(reports);
            silent = List.copyOf(silent);
            ignored = List.copyOf(ignored);
            withoutSidecar = List.copyOf(withoutSidecar);
        }

        public Instances(List<InstanceReport> reports, List<String> silent, List<String> ignored) {
            this(reports, silent, ignored, List.of());
        }

        public Instances(List<InstanceReport> reports, List<String> silent) {
            this(reports, silent, List.of());
        }
    }
}
