package io.redtier.image.training;

import java.nio.file.Path;
import java.util.List;

/** The JVM options that depend on the Java version. An older JVM does not start with them. Pure. */
final class JvmOptions {
    private static final int FIRST_WITH_AOT_CACHE = 25;

    private JvmOptions() {}

    static boolean supportsCache(int javaVersion) {
        return javaVersion >= FIRST_WITH_AOT_CACHE;
    }

    /** Returns the options that the training run and the image must share. */
    static List<String> of(int javaVersion) {
        if (!supportsCache(javaVersion)) {
            return List.of();
        }
        return List.of(
                // Netty needs both, and the JVM would print warnings about them.
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseCompactObjectHeaders",
                "-XX:+UnlockDiagnosticVMOptions",
                // Cached machine code can crash the JVM on another CPU model than the one that built the image.
                "-XX:-AOTAdapterCaching");
    }

    static List<String> using(Path cache) {
        return List.of("-XX:AOTCache=" + cache);
    }
}
