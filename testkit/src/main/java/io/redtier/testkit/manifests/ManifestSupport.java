package io.redtier.testkit.manifests;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds files of manifests, and calls {@code redtier-testkit-yaml} if it is on the class path. Thread-safe. */
public final class ManifestSupport {
    private static final String COMPILER = "io.redtier.testkit.yaml.IsolatedCompiler";
    private static final Pattern FILE = Pattern.compile("(?is)[^.].*\\.(json|ya?ml)");
    private static final Pattern API_VERSION = Pattern.compile("\\bapiVersion[\"']?\\s*:");

    private ManifestSupport() {}

    /** Returns whether a text has Kubernetes manifests, as opposed to a policy document. */
    public static boolean isManifest(String text) {
        return API_VERSION.matcher(text).find() && !text.contains("\"schemaVersion\"");
    }

    /** Returns the contents of the files, and of the directories' YAML and JSON files, by their paths. */
    public static Map<String, byte[]> read(List<Path> paths) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (Path path : paths) {
            if (!Files.exists(path)) {
                throw new FileNotFoundException(
                        path.toAbsolutePath() + " does not exist; name a file or a directory of manifests");
            }
            for (Path file : Files.isDirectory(path) ? list(path) : List.of(path)) {
                files.put(file.toString(), Files.readAllBytes(file));
            }
        }
        return files;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry ->
                            FILE.matcher(entry.getFileName().toString()).matches())
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    public static boolean isAvailable() {
        return compiler().isPresent();
    }

    /** Returns the workload's policy document as JSON. */
    public static byte[] compile(Map<String, byte[]> files, String namespace, String workload) {
        Class<?> compiler = compiler()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "reading Kubernetes manifests needs the dependency"
                                        + " io.redtier:redtier-testkit-yaml; add it with the scope test, or provided for Quarkus's dev mode"));
        try {
            return (byte[]) compiler.getMethod("compile", Map.class, String.class, String.class)
                    .invoke(null, files, namespace, workload);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "redtier-testkit-yaml does not fit redtier-testkit; use the same version", e);
        }
    }

    private static Optional<Class<?>> compiler() {
        return load(ManifestSupport.class.getClassLoader())
                .or(() -> load(Thread.currentThread().getContextClassLoader()));
    }

    private static Optional<Class<?>> load(ClassLoader loader) {
        try {
            return Optional.of(Class.forName(COMPILER, true, loader));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }
}
