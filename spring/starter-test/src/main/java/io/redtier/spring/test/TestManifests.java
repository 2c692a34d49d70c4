package io.redtier.spring.test;

import io.redtier.testkit.PolicyManifests;
import io.redtier.testkit.manifests.ManifestSupport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.springframework.core.io.ClassPathResource;

/** Finds the Kubernetes manifests that a test names. */
final class TestManifests {
    private static final String FILE_PREFIX = "file:";
    private static final String DEFAULT = "redtier/policies.yaml";

    private TestManifests() {}

    /** Returns the manifests at a location; empty if the location has a policy document, or nothing. */
    static Optional<PolicyManifests> at(String location) throws IOException {
        if (location.startsWith(FILE_PREFIX)) {
            return Optional.of(PolicyManifests.read(Path.of(location.substring(FILE_PREFIX.length()))));
        }
        ClassPathResource resource = new ClassPathResource(location);
        if (!resource.exists()) {
            return Optional.empty();
        }
        if (resource.isFile() && resource.getFile().isDirectory()) {
            return Optional.of(PolicyManifests.read(resource.getFile().toPath()));
        }
        byte[] content = resource.getContentAsByteArray();
        String text = new String(content, StandardCharsets.UTF_8);
        // The file of a policy document can have any name.
        boolean yaml = location.matches("(?i).*\\.ya?ml") && !text.contains("\"schemaVersion\"");
        return yaml || ManifestSupport.isManifest(text)
                ? Optional.of(PolicyManifests.of(Map.of(location, content)))
                : Optional.empty();
    }

    /** Returns the manifests that apply if the test names no location and has no policy document. */
    static Optional<PolicyManifests> byDefault() throws IOException {
        return ManifestSupport.isAvailable() ? at(DEFAULT) : Optional.empty();
    }
}
