package io.redtier.operator.policy.status;

import io.redtier.crds.conditions.Listing;
import io.redtier.operator.policy.model.PublishResult.Instances;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.PolicyDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Progress of enforcement: how many instances run a document, by their reports. Pure.
 *
 * @param loaded how many live instances run it and have refused nothing newer
 * @param total how many are alive, those that say nothing included
 * @param lagging what the others run or why they don't, for people; the first few by name
 */
public record EnforcementProgress(int loaded, int total, List<String> lagging) {

    private static final int NAMED = 5;
    private static final int ERROR_LENGTH = 300;

    /** The effect of a document. */
    public static EnforcementProgress of(PolicyDocument document, Instances instances) {
        return of(document, document.generation(), instances);
    }

    /**
     * The effect of what was first said by an earlier document.
     *
     * @param since generation of that one
     */
    static EnforcementProgress of(PolicyDocument document, long since, Instances instances) {
        List<InstanceReport> lagging = instances.reports().stream()
                .filter(report -> !isLoaded(document, since, report))
                .sorted(Comparator.comparing(InstanceReport::instance))
                .toList();
        List<String> words = new ArrayList<>(
                Listing.first(lagging.stream().map(EnforcementProgress::words).toList(), NAMED));
        List<String> silent = instances.silent();
        if (!silent.isEmpty()) {
            words.add("no report from " + Listing.names(silent, NAMED)
                    + " (no policy document yet, no access to Redis, or not using Redtier)");
        }
        List<String> withoutSidecar = instances.withoutSidecar();
        if (!withoutSidecar.isEmpty()) {
            words.add("no sidecar in " + Listing.names(withoutSidecar, NAMED)
                    + " (fix any cause in the NotIntercepted condition, then recreate the pod)");
        }
        int reporting = instances.reports().size();
        return new EnforcementProgress(
                reporting - lagging.size(), reporting + silent.size() + withoutSidecar.size(), List.copyOf(words));
    }

    /** Whether there are instances and all of them run it. */
    public boolean isComplete() {
        return total > 0 && loaded == total;
    }

    private static boolean isLoaded(PolicyDocument document, long since, InstanceReport report) {
        return report.error() == null
                && report.generation() >= since
                && (report.generation() < document.generation()
                        || report.revision().equals(document.revision()));
    }

    private static String words(InstanceReport report) {
        String runs = report.instance() + " runs "
                + (report.generation() == 0 ? "no policy document" : "generation " + report.generation());
        return report.error() == null ? runs : runs + " and rejected a document: " + shortened(report.error());
    }

    private static String shortened(String error) {
        return Brief.quote(error, ERROR_LENGTH);
    }
}
