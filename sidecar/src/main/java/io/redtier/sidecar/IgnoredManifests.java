package io.redtier.sidecar;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Warns once about each YAML file in the policy directory, because only the policy document is read there. */
final class IgnoredManifests {
    private static final Pattern YAML = Pattern.compile("(?i)[^.].*\\.ya?ml");
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Path directory;
    private final Consumer<String> warnings;
    private List<Path> reported = List.of();

    IgnoredManifests(Path directory, Consumer<String> warnings) {
        this.directory = directory;
        this.warnings = warnings;
    }

    /** Checks now, and then periodically until Vert.x is closed. */
    static void watch(Vertx vertx, Map<String, String> environment) {
        String given = environment.getOrDefault("REDTIER_POLICY_DIR", "");
        IgnoredManifests manifests = new IgnoredManifests(
                Path.of(given.isEmpty() ? "/etc/redtier/policy" : given),
                warning -> LoggerFactory.getLogger(IgnoredManifests.class).warn("{}", warning));
        manifests.check();
        vertx.setPeriodic(
                INTERVAL.toMillis(),
                timer -> vertx.executeBlocking(() -> {
                    manifests.check();
                    return null;
                }));
    }

    synchronized void check() {
        List<Path> found;
        try (Stream<Path> files = Files.list(directory)) {
            found = files.filter(
                            file -> YAML.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            // The directory may appear later, and the library reports a document that it cannot read.
            return;
        }
        found.stream()
                .filter(file -> !reported.contains(file))
                .forEach(file -> warnings.accept(file + " is ignored, because only policies.json is read; write that"
                        + " file from your manifests with: kubectl redtier render -f FILES --redis URL -o DIR"));
        reported = found;
    }
}
