package io.redtier.manifests.render;

import io.redtier.compiler.rules.PublishedNames;
import io.redtier.manifests.check.CheckOptions;
import io.redtier.manifests.check.ManifestCheck;
import io.redtier.manifests.check.Report;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.SourceFile;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the document of one workload. Pure. */
public final class WorkloadDocument {

    private WorkloadDocument() {}

    /**
     * Returns the document of a workload.
     *
     * @param workload {@code NAME}, {@code KIND/NAME} or {@code NAMESPACE/KIND/NAME}; empty for the only workload
     * @throws IllegalArgumentException unless exactly one workload with policies matches
     */
    public static PolicyDocument select(Report report, String workload) {
        if (report.documents().isEmpty()) {
            throw new IllegalArgumentException(
                    "the files have no CachePolicy or RateLimitPolicy; add the file that has it");
        }
        List<PolicyDocument> matching = report.documents().stream()
                .filter(document -> workload.isEmpty() || matches(workload, document.workload()))
                .toList();
        if (matching.size() == 1) {
            return matching.get(0);
        }
        throw new IllegalArgumentException(
                matching.isEmpty()
                        ? "no policy targets the workload " + workload + "; choose one of " + names(report.documents())
                        : "the policies target several workloads; set the workload to one of " + names(matching));
    }

    private static boolean matches(String name, Workload workload) {
        return Stream.of(workload.name(), workload.kind() + "/" + workload.name(), fullName(workload))
                .anyMatch(name::equalsIgnoreCase);
    }

    private static String fullName(Workload workload) {
        return workload.namespace() + "/" + workload.kind() + "/" + workload.name();
    }

    private static String names(List<PolicyDocument> documents) {
        List<Workload> workloads =
                documents.stream().map(PolicyDocument::workload).toList();
        boolean unique = workloads.stream().map(Workload::name).distinct().count() == workloads.size();
        return workloads.stream()
                .map(workload -> unique ? workload.name() : fullName(workload))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** Returns how a run with one local Redis differs from the cluster, for each setting that is affected. */
    public static List<String> localWarnings(PolicyDocument document) {
        Stream<String> locks = document.locks().entrySet().stream()
                .filter(lock -> lock.getValue().minReplicasAcked() > 0)
                .map(lock -> "lock " + lock.getKey() + " of " + PublishedNames.text(document.workload())
                        + " has minReplicasAcked, so it cannot be acquired unless the local Redis has replicas");
        Stream<String> issuers = document.limits().values().stream()
                .flatMap(limit -> limit.jwt() == null ? Stream.empty() : limit.jwt().issuers().stream())
                .filter(issuer -> Report.NO_KEYS.equals(issuer.jwks()))
                .map(issuer -> "no token of " + issuer.issuer()
                        + " is valid, because the Secret of its jwksSecretRef is not in the files; add the Secret");
        return Stream.concat(locks, issuers).distinct().sorted().toList();
    }

    /**
     * Returns the document of a workload as JSON. {@code redtier-testkit-yaml} calls this from another class loader, so the
     * signature has only types of the JDK.
     *
     * @param files by name, in their order
     * @throws IllegalArgumentException with all errors, each with file and line
     */
    public static byte[] compile(Map<String, byte[]> files, String namespace, String workload) {
        Report report = ManifestCheck.forDocuments(
                files.entrySet().stream()
                        .map(file -> new SourceFile(file.getKey(), file.getValue()))
                        .toList(),
                new CheckOptions(namespace, false));
        if (report.hasErrors()) {
            throw new IllegalArgumentException(report.findings().stream()
                    .filter(Finding::isError)
                    .map(Finding::text)
                    .collect(Collectors.joining("\n  ", "invalid manifests:\n  ", "")));
        }
        return PolicyDocuments.write(select(report, workload));
    }
}
