package io.redtier.image.training;

import java.nio.file.Path;
import java.util.List;

/**
 * The JVM options that belong to the AOT cache and its training. Pure.
 *
 * <p>These alternatives were measured in single runs, with exact limits for 10,000 subjects and a noise of 5%, and are
 * not used:
 *
 * <ul>
 *   <li>With only the C1 compiler, the sidecar is warm after 5 s, but has 42% less throughput.
 *   <li>A young generation of twice the size takes 12 MiB more memory, and adds no throughput.
 *   <li>Smaller survivor spaces save 15% of the collections, but change neither the throughput nor the p99 latency.
 *   <li>Default inlining, with Vert.x's context timings and its switching of the class loader turned off, gives 0.97
 *       times the throughput.
 * </ul>
 */
final class JvmOptions {
    private JvmOptions() {}

    /** Returns the options that the training run and the image must share. */
    static List<String> shared() {
        return List.of(
                // The C library would keep freed network buffers, which count toward the memory limit.
                "-XX:TrimNativeHeapInterval=1000",
                // Less inlining more than halves the JIT compiler's work under the first load, and saves memory.
                // The compiler needs 16 instead of 34 CPU seconds, and a warm sidecar loses at most 5% of its
                // throughput.
                "-XX:InlineSmallCode=1000",
                "-XX:FreqInlineSize=150",
                // A method whose optimization needs more memory keeps its simpler code.
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=MemLimit,*.*,24m",
                // At five times the default thresholds, code that runs only during the start stays interpreted.
                // The sidecar is ready after 1.3 instead of 1.8 CPU seconds.
                "-XX:Tier3InvocationThreshold=1000",
                "-XX:Tier3MinInvocationThreshold=500",
                "-XX:Tier3CompileThreshold=10000",
                // Sampled buffers have other classes, which the compiled code would also have to handle.
                "-Dio.netty.leakDetection.level=disabled",
                "-XX:+UnlockDiagnosticVMOptions",
                // Method profiles from the mixed training load yield slower code than profiles of the real load.
                // Without them, a warm sidecar has 9% more throughput, but is slower in its first 10 s.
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
