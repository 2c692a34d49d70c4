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
import java.util.Set;
import java.util.stream.Stream;

/** Checks files of manifests, and compiles their policies. Pure and thread-safe. */
public final class ManifestCheck {

    private ManifestCheck() {}

    public static Report of(List<SourceFile> files, CheckOptions options) {
        return run(files, options, true);
    }

    /** Checks for a caller that needs only the documents. An error that cannot affect the documents is a warning. */
    public static Report forDocuments(List<SourceFile> files, CheckOptions options) {
        return run(files, options, false);
    }

    private static Report run(List<SourceFile> files, CheckOptions options, boolean strict) {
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
        List<Resource> resources = new ArrayList<>();
        List<Finding> outsideDocuments = new ArrayList<>();
        for (Manifest manifest : own) {
            List<Finding> ofSchema = new ArrayList<>();
            SchemaCheck.admit(manifest, ofSchema).ifPresent(resources::add);
            findings.addAll(ofSchema);
            outsideDocuments.addAll(DirectiveCheck.of(manifest, ofSchema));
            outsideDocuments.addAll(ValueCheck.ofReplicas(manifest));
        }
        resources.forEach(resource -> outsideDocuments.addAll(ValueCheck.ofSchedules(resource)));
        resources.forEach(resource -> outsideDocuments.addAll(ValueCheck.ofExternalAccess(resource)));
        outsideDocuments.addAll(DraftCheck.of(own, resources));
        OtherObjects objects = new OtherObjects(others);
        List<PolicyDocument> documents =
                PolicyCheck.run(lastDefinitions(resources, findings), objects, options, findings, outsideDocuments);
        outsideDocuments.addAll(SidecarCheck.of(objects));
        outsideDocuments.addAll(ofReplaced(resources, others, options));
        outsideDocuments.removeAll(Set.copyOf(findings));
        outsideDocuments.forEach(finding -> findings.add(strict ? finding : finding.atMostWarning()));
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

    /** Returns the errors and warnings that the files would have if no duplicate replaced an object. */
    private static List<Finding> ofReplaced(List<Resource> resources, List<Manifest> others, CheckOptions options) {
        List<Manifest> all = Stream.concat(resources.stream().map(Resource::manifest), others.stream())
                .toList();
        List<Finding> findings = new ArrayList<>();
        for (Set<Manifest> chosen : new Duplicates(all).alternatives()) {
            OtherObjects objects =
                    new OtherObjects(others.stream().filter(chosen::contains).toList());
            PolicyCheck.run(
                    resources.stream()
                            .filter(resource -> chosen.contains(resource.manifest()))
                            .toList(),
                    objects,
                    options,
                    findings,
                    findings);
            findings.addAll(SidecarCheck.of(objects));
        }
        findings.removeIf(finding ->
                finding.severity() == Finding.Severity.unchecked || finding.severity() == Finding.Severity.note);
        return findings;
    }

    /** As with {@code kubectl apply}, a later manifest of the same object replaces the earlier one. */
    private static List<Resource> lastDefinitions(List<Resource> all, List<Finding> findings) {
        Map<List<String>, Resource> resources = new LinkedHashMap<>();
        for (Resource resource : all) {
            Manifest manifest = resource.manifest();
            String name = manifest.name().isEmpty() ? manifest.place() : manifest.name();
            Resource replaced = resources.put(List.of(manifest.kind(), manifest.namespace(), name), resource);
            if (replaced != null) {
                findings.add(manifest.finding(
                        Finding.Severity.warning,
                        "DuplicateObject",
                        "metadata.name: this object replaces the one at "
                                + replaced.manifest().place() + "; rename or remove one of them"));
            }
        }
        return List.copyOf(resources.values());
    }
}
