package io.redtier.benchmarks.fleet;

import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.fleet.InstanceHost.Order;
import io.redtier.runtime.contract.KeySchema;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts and controls the {@link InstanceHost}s. Not thread-safe. */
final class Fleet implements AutoCloseable {
    static final int JVMS = 2;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int LOG_LINES = 10;

    private final List<Process> hosts = new ArrayList<>();
    private final Path log;
    private int size;

    /**
     * @param library the jar that replaces this version of the library, or null
     * @param kind    see {@link InstanceHost#main}
     */
    Fleet(Path mounts, Path log, Path library, String kind) throws IOException {
        this.log = log;
        // Thousands of threads must not starve Redis and the operator, which would have dedicated CPUs.
        List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "nice", "-n", "10"));
        command.addAll(Processes.java(
                "-Xms512m",
                "-Xmx2g",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xlog:disable",
                "-Djdk.net.hosts.file=" + mounts.resolve(FleetObjects.HOSTS),
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                classPath(library),
                InstanceHost.class.getName(),
                mounts.toString(),
                kind));
        for (int i = 0; i < JVMS; i++) {
            hosts.add(new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start());
        }
    }

    private static String classPath(Path library) {
        String own = System.getProperty("java.class.path");
        if (library == null) {
            return own;
        }
        Stream<String> others = Stream.of(own.split(File.pathSeparator, -1))
                .filter(entry -> !new File(entry).getName().startsWith("redtier-runtime-"));
        return Stream.concat(Stream.of(library.toString()), others).collect(Collectors.joining(File.pathSeparator));
    }

    int size() {
        return size;
    }

    void growTo(int instances) {
        ask(IntStream.range(size, instances).mapToObj(i -> hosts.get(i % JVMS)).toList(), Order.ADD_INSTANCE);
        size = instances;
    }

    /** Sends an order to all JVMs, and returns the sum of their answers. */
    long ask(Order order) {
        return list(order).stream().mapToLong(Long::parseLong).sum();
    }

    /** Sends an order to all JVMs, and returns the words of their answers. */
    List<String> list(Order order) {
        return ask(hosts, order).stream()
                .flatMap(answer -> Stream.of(answer.split(" ", -1)))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    void awaitServing(MeteredNode primary) throws TimeoutException {
        ask(Order.MARK);
        await(
                "all instances serve requests and have subscribed",
                () -> ask(Order.COUNT_SERVING) == size
                        && primary.subscribers(FleetObjects.NEAR_CHANNEL) >= size
                        && primary.subscribers(KeySchema.policyChannel(FleetObjects.WORKLOAD)) >= size);
    }

    void stopTraffic() throws TimeoutException {
        await("all requests have ended", () -> ask(Order.STOP_TRAFFIC) == 0);
    }

    /** Closes the instances, so that Redis keeps no workers or reports of them that would affect the next fleet. */
    void shutDown() {
        ask(Order.CLOSE_INSTANCES);
    }

    void await(String what, BooleanSupplier condition) throws TimeoutException {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new TimeoutException(
                        size + " instances: timed out waiting until " + what + "; try fewer instances");
            }
            Pause.millis(100);
        }
    }

    private List<String> ask(List<Process> receivers, Order order) {
        try {
            for (Process host : receivers) {
                host.outputWriter(StandardCharsets.UTF_8)
                        .append(order.name())
                        .append('\n')
                        .flush();
            }
            List<String> answers = new ArrayList<>();
            for (Process host : receivers) {
                answers.add(answer(host, order));
            }
            return answers;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String answer(Process host, Order order) throws IOException {
        BufferedReader output = host.inputReader(StandardCharsets.UTF_8);
        long began = System.nanoTime();
        while (!output.ready()) {
            if (!host.isAlive() || System.nanoTime() - began > PATIENCE.toNanos()) {
                List<String> lines = Files.readAllLines(log);
                throw new IOException("a JVM did not answer " + order + "; try fewer instances. The log ends with:\n"
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())));
            }
            Pause.millis(10);
        }
        return output.readLine();
    }

    @Override
    public void close() {
        hosts.forEach(Process::destroyForcibly);
        hosts.forEach(host -> host.onExit().join());
    }
}
