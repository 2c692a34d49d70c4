package io.redtier.manifests.check;

import io.redtier.manifests.read.Finding;
import io.redtier.runtime.document.PolicyDocument;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a check. Immutable.
 *
 * @param findings by file and line
 * @param documents what the operator would publish, with generation 0
 * @param resources the number of Redtier's resources in the files
 * @param skipped the number of other objects
 */
public record Report(List<Finding> findings, List<PolicyDocument> documents, int resources, int skipped) {

    /** What a document has in place of the keys of a Secret that the files lack. */
    public static final String NO_KEYS = "{\"keys\":[]}";

    /** What no check without a cluster can know. */
    public static final List<String> UNKNOWN_OFFLINE = List.of(
            "rules about changes to existing objects, such as immutable fields",
            "conflicts with policies outside these files, and which of two conflicting policies is older",
            "the cluster's CRD version, permissions, quotas and admission policies",
            "what the operator checks while it runs Redis and the sidecar, such as Secrets, certificates, volumes,"
                    + " schedules, spec.podTemplate, and whether Redis knows a directive",
            "Services and workloads outside these files, and what other webhooks add to pods");

    /** Returns this report with further findings at its end. */
    public Report with(List<Finding> more) {
        return new Report(Stream.concat(findings.stream(), more.stream()).toList(), documents, resources, skipped);
    }

    public long count(Finding.Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }

    public boolean hasErrors() {
        return findings.stream().anyMatch(Finding::isError);
    }
}
