package io.redtier.testkit;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testkit.manifests.ManifestSupport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Compiles Kubernetes manifests into a policy document, with the operator's rules and the defaults of the CRDs. Needs
 * the test dependency {@code io.redtier:redtier-testkit-yaml}. Immutable.
 *
 * <pre>{@code
 * PolicyDocument document = PolicyManifests.read(Path.of("k8s")).workload("catalog").document();
 * try (InMemoryRedtier kit = InMemoryRedtier.start(document)) { ... }
 * }</pre>
 */
public final class PolicyManifests {
    private final Map<String, byte[]> files;
    private final String namespace;
    private final String workload;

    private PolicyManifests(Map<String, byte[]> files, String namespace, String workload) {
        this.files = files;
        this.namespace = Objects.requireNonNull(namespace, "namespace");
        this.workload = Objects.requireNonNull(workload, "workload");
    }

    /**
     * Reads files, and the YAML and JSON files of directories. Objects of other kinds are skipped.
     *
     * @throws UncheckedIOException if a file cannot be read
     */
    public static PolicyManifests read(Path... paths) {
        try {
            return new PolicyManifests(ManifestSupport.read(List.of(paths)), "default", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Returns the manifests of a text in YAML or JSON. */
    public static PolicyManifests parse(String manifests) {
        return of(Map.of("<text>", manifests.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the manifests of files that have been read already, by the names that error messages use. */
    public static PolicyManifests of(Map<String, byte[]> files) {
        Map<String, byte[]> copy = new LinkedHashMap<>(files);
        copy.replaceAll((name, content) -> content.clone());
        return new PolicyManifests(copy, "default", "");
    }

    /** Returns these manifests with another namespace than {@code default} for the objects that name none. */
    public PolicyManifests namespace(String name) {
        return new PolicyManifests(files, name, workload);
    }

    /**
     * Returns these manifests for one workload. This is required if the policies target several.
     *
     * @param name {@code NAME}, {@code KIND/NAME} or {@code NAMESPACE/KIND/NAME}
     */
    public PolicyManifests workload(String name) {
        return new PolicyManifests(files, namespace, name);
    }

    /**
     * Returns the document that the operator would publish for the workload.
     *
     * @throws IllegalArgumentException with file and line, if the API server or the operator would reject a manifest
     * @throws IllegalStateException if {@code redtier-testkit-yaml} is not on the class path
     */
    public PolicyDocument document() {
        return PolicyDocuments.read(ManifestSupport.compile(files, namespace, workload));
    }
}
