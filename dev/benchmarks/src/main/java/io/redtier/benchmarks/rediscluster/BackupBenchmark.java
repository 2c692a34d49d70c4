package io.redtier.benchmarks.rediscluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import redis.clients.jedis.Jedis;

/**
 * {@code ./redtier bench backup}: what a backup costs the clients of the primary, against a bare BGSAVE of the same replica; and how
 * fast a backup is restored, against {@code redis-cli --pipe} with the same keys. The goal for the latency applies to the real
 * cluster. The restore is measured on the embedded cluster, where the start of pods takes a constant time.
 */
@Command(name = "backup-benchmark")
public final class BackupBenchmark implements Callable<Integer> {
    private static final String NAMESPACE = "bench-backup";
    private static final String NEXT_TO_PRIMARY = "next-to-primary";
    private static final int PORT = 6379;
    private static final int VALUE_BYTES = 100;
    private static final double MOST_SLOWER = 1.1;
    private static final double LEAST_SPEED = 0.7;
    private static final double LEAST_SECONDS = 0.1;

    private static final String SPEC =
            "mode: Sentinel, version: '7.0', replicas: 1, memory: {maxMemory: 1Gi, policy: noeviction}";

    @Option(names = "--kubeconfig", required = true)
    private Path kubeconfig;

    @Mixin
    private Figures figures;

    @Option(names = "--keys", defaultValue = "1000000")
    private int count;

    @Option(names = "--rounds", defaultValue = "3")
    private int rounds;

    @Option(names = "--assign-cpus", description = "The script of that name; only for the real cluster.")
    private Path assignCpus;

    private KubernetesClient client;

    public static void main(String[] arguments) {
        Figures.main(new BackupBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        if (assignCpus != null) {
            config.setClientKeyAlgo("EC"); // The client takes every PKCS#8 key for an RSA key.
        }
        try (KubernetesClient opened =
                new KubernetesClientBuilder().withConfig(config).build()) {
            client = opened;
            if (assignCpus == null) {
                measureOnEmbeddedCluster();
            } else {
                measureOnRealCluster();
            }
        }
        figures.write();
        return 0;
    }

    /** The calling script deletes the namespace, and gives the machines their CPUs back. */
    private void measureOnRealCluster() throws Exception {
        TestCluster cluster = readyAfter("{" + SPEC + "}").cluster();
        pipe(cluster);
        LatencyProbe probe = new LatencyProbe(connector(cluster, true), count);
        BackupLatency latency = warmedUp(cluster, probe);
        String primaryNode = pod(cluster, true).getSpec().getNodeName();
        System.out.printf(
                "  Real cluster, %,d keys: the primary is on %s, the replica on %s, the backups on %s, the operator on %s%n",
                count, primaryNode, pod(cluster, false).getSpec().getNodeName(), backupNode(), operatorNodes());
        // Created early, because binding takes up to 15 s, which must not dilute a window.
        latency.createClaim(NEXT_TO_PRIMARY, availableVolume(primaryNode));
        compare(latency, CpuLayout.SEPARATE, primaryNode);
        TestCluster.await("the claim is bound", () -> "Bound"
                .equals(claim(NEXT_TO_PRIMARY).getStatus().getPhase()));
        latency.useClaim(NEXT_TO_PRIMARY);
        compare(latency, CpuLayout.SHARED, primaryNode);
        reportPriority(probe);
    }

    private void compare(BackupLatency latency, CpuLayout layout, String primaryNode) throws Exception {
        System.out.println("  Backups, " + layout.description() + ":");
        layout.apply(assignCpus, primaryNode);
        double ratio = latency.compare(rounds, layout.primaryCpus());
        figures.add(new Figure("p99, backup / BGSAVE, " + layout.description(), ratio, "", MOST_SLOWER));
    }

    /** The local volumes of the real cluster are named after their Kubernetes node. */
    private String availableVolume(String node) {
        return client.persistentVolumes().list().getItems().stream()
                .filter(volume -> "Available".equals(volume.getStatus().getPhase()))
                .map(volume -> volume.getMetadata().getName())
                .filter(name -> name.startsWith(node + "-"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        node + " has no unused volume; restart the cluster with ./redtier cluster down --real"));
    }

    /** The volume is local, so all backups run on the Kubernetes node that the scheduler chose for the first one. */
    private String backupNode() {
        String volume = claim("backups").getSpec().getVolumeName();
        return volume.substring(0, volume.lastIndexOf('-'));
    }

    private PersistentVolumeClaim claim(String name) {
        return client.persistentVolumeClaims()
                .inNamespace(NAMESPACE)
                .withName(name)
                .get();
    }

    private String operatorNodes() {
        return client
                .pods()
                .inAnyNamespace()
                .withLabel("app.kubernetes.io/component", "operator")
                .list()
                .getItems()
                .stream()
                .map(pod -> pod.getSpec().getNodeName())
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    private void measureOnEmbeddedCluster() throws Exception {
        Started first = readyAfter("{" + SPEC + "}");
        first.cluster().deleteAlone();
        Started filled = readyAfter("{" + SPEC + "}");
        double empty = Math.min(first.seconds(), filled.seconds());
        double pipe = pipe(filled.cluster());
        LatencyProbe probe = new LatencyProbe(connector(filled.cluster(), true), count);
        BackupLatency latency = warmedUp(filled.cluster(), probe);
        figures.add(Figure.reported("p99, backup / BGSAVE: embedded cluster", latency.compare(rounds, ""), ""));
        reportPriority(probe);
        filled.cluster().deleteAlone();

        Started restored = readyAfter("{" + SPEC + ", restoreFrom: {backup: " + latency.lastBackup() + "}}");
        try (Jedis primary = node(restored.cluster(), true)) {
            if (primary.dbSize() != count) {
                throw new IllegalStateException(primary.dbSize() + " keys were restored");
            }
        }
        double restore = Math.max(LEAST_SECONDS, restored.seconds() - empty);
        System.out.printf(
                "  %,d keys: redis-cli --pipe %.1f s; restored in %.1f s more than an empty one takes (%.1f s)%n",
                count, pipe, restore, empty);
        figures.add(new Figure("restore / redis-cli --pipe, in keys a second", pipe / restore, "", LEAST_SPEED, true));
        restored.cluster().delete();
    }

    private BackupLatency warmedUp(TestCluster cluster, LatencyProbe probe) throws Exception {
        BackupLatency latency = new BackupLatency(client, NAMESPACE, probe, connector(cluster, false));
        latency.createClaim("backups", "");
        latency.useClaim("backups");
        latency.warmUp();
        return latency;
    }

    private static void reportPriority(LatencyProbe probe) {
        if (!probe.hadRealTimePriority()) {
            System.out.println(
                    "  The client was denied real-time priority, so the latencies include its own waits for a CPU.");
        }
    }

    /** @param seconds from kubectl apply until it was Ready */
    private record Started(TestCluster cluster, double seconds) {}

    private Started readyAfter(String spec) throws Exception {
        long begin = System.nanoTime();
        TestCluster cluster = new TestCluster(client, NAMESPACE, false, spec);
        TestCluster.await("the RedisCluster is Ready", cluster::isReady);
        return new Started(cluster, (System.nanoTime() - begin) / 1e9);
    }

    private static Pod pod(TestCluster cluster, boolean primary) {
        String leader = cluster.leader();
        return cluster.redisPods().stream()
                .filter(pod -> pod.getMetadata().getName().equals(leader) == primary)
                .findFirst()
                .orElseThrow();
    }

    private static Supplier<Jedis> connector(TestCluster cluster, boolean primary) {
        String address = pod(cluster, primary).getStatus().getPodIP();
        String password = cluster.password();
        return () -> {
            Jedis jedis = new Jedis(address, PORT, 60_000);
            jedis.auth(password);
            return jedis;
        };
    }

    private static Jedis node(TestCluster cluster, boolean primary) {
        return connector(cluster, primary).get();
    }

    /** {@return for how long {@code redis-cli --pipe} writes all keys, in seconds} */
    private double pipe(TestCluster cluster) throws Exception {
        String address;
        try (Jedis primary = node(cluster, true)) {
            address = primary.getConnection().getHostAndPort().getHost();
        }
        ProcessBuilder builder = new ProcessBuilder("redis-cli", "--no-auth-warning", "-h", address, "--pipe")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("REDISCLI_AUTH", cluster.password());
        byte[] commands = commands();
        long begin = System.nanoTime();
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(commands);
        }
        if (process.waitFor() != 0) {
            throw new IOException("redis-cli --pipe failed");
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        try (Jedis primary = node(cluster, true)) {
            primary.waitReplicas(1, 60_000);
        }
        return seconds;
    }

    private byte[] commands() {
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < count; i++) {
            String key = "order-" + i;
            String value = (i + "-").repeat(VALUE_BYTES).substring(0, VALUE_BYTES);
            all.append("*3\r\n$3\r\nSET\r\n$")
                    .append(key.length())
                    .append("\r\n")
                    .append(key)
                    .append("\r\n$")
                    .append(VALUE_BYTES)
                    .append("\r\n")
                    .append(value)
                    .append("\r\n");
        }
        return all.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
