package io.redtier.benchmarks.rediscluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/**
 * {@code ./redtier bench migration}: how long a RedisCluster takes to copy a source under write load, compared with a bare
 * REPLICAOF, and how long the cut-over pauses writes.
 */
@Command(name = "migration-benchmark")
public final class MigrationBenchmark implements Callable<Integer> {
    private static final int PORT = 6379;
    private static final int ROUNDS = 3;
    private static final int FILL_BATCH = 50_000;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int POLL_MILLIS = 10;
    private static final int LIMIT_SECONDS = 180;
    private static final double MOST_SLOWER = 1.25;
    private static final double LONGEST_PAUSE_SECONDS = 2;

    private static final String SPEC = "{mode: Standalone, version: '7.0', replicas: 0, persistence: {mode: None},"
            + " memory: {maxMemory: 1Gi, policy: noeviction}, source: {externalRedis: old, dryRun: true}}";

    /** Writes values of 100 bytes that compress poorly. */
    private static final String FILL = "for i = tonumber(ARGV[1]), tonumber(ARGV[2]) do local a = redis.sha1hex(i)"
            + " local b = redis.sha1hex(a) redis.call('SET', 'order-' .. i, a .. b .. redis.sha1hex(b):sub(1, 20)) end";

    @Option(names = "--kubeconfig", required = true)
    private Path kubeconfig;

    @Mixin
    private Figures figures;

    @Option(names = "--keys", defaultValue = "1000000")
    private int count;

    private KubernetesClient client;
    private RedisProcess source;
    private Jedis control;
    private String namespace;

    /**
     * The duration of one copy, in seconds.
     *
     * @param setup from the request until the source receives PSYNC
     * @param copy  from then until the replica has caught up
     */
    private record Timing(double setup, double copy) {}

    public static void main(String[] arguments) {
        Figures.main(new MigrationBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        try (KubernetesClient opened =
                        new KubernetesClientBuilder().withConfig(config).build();
                RedisProcess started = server();
                Jedis connection = new Jedis(started.host(), started.port(), TIMEOUT_MILLIS)) {
            client = opened;
            source = started;
            control = connection;
            for (int first = 0; first < count; first += FILL_BATCH) {
                control.eval(
                        FILL, 0, Integer.toString(first), Integer.toString(Math.min(count, first + FILL_BATCH) - 1));
            }
            MigrationWriters writers = new MigrationWriters(source, count);
            try {
                cutOver(compareCopies(), writers);
            } finally {
                writers.stop();
            }
        }
        figures.write();
        return 0;
    }

    /** Without the default delay of 5 s before a snapshot, which would hide the difference between the copies. */
    private static RedisProcess server() throws IOException {
        return new RedisProcess(
                List.of("--dir", Files.createTempDirectory("redis").toString(), "--repl-diskless-sync-delay", "0"));
    }

    /** Returns the RedisCluster of the last round, which still follows the source. */
    private TestCluster compareCopies() throws Exception {
        double[] bare = new double[ROUNDS];
        double[] relayed = new double[ROUNDS];
        double[] setup = new double[ROUNDS];
        TestCluster cluster = null;
        for (int round = 0; round < ROUNDS; round++) {
            if (cluster != null) {
                cluster.deleteAlone();
            }
            namespace = "bench-migration-" + (round + 1);
            cluster = checkedCluster();
            bare[round] = copyDirectly();
            Timing timing = copyTo(cluster);
            relayed[round] = timing.copy();
            setup[round] = timing.setup();
            System.out.printf(
                    "  round %d, %,d keys: REPLICAOF %.2f s; RedisCluster %.2f s, after %.1f s to start the relay%n",
                    round + 1, count, bare[round], relayed[round], setup[round]);
        }
        figures.add(new Figure(
                "copy time: RedisCluster / REPLICAOF, median of " + ROUNDS,
                median(relayed) / median(bare),
                "",
                MOST_SLOWER));
        figures.add(Figure.reported("from the end of the dry run until the copy starts", median(setup), "s"));
        return cluster;
    }

    private TestCluster checkedCluster() throws Exception {
        TestCluster cluster = new TestCluster(client, namespace, false, SPEC);
        client.resource("""
                        apiVersion: redtier.io/v1alpha1
                        kind: ExternalRedis
                        metadata: {name: old, namespace: %s, labels: {redtier.io/use: allowed}}
                        spec: {mode: Standalone, endpoints: [{host: %s, port: %s}]}
                        """.formatted(namespace, source.host(), source.port())).serverSideApply();
        awaitPhase("Checked");
        return cluster;
    }

    private double copyDirectly() throws Exception {
        try (RedisProcess replica = server();
                Jedis jedis = replica.connect()) {
            return time(
                            () -> jedis.replicaof(source.host(), source.port()),
                            () -> new Jedis(replica.host(), replica.port(), TIMEOUT_MILLIS))
                    .copy();
        }
    }

    private Timing copyTo(TestCluster cluster) throws Exception {
        String password = cluster.password();
        Timing timing = time(
                () -> patchSource("{\"dryRun\": false}"),
                () -> connect(cluster.redisPods().get(0).getStatus().getPodIP(), password));
        awaitPhase("Following");
        return timing;
    }

    private Timing time(Runnable request, Supplier<Jedis> connection) throws Exception {
        long snapshots = number(control, "stats", "sync_full");
        long requested = System.nanoTime();
        request.run();
        long begin = poll("the source receives PSYNC", () -> number(control, "stats", "sync_full") > snapshots);
        try (Jedis replica = connection.get()) {
            poll("the snapshot is loaded", () -> replica.info("replication").contains("master_link_status:up"));
            long offset = number(control, "replication", "master_repl_offset");
            long end = poll(
                    "the replica has caught up", () -> number(replica, "replication", "slave_repl_offset") >= offset);
            if (replica.dbSize() < count) {
                throw new IllegalStateException("the copy has only " + replica.dbSize() + " keys");
            }
            return new Timing((begin - requested) / 1e9, (end - begin) / 1e9);
        }
    }

    /** The pause ends with the first write through the RedisCluster's Service. */
    private void cutOver(TestCluster cluster, MigrationWriters writers) throws Exception {
        String password = cluster.password();
        String service = client.services()
                .inNamespace(namespace)
                .withName("shop")
                .get()
                .getSpec()
                .getClusterIP();
        writers.expectCutOver(() -> connect(service, password));
        long requested = System.nanoTime();
        patchSource("{\"promote\": \"StopWrites\"}");
        long moved = poll("the RedisCluster accepts writes", writers::hasMoved);
        awaitPhase("Promoted");
        long acknowledged = writers.stop();
        figures.add(new Figure(
                "longest write pause during the cut-over", writers.longestPauseSeconds(), "s", LONGEST_PAUSE_SECONDS));
        figures.add(
                Figure.reported("whole promotion, with the comparison of the data", (moved - requested) / 1e9, "s"));
        try (Jedis target = connect(service, password)) {
            long stored = Long.parseLong(target.get(MigrationWriters.COUNTER));
            figures.add(new Figure(
                    "acknowledged increments that were lost", (double) Math.max(0, acknowledged - stored), "", 0));
        }
    }

    private static Jedis connect(String host, String password) {
        return new Jedis(
                host,
                PORT,
                DefaultJedisClientConfig.builder()
                        .serverDefaultProtocol()
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .password(password)
                        .build());
    }

    private Resource<GenericKubernetesResource> resource() {
        return client.genericKubernetesResources("redtier.io/v1alpha1", "RedisCluster")
                .inNamespace(namespace)
                .withName("shop");
    }

    private void patchSource(String fields) {
        resource().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"source\": " + fields + "}}");
    }

    private void awaitPhase(String phase) throws InterruptedException, TimeoutException {
        try {
            TestCluster.await(
                    "the phase is " + phase, () -> phase.equals(resource().get().get("status", "source", "phase")));
        } catch (TimeoutException e) {
            throw withConditions(e.getMessage());
        }
    }

    /** Returns when the condition became true, more precisely than {@link TestCluster#await}. */
    private long poll(String what, BooleanSupplier condition) throws InterruptedException, TimeoutException {
        long limit = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - limit > 0) {
                throw withConditions("timed out waiting until " + what);
            }
            Thread.sleep(POLL_MILLIS);
        }
        return System.nanoTime();
    }

    private TimeoutException withConditions(String message) {
        Object conditions = resource().get().get("status", "conditions");
        return new TimeoutException(message + "; conditions: " + conditions);
    }

    private static long number(Jedis jedis, String section, String field) {
        return jedis.info(section)
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
                .findFirst()
                .orElseThrow();
    }

    private static double median(double... values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
