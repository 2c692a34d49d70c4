package io.redtier.operator.policy.instances;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.operator.policy.status.EnforcementProgress;
import io.redtier.runtime.document.InstanceReport;
import io.redtier.runtime.document.PolicyDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Cached reports of a workload's instances, and when to ask again. Immutable.
 *
 * @param revision of the document that is waited for
 * @param since when it is
 * @param reports by instance
 * @param complete when every RedisCluster of the document answered last
 * @param silent ready pods that do not report
 * @param silentSince when they were noticed first; null if there are none
 * @param at when anybody was asked last
 */
record InstanceReportCache(
        String revision,
        Instant since,
        Map<String, InstanceReport> reports,
        Instant complete,
        List<String> silent,
        Instant silentSince,
        Instant at) {

    static final InstanceReportCache NOTHING =
            new InstanceReportCache("", Instant.MIN, Map.of(), Instant.MIN, List.of(), null, Instant.MIN);

    /** How often to ask at first for those that lag: a document that is taken is reported within milliseconds. */
    private static final Duration SOON = Duration.ofMillis(500);
    /** For so long it is not worth a word that some have not reported yet. */
    private static final Duration FRESH = Duration.ofSeconds(2);
    /** For so long a document is new. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** How often to ask for those that lag longer, and for those that may have come since. */
    private static final Duration LATE = Duration.ofSeconds(5);
    /** How long a report counts whose Redis does not answer any more; Redis keeps one as long. */
    private static final Duration MEMORY = Duration.ofSeconds(30);

    InstanceReportCache {
        reports = Map.copyOf(reports);
        silent = List.copyOf(silent);
    }

    /** The same when another document is waited for. */
    InstanceReportCache waitingFor(String newRevision, Instant now) {
        return newRevision.equals(revision)
                ? this
                : new InstanceReportCache(newRevision, now, reports, complete, silent, silentSince, Instant.MIN);
    }

    /**
     * What is known with new answers. An instance reports to each RedisCluster that its document names; the newest of its
     * reports counts. What those said that do not answer now is not forgotten at once.
     *
     * @param answers reports as they were written, by instance, of the RedisClusters that answered
     * @param all whether that is all of them
     */
    InstanceReportCache answered(Map<ClusterId, Map<String, String>> answers, boolean all, Instant now) {
        Map<String, InstanceReport> newest = new TreeMap<>();
        if (!all && now.isBefore(complete.plus(MEMORY))) {
            newest.putAll(reports);
        }
        answers.values()
                .forEach(written -> written.forEach((instance, json) -> InstanceReport.read(json)
                        .ifPresent(report -> newest.merge(
                                instance,
                                report,
                                (one, other) -> other.generation() >= one.generation() ? other : one))));
        return new InstanceReportCache(revision, since, newest, all ? now : complete, silent, silentSince, now);
    }

    /** The same with the ready pods that do not report. */
    InstanceReportCache without(List<String> pods) {
        Instant first = pods.isEmpty() ? null : silentSince == null ? at : silentSince;
        return new InstanceReportCache(revision, since, reports, complete, pods, first, at);
    }

    Instances instances() {
        return new Instances(List.copyOf(reports.values()), silent);
    }

    /** Whether instances may be about to report: the document is new, or a pod. */
    boolean isFresh(Instant now) {
        return now.isBefore(since.plus(FRESH)) || (silentSince != null && now.isBefore(silentSince.plus(FRESH)));
    }

    /**
     * When to ask again.
     *
     * @param verifyEvery how often when there is nothing to wait for
     */
    Instant next(PolicyDocument document, Instant now, Duration verifyEvery) {
        return at.equals(Instant.MIN) ? now : at.plus(interval(document, now, verifyEvery));
    }

    private Duration interval(PolicyDocument document, Instant now, Duration verifyEvery) {
        EnforcementProgress progress = EnforcementProgress.of(document, instances());
        // Nobody reports: an application without the library, or one that has yet to start.
        boolean isAwaited = !progress.isComplete() && progress.total() > 0;
        if (now.isBefore(since.plus(PATIENCE))) {
            return isAwaited ? growing(Duration.between(since, at)) : LATE;
        }
        boolean fromMemory = complete.isBefore(at) && now.isBefore(complete.plus(MEMORY));
        return isAwaited || fromMemory ? LATE : verifyEvery;
    }

    /**
     * The longer some lag, the longer they may go on: when all of thousands of documents are new, questions must not
     * pile up.
     */
    private static Duration growing(Duration waited) {
        Duration half = waited.dividedBy(2);
        return half.compareTo(SOON) < 0 ? SOON : half.compareTo(LATE) > 0 ? LATE : half;
    }
}
