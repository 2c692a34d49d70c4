package io.redtier.benchmarks.operator;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.Config;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Processes;
import io.redtier.devcluster.EmbeddedCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The operator as it is shipped, in a process of its own, with the options and the rights that the chart gives it. Its
 * Kubernetes is in this process, and counts its writes. To be closed.
 */
public final class OperatorProcess implements AutoCloseable {
    private static final String NAMESPACE = "redtier-system";
    private static final String ACCOUNT = "redtier-operator";
    private static final int MOST_RESTARTS = 5;
    private static final String USER = "system:serviceaccount:" + NAMESPACE + ":" + ACCOUNT;
    private static final int LIMIT_SECONDS = 600;
    private static final int PAUSE_MILLIS = 50;
    /** After this long without a write the operator has nothing more to do. */
    private static final int QUIET_SECONDS = 8;

    /** One takes 250 pods. */
    private static final int NODES = 3;

    private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)$");

    private final EmbeddedCluster kubernetes;
    private final Path jar;
    private String javaOptions;
    private final Path log;
    private final int port;
    /** Null while it is to be down. */
    private Process process;

    private int restarts;

    /**
     * Starts the Kubernetes, but not the operator.
     *
     * @param root          the checkout, built
     * @param directory     an empty folder
     * @param probePatience pods are probed once in so many of their periods
     */
    public OperatorProcess(Path root, Path directory, int probePatience) throws IOException {
        jar = root.resolve("operator/target/quarkus-app/quarkus-run.jar");
        javaOptions = new YAMLMapper()
                .readTree(root.resolve("helm/redtier/values.yaml").toFile())
                .path("javaOptions")
                .asText();
        log = directory.resolve("operator.log");
        port = Processes.freePort();
        kubernetes = EmbeddedCluster.builder()
                .directory(directory.resolve("cluster"))
                .crds(root.resolve("crds"))
                .images(root.resolve("dev/demo/images.json"))
                .nodes(NODES)
                .probePatience(probePatience)
                .start();
    }

    public EmbeddedCluster kubernetes() {
        return kubernetes;
    }

    /** Gives it another heap than the chart does, as for {@code -Xmx}, from its next start on. */
    public void heap(String size) {
        javaOptions = javaOptions.replaceFirst("-Xmx\\S+", "-Xmx" + size);
    }

    /** Starts it; returns at once. */
    public void start() throws IOException {
        Config config = Config.fromKubeconfig(kubernetes.kubeconfig().toFile());
        // Ends with the thread that starts it, however this process ends.
        List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", program("java")));
        command.addAll(List.of(javaOptions.trim().split("\\s+")));
        command.addAll(List.of("-jar", jar.toString()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment()
                .putAll(Map.of(
                        "QUARKUS_KUBERNETES_CLIENT_API_SERVER_URL",
                        config.getMasterUrl(),
                        "QUARKUS_KUBERNETES_CLIENT_CA_CERT_DATA",
                        config.getCaCertData(),
                        "QUARKUS_KUBERNETES_CLIENT_TOKEN",
                        kubernetes.apiServer().serviceAccountToken(NAMESPACE, ACCOUNT),
                        "QUARKUS_HTTP_HOST",
                        "127.0.0.1",
                        "QUARKUS_HTTP_PORT",
                        Integer.toString(port)));
        process = builder.start();
    }

    private static String program(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    public void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        process = null;
    }

    /** Waits for something that the operator brings about. */
    public void await(String what, BooleanSupplier condition) throws IOException, TimeoutException {
        long limit = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (!condition.getAsBoolean()) {
            keepRunning();
            if (System.nanoTime() - limit > 0) {
                throw new TimeoutException("%s: not so after %s s".formatted(what, LIMIT_SECONDS));
            }
            Pause.millis(PAUSE_MILLIS);
        }
    }

    /** Waits until its readiness probe would succeed. */
    public void awaitStarted() throws IOException, TimeoutException {
        await("the operator is ready", () -> {
            try (HttpConnections probe = new HttpConnections(port, "", 1)) {
                return probe.status("/q/health/ready", "probe") == 200;
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    /** Waits until all RedisClusters are Ready. */
    public void awaitReadyClusters() throws IOException, TimeoutException {
        await("all RedisClusters are Ready", () -> {
            // A list of hundreds takes processor time that they need.
            Pause.millis(1000);
            return kubernetes
                    .client()
                    .genericKubernetesResources("redtier.io/v1alpha1", "RedisCluster")
                    .inAnyNamespace()
                    .list()
                    .getItems()
                    .stream()
                    .allMatch(cluster -> "Ready".equals(cluster.get("status", "phase")));
        });
    }

    /** Waits until it has nothing more to write. */
    public void awaitQuiet() throws IOException, TimeoutException {
        long[] last = {writes(), System.nanoTime()};
        await("the operator has nothing to write", () -> {
            if (writes() != last[0]) {
                last[0] = writes();
                last[1] = System.nanoTime();
            }
            return System.nanoTime() - last[1] > TimeUnit.SECONDS.toNanos(QUIET_SECONDS);
        });
    }

    /**
     * Starts it again if it has ended by itself, as a kubelet would: on a machine that is too busy it gives up waiting for its
     * informers.
     */
    private void keepRunning() throws IOException {
        if (process == null || process.isAlive()) {
            return;
        }
        if (++restarts > MOST_RESTARTS) {
            throw new IllegalStateException("the operator ended with exit code %s again and again; its log: %s"
                    .formatted(process.exitValue(), log));
        }
        System.err.println("the operator ended with exit code " + process.exitValue() + " and is started again");
        start();
    }

    /** The most memory that it has had at a time since it was last started, MiB. */
    public double peakMebibytes() throws IOException {
        return Processes.peakMebibytes(pid());
    }

    /** What a garbage collection leaves of its heap. */
    public long liveHeapBytes() throws IOException {
        Process jcmd = new ProcessBuilder(program("jcmd"), Long.toString(pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher total = TOTAL.matcher(histogram);
        if (!total.find()) {
            throw new IOException("jcmd does not tell of the operator's heap: " + histogram);
        }
        return Long.parseLong(total.group(1));
    }

    /** Its process id while it is up. */
    public long pid() {
        return process.pid();
    }

    /** Processor time since it was last started. */
    public double cpuSeconds() {
        return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    /** Requests so far that were to change something, whether or not they did. */
    public long writes() {
        return kubernetes.apiServer().writes(USER);
    }

    @Override
    public void close() throws InterruptedException {
        try (kubernetes) {
            if (process != null) {
                stop();
            }
        }
    }
}
