package io.redtier.manifests.check;

import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Manifest;
import io.redtier.manifests.read.ManifestReader;
import io.redtier.manifests.read.SourceFile;
import io.redtier.runtime.document.PolicyDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks files of manifests, and compiles their policies. Pure and thread-safe. */
public final class ManifestCheck {

    private ManifestCheck() {}

    public static Report of(List<SourceFile> files, CheckOptions options) {
        ManifestReader.Result read = ManifestReader.read(files, options.namespace());
        List<Finding> findings = new ArrayList<>(read.findings());
        List<Manifest> own = new ArrayList<>();
        List<Manifest> others = new ArrayList<>();
        for (Manifest manifest : read.manifests()) {
            if (SchemaCheck.isMeantForRedtier(manifest)) {
                own.add(manifest);
            } else if (!manifest.kind().isEmpty()) {
                others.add(manifest);
            }
        }
        List<PolicyDocument> documents =
                PolicyCheck.run(admit(own, findings), new OtherObjects(others), options, findings);
        Map<String, Integer> order = new HashMap<>();
        files.forEach(file -> order.putIfAbsent(file.name(), order.size()));
        return new Report(
                findings.stream()
                        .distinct()
                        .sorted(Comparator.comparing((Finding finding) -> order.get(finding.file()))
                                .thenComparing(Finding::line))
                        .toList(),
                documents,
                own.size(),
                others.size());
    }

    /** As with {@code kubectl apply}, a later manifest of the same object replaces the earlier one. */
    private static List<Resource> admit(List<Manifest> manifests, List<Finding> findings) {
        Map<List<String>, Resource> resources = new LinkedHashMap<>();
        for (Manifest manifest : manifests) {
            SchemaCheck.admit(manifest, findings).ifPresent(resource -> {
                String name = manifest.name().isEmpty() ? manifest.place() : manifest.name();
                Resource replaced = resources.put(List.of(manifest.kind(), manifest.namespace(), name), resource);
                if (replaced != null) {
                    findings.add(manifest.finding(
                            Finding.Severity.warning,
                            "DuplicateObject",
                            "metadata.name: this object replaces the one at "
                                    + replaced.manifest().place() + "; rename or remove one of them"));
                }
            });
        }
        return List.copyOf(resources.values());
    }
}
