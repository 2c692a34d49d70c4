package io.redtier.apps;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A Maven repository with what this build has made.
 *
 * @param folder where it is
 */
record LocalRepository(Path folder) {

    static final String VERSION = "2.0.0-SNAPSHOT";

    /** Adds the libraries that the apps of docs/add-redtier.md need. */
    void addLibraries() throws IOException {
        add("redtier-runtime", "runtime");
        add("redtier-spring-boot-starter", "spring/starter");
        add("redtier-testkit", "testkit");
        add("redtier-testkit-yaml", "testkit-yaml");
        add("redtier-quarkus", "quarkus/runtime");
        add("redtier-quarkus-deployment", "quarkus/deployment");
    }

    /** @param module its folder in this project */
    void add(String artifact, String module) throws IOException {
        Path target = folder.resolve(Path.of("io", "redtier", artifact, VERSION));
        Path from = Path.of("..", "..").resolve(module);
        String name = artifact + "-" + VERSION;
        Files.createDirectories(target);
        Files.copy(from.resolve("target/.flattened-pom.xml"), target.resolve(name + ".pom"));
        Files.copy(from.resolve("target").resolve(name + ".jar"), target.resolve(name + ".jar"));
    }
}
