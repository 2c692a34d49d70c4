package io.redtier.testkit.yaml;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the compiler of manifests in a separate class loader, from the jars inside this jar. The compiler needs particular
 * versions of Protocol Buffers, Jackson and the Kubernetes client, which the BOM of an application would replace.
 * Only the test kit calls this class. Thread-safe.
 */
public final class IsolatedCompiler {
    private static final String ENTRY = "io.redtier.manifests.render.WorkloadDocument";

    private static ClassLoader libraries;

    private IsolatedCompiler() {}

    /**
     * Returns the policy document of a workload as JSON.
     *
     * @throws IllegalArgumentException if the manifests have errors, or if they do not determine one workload
     */
    public static byte[] compile(Map<String, byte[]> files, String namespace, String workload) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try {
            thread.setContextClassLoader(libraries());
            return (byte[]) libraries()
                    .loadClass(ENTRY)
                    .getMethod("compile", Map.class, String.class, String.class)
                    .invoke(null, files, namespace, workload);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the jar of redtier-testkit-yaml is damaged; download it again", e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack the compiler of manifests into the temporary directory", e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static synchronized ClassLoader libraries() throws IOException {
        if (libraries == null) {
            Path directory = Files.createTempDirectory("redtier-manifests");
            directory.toFile().deleteOnExit();
            List<URL> jars = new ArrayList<>();
            for (String name : names()) {
                Path jar = directory.resolve(jars.size() + ".jar");
                jar.toFile().deleteOnExit();
                try (InputStream content = open(name)) {
                    Files.copy(content, jar);
                }
                jars.add(jar.toUri().toURL());
            }
            libraries = new URLClassLoader(jars.toArray(new URL[0]), ClassLoader.getPlatformClassLoader());
        }
        return libraries;
    }

    private static List<String> names() throws IOException {
        try (InputStream index = open("classpath.txt")) {
            return List.of(new String(index.readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split(":"));
        }
    }

    private static InputStream open(String name) throws IOException {
        InputStream content = IsolatedCompiler.class.getResourceAsStream("/META-INF/redtier/" + name);
        if (content == null) {
            throw new IOException("the jar of redtier-testkit-yaml lacks " + name);
        }
        return content;
    }
}
