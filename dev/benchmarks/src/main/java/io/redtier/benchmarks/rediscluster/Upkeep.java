package io.redtier.benchmarks.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.benchmarks.operator.OperatorProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures the CPU time of the operator and of every process in the pods of the embedded cluster, which runs in this process. */
final class Upkeep {
    /** As often as Prometheus usually does. */
    static final int SCRAPE_SECONDS = 15;
    /** {@code cutime} and {@code cstime} of proc(5), counted from the field after the process' name. */
    private static final int CHILDREN = 13;

    private static final double TICKS_PER_SECOND = 100;

    private final OperatorProcess operator;
    private final List<Pod> exporters;

    Upkeep(OperatorProcess operator, List<Pod> exporters) {
        this.operator = operator;
        this.exporters = exporters;
    }

    /**
     * CPU time, either in seconds or in cores.
     *
     * @param scripts every process that is none of the others: probes, their connections, and background scripts
     */
    record Usage(double operator, double scripts, double exporters, double servers) {}

    /** Returns the cores in use from now on, while all exporters are scraped. */
    Usage measure(int seconds) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Usage before = total();
        for (int passed = SCRAPE_SECONDS; passed <= seconds; passed += SCRAPE_SECONDS) {
            for (Pod exporter : exporters) {
                scrape(exporter.getStatus().getPodIP());
            }
            TimeUnit.NANOSECONDS.sleep(start + TimeUnit.SECONDS.toNanos(passed) - System.nanoTime());
        }
        double elapsed = (System.nanoTime() - start) / 1e9;
        Usage after = total();
        return new Usage(
                (after.operator() - before.operator()) / elapsed,
                (after.scripts() - before.scripts()) / elapsed,
                (after.exporters() - before.exporters()) / elapsed,
                (after.servers() - before.servers()) / elapsed);
    }

    private static void scrape(String address) throws IOException {
        try (InputStream metrics =
                URI.create("http://" + address + ":9121/metrics").toURL().openStream()) {
            if (!new String(metrics.readAllBytes(), StandardCharsets.UTF_8).contains("redis_up 1")) {
                throw new IOException("the exporter at " + address + " does not reach its node");
            }
        }
    }

    /** Returns the seconds so far. The time of a process that has exited is part of its parent's {@code cutime}. */
    private Usage total() throws IOException {
        double operatorSeconds = operator.cpuSeconds();
        double scripts = exitedChildren(Files.readString(Path.of("/proc/self/stat")));
        double exporterSeconds = 0;
        double servers = 0;
        for (ProcessHandle handle : ProcessHandle.current().descendants().toList()) {
            if (handle.pid() == operator.pid()) {
                continue;
            }
            Path process = Path.of("/proc", Long.toString(handle.pid()));
            try {
                String stat = Files.readString(process.resolve("stat"));
                double own = threads(process);
                scripts += exitedChildren(stat);
                if (stat.contains("(redis_exporter)")) {
                    exporterSeconds += own;
                } else if (stat.contains("-server)")) {
                    servers += own;
                } else {
                    scripts += own;
                }
            } catch (IOException | DirectoryIteratorException e) {
                if (handle.isAlive()) {
                    throw new IOException("cannot read the CPU time in " + process, e);
                }
            }
        }
        return new Usage(operatorSeconds, scripts, exporterSeconds, servers);
    }

    private static double exitedChildren(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[CHILDREN]) + Long.parseLong(fields[CHILDREN + 1])) / TICKS_PER_SECOND;
    }

    /** Reads nanoseconds, because most of these processes use less than one tick per minute. */
    private static double threads(Path process) throws IOException {
        long nanos = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
            for (Path thread : threads) {
                nanos += Long.parseLong(
                        Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]);
            }
        }
        return nanos / 1e9;
    }
}
