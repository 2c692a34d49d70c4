package io.redtier.operator.rediscluster.chaos;

import io.fabric8.kubernetes.client.Config;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import java.io.BufferedReader;
import java.io.FileWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * The operator as it is shipped, as a process of its own that can be killed. Whenever it ends, another one is started, as a
 * kubelet would.
 */
final class OperatorProcess implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(OperatorProcess.class);
    private static final Path JAR = Path.of("target/quarkus-app/quarkus-run.jar");
    private static final String ACTS = "'rediscluster' controller started";
    private static final String STANDS_BY = "lost leadership and is now on standby";
    private static final String PREPARED = "is on standby and ready to take over";
    /** Of Quarkus; who is told to end before can't do so in good order. */
    private static final String UP = " started in ";
    /** Of all operators of this run. */
    private static final Path OUTPUT = Path.of("target/chaos-operator.log");

    private final EmbeddedCluster kubernetes;
    private final Map<String, String> more;
    /** Lives as long as this, for the process dies with the thread that started it. */
    private final Thread keeper = new Thread(this::keep, "operator-keeper");

    /** Taken while there is to be no operator. */
    private final Semaphore place = new Semaphore(1);

    private volatile Process process;
    private volatile boolean acts;
    private volatile boolean running;
    private volatile boolean up;
    private volatile boolean standsBy;
    private volatile boolean prepared;
    private volatile Predicate<String> fatal = line -> false;

    OperatorProcess(EmbeddedCluster kubernetes) {
        this(kubernetes, Map.of());
    }

    /** @param more environment variables, which may replace others */
    OperatorProcess(EmbeddedCluster kubernetes, Map<String, String> more) {
        this.kubernetes = kubernetes;
        this.more = more;
        if (!Files.exists(JAR)) {
            throw new IllegalStateException(JAR + " is missing; it is built by: ./mvnw -pl operator -am package");
        }
        keeper.setDaemon(true);
        keeper.start();
    }

    private void keep() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // It is started often and lives for minutes: to compile less takes less.
        ProcessBuilder builder = new ProcessBuilder(List.of(
                        "setpriv",
                        "--pdeathsig",
                        "KILL",
                        java,
                        "-Xmx192m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:ReservedCodeCacheSize=128m",
                        "-XX:MetaspaceSize=128m",
                        "-jar",
                        JAR.toString()))
                .redirectErrorStream(true);
        builder.environment().putAll(settings());
        builder.environment().putAll(more);
        try (Writer output = new FileWriter(OUTPUT.toFile(), StandardCharsets.UTF_8, true)) {
            while (!Thread.interrupted()) {
                place.acquire();
                process = builder.start();
                place.release();
                listen(output);
                running = false;
                TimeUnit.SECONDS.sleep(1);
            }
        } catch (IOException e) {
            LOG.error("The operator can't be started", e);
        } catch (InterruptedException e) {
            LOG.debug("The operator is not started again");
        }
    }

    /** Returns when the process has ended. */
    private void listen(Writer output) throws IOException {
        boolean controllerStarted = false;
        boolean applicationStarted = false;
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                acts |= line.contains(ACTS);
                controllerStarted |= line.contains(ACTS);
                applicationStarted |= line.contains(UP);
                running = controllerStarted && applicationStarted;
                up |= line.contains(UP);
                standsBy |= line.contains(STANDS_BY);
                prepared |= line.contains(PREPARED);
                if (fatal.test(line)) {
                    kill();
                }
                output.write(line + "\n");
                output.flush();
            }
        }
    }

    /**
     * The identity is that of the chart's service account; the API server has time, for it shares the processors with
     * the rest. It connects as the cluster's own client does, which saves the CPU time of TLS; JsonLogIT covers TLS.
     */
    private Map<String, String> settings() {
        Config config = Config.fromKubeconfig(kubernetes.kubeconfig().toFile());
        return Map.of(
                "QUARKUS_KUBERNETES_CLIENT_API_SERVER_URL",
                kubernetes.client().getConfiguration().getMasterUrl(),
                "QUARKUS_KUBERNETES_CLIENT_CA_CERT_DATA",
                config.getCaCertData(),
                "QUARKUS_KUBERNETES_CLIENT_TOKEN",
                ChartRights.token(kubernetes),
                "QUARKUS_KUBERNETES_CLIENT_CONNECTION_TIMEOUT",
                "1m",
                "QUARKUS_KUBERNETES_CLIENT_REQUEST_TIMEOUT",
                "1m",
                "QUARKUS_HTTP_HOST",
                "127.0.0.1",
                "QUARKUS_HTTP_PORT",
                "0");
    }

    /** Whether one has looked after RedisClusters since the beginning. */
    boolean hasStarted() {
        return acts && up;
    }

    /**
     * Returns whether the current process has finished starting. Its first controller starts earlier, and shares the CPU with the
     * rest of the start.
     */
    boolean isRunning() {
        return running && process.isAlive();
    }

    /** Whether it is ready to take over from another one, and says so to the kubelet. */
    boolean isPrepared() {
        return prepared;
    }

    /** Whether it has lost the Lease since the beginning, and stopped acting. */
    boolean standsBy() {
        return standsBy;
    }

    long pid() {
        return process.pid();
    }

    /** Leaves the present process so many percent of a processor, where there is a {@code cpulimit}. */
    void limit(int percent) {
        try {
            new ProcessBuilder("cpulimit", "-q", "-z", "-l", String.valueOf(percent), "-p", String.valueOf(pid()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            LOG.warnf("The operator may use all processors: %s", e.getMessage());
        }
    }

    /** kill -9. */
    void kill() {
        // By its handle, for the process itself would close the stream that is being read.
        process.toHandle().destroyForcibly();
    }

    /** kill -9 whenever it logs a line of JSON that {@code line} is true of. */
    void killAt(Predicate<String> line) {
        fatal = line;
    }

    /** kill -9, and no other one before {@link #comeBack}. */
    void leave() {
        place.acquireUninterruptibly();
        kill();
    }

    /**
     * Tells it to end, as a kubelet would, and returns when it has; no other one is started before {@link #comeBack}.
     */
    void end() {
        place.acquireUninterruptibly();
        process.toHandle().destroy();
        process.toHandle().onExit().join();
    }

    void comeBack() {
        place.release();
    }

    @Override
    public void close() {
        keeper.interrupt();
        kill();
    }
}
