package io.redtier.image.training;

import java.nio.file.Path;
import java.util.List;

/** The JVM options that depend on the Java version. An older JVM rejects some of them. Pure. */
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
                // The C library would keep freed network buffers, which count toward the memory limit.
                "-XX:TrimNativeHeapInterval=1000",
                // Less inlining more than halves the JIT compiler's work under the first load, and saves memory.
                "-XX:InlineSmallCode=1000",
                "-XX:FreqInlineSize=150",
                // A method whose optimization needs more memory keeps its simpler code.
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=MemLimit,*.*,24m",
                // At five times the default thresholds, code that runs only during the start stays interpreted.
                "-XX:Tier3InvocationThreshold=1000",
                "-XX:Tier3MinInvocationThreshold=500",
                "-XX:Tier3CompileThreshold=10000",
                // Sampled buffers have other classes, which the compiled code would also have to handle.
                "-Dio.netty.leakDetection.level=disabled",
                "-XX:+UnlockDiagnosticVMOptions",
                // Method profiles from the mixed training load yield slower code than profiles of the real load.
                "-XX:-AOTRecordTraining",
                "-XX:-AOTReplayTraining",
                // Cached machine code can crash the JVM on another CPU model than the one that built the image.
                "-XX:-AOTAdapterCaching");
    }

    static List<String> using(Path cache) {
        // At a random address, the JVM rewrites all 40 MiB of the cache, which the kernel can then no longer reclaim.
        return List.of("-XX:AOTCache=" + cache, "-XX:ArchiveRelocationMode=0");
    }
}
