package io.redtier.operator.policy.instances;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.operator.policy.status.EnforcementProgress;
import io.redtier.operator.policy.watch.ReadyPods.Host;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.PolicyDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Cached reports of a workload's instances, and when to ask again. Immutable.
 *
 * @param revision of the document that is waited for
 * @param since when it is
 * @param reports by instance
 * @param keptUntil when the reports are dropped unless every RedisCluster answers; {@link Instant#MAX} while all do
 * @param silent ready pods that do not report
 * @param podsVersion the version of the workload's pods before they were compared with the reports
 * @param at when anybody was asked last
 */
record InstanceReportCache(
        String revision,
        Instant since,
        Map<String, InstanceReport> reports,
        Instant keptUntil,
        SilentPods silent,
        String podsVersion,
        Instant at) {

    static final InstanceReportCache NOTHING =
            new InstanceReportCache("", Instant.MIN, Map.of(), Instant.MIN, SilentPods.NONE, "", Instant.MIN);

    /** How often to ask at first for those that lag: a document that is taken is reported within milliseconds. */
    private static final Duration SOON = Duration.ofMillis(500);
    /** For so long it is not worth a word that some have not reported yet. */
    private static final Duration FRESH = Duration.ofSeconds(2);
    /** The time in which running pods mount their first document and begin to report. */
    private static final Duration FIRST_MOUNT = Duration.ofSeconds(8);
    /** For so long a document is new. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** How often to ask for those that lag longer, and for those that may have come since. */
    private static final Duration LATE = Duration.ofSeconds(5);
    /** How long reports count after the first query that their Redis does not answer. */
    private static final Duration MEMORY = Duration.ofSeconds(30);

    /** Up to this number of reports, each pod that becomes ready is checked immediately. */
    private static final int FEW_REPORTS = 20;

    private static final Duration PAUSE_PER_REPORT = Duration.ofMillis(10);

    InstanceReportCache {
        reports = Map.copyOf(reports);
    }

    /** The same when another document is waited for. */
    InstanceReportCache waitingFor(String newRevision, Instant now) {
        return newRevision.equals(revision)
                ? this
                : new InstanceReportCache(newRevision, now, reports, keptUntil, silent, podsVersion, Instant.MIN);
    }

    /**
     * Returns the state after a query. An instance reports to each RedisCluster that its document names, and its newest
     * report counts. Earlier reports remain for a while if a RedisCluster does not answer, as during a switchover.
     *
     * @param answers reports as they were written, by instance, of the RedisClusters that answered
     * @param all whether that is all of them
     */
    InstanceReportCache answered(Map<ClusterId, Map<String, String>> answers, boolean all, Instant now) {
        Map<String, InstanceReport> newest = new TreeMap<>();
        Instant until = all ? Instant.MAX : Collections.min(List.of(keptUntil, now.plus(MEMORY)));
        if (!all && now.isBefore(until)) {
            newest.putAll(reports);
        }
        answers.values()
                .forEach(written -> written.forEach((instance, json) -> InstanceReport.read(json)
                        .ifPresent(report -> newest.merge(
                                instance,
                                report,
                                (one, other) -> other.generation() >= one.generation() ? other : one))));
        return new InstanceReportCache(revision, since, newest, until, silent, podsVersion, now);
    }

    /**
     * Returns the state after the reports were compared with the pods. While all pods report and nothing changes, the pods
     * are not listed.
     *
     * @param last the state before these reports
     */
    InstanceReportCache compared(InstanceReportCache last, String workload, String version, Supplier<List<Host>> pods) {
        boolean settled = version.equals(podsVersion)
                && reports.keySet().equals(last.reports.keySet())
                && silent.awaited().isEmpty()
                && silent.ignored().isEmpty();
        if (settled) {
            return this;
        }
        return with(reports.isEmpty() ? silent.withoutReports() : silentAmong(workload, pods.get()), version);
    }

    /** Does the same for a CronJob, which counts as enforced without any report unless a pod lacks its sidecar. */
    InstanceReportCache comparedWithRuns(String cronJob, String version, List<Host> pods) {
        List<Host> relevant = pods.stream()
                .filter(pod -> !reports.isEmpty() || pod.lacksSidecar())
                .toList();
        return with(relevant.isEmpty() ? silent.withoutReports() : silentAmong(cronJob, relevant), version);
    }

    private SilentPods silentAmong(String workload, List<Host> pods) {
        Map<String, String> names = new TreeMap<>();
        reports.forEach((id, report) -> names.put(id, report.instance()));
        return silent.after(workload, pods, names, at);
    }

    private InstanceReportCache with(SilentPods next, String version) {
        return new InstanceReportCache(revision, since, reports, keptUntil, next, version, at);
    }

    /** Returns whether a pod may have become ready while the condition waits for none. */
    boolean mayOverlookPod(String version) {
        return !version.equals(podsVersion) && silent.awaited().isEmpty();
    }

    Instances instances() {
        return new Instances(
                List.copyOf(reports.values()),
                silent.awaited().stream()
                        .filter(pod -> !pod.lacksSidecar())
                        .map(Host::name)
                        .toList(),
                silent.ignored().stream().map(Host::name).toList(),
                silent.awaited().stream()
                        .filter(Host::lacksSidecar)
                        .map(Host::name)
                        .toList());
    }

    /** Returns whether the status may wait for the reports of a new document. A silent pod is shown immediately. */
    boolean isFresh(Instant now) {
        return now.isBefore(since.plus(FRESH)) && silent.awaited().isEmpty();
    }

    /**
     * When to ask again.
     *
     * @param verifyEvery how often when there is nothing to wait for
     */
    Instant next(PolicyDocument document, Instant now, Duration verifyEvery) {
        return at.equals(Instant.MIN) ? now : at.plus(interval(document, now, verifyEvery));
    }

    /**
     * Returns when to ask again, given the current version of the pods. A check reads all reports and lists all pods, so the
     * pods of a large rollout share their checks.
     */
    Instant next(PolicyDocument document, Instant now, Duration verifyEvery, String version) {
        Instant regular = next(document, now, verifyEvery);
        if (!mayOverlookPod(version)) {
            return regular;
        }
        return reports.size() <= FEW_REPORTS
                ? now
                : Collections.min(
                        List.of(regular, at.plus(LATE), at.plus(PAUSE_PER_REPORT.multipliedBy(reports.size()))));
    }

    private Duration interval(PolicyDocument document, Instant now, Duration verifyEvery) {
        EnforcementProgress progress = EnforcementProgress.of(document, instances());
        // Nobody reports: an application without the library, or one that has yet to start.
        boolean isAwaited = !progress.isComplete() && progress.total() > 0;
        if (progress.total() == 0 && at.isBefore(since.plus(FIRST_MOUNT))) {
            return FRESH;
        }
        if (now.isBefore(since.plus(PATIENCE))) {
            return isAwaited ? growing(Duration.between(since, at)) : LATE;
        }
        if (!silent.awaited().isEmpty()) {
            return growing(Duration.between(silent.since(), at));
        }
        boolean fromMemory = !keptUntil.equals(Instant.MAX) && now.isBefore(keptUntil);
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
