package io.redtier.benchmarks.rediscluster;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import io.redtier.load.Tally;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./redtier bench failover}: for how long nobody can write, when a primary is killed and when pods are replaced. */
@Command(name = "failover-benchmark")
public final class FailoverBenchmark implements Callable<Integer> {
    /** The sentinels' downAfter and the nodes' nodeTimeout, in milliseconds. */
    private static final int NOTICED_AFTER = 5000;

    private static final int SENTINEL_GOAL = 2500;
    /** Also the goal for a Sentinel failover that the operator cannot speed up. */
    private static final int FAILOVER_GOAL = NOTICED_AFTER + 2000;
    /** How far the status may be behind what the nodes are, in milliseconds. */
    private static final int STATUS_GOAL = 5000;
    /**
     * From Ready to the next kill. Sentinel begins no failover within twice its failoverTimeout of the last one, and nodes vote for
     * no second heir of a primary within two node timeouts; a kill may be noticed only after {@link #NOTICED_AFTER}.
     */
    private static final Duration BETWEEN = Duration.ofSeconds(7);

    private static final String SENTINEL =
            "{mode: Sentinel, version: '8.8', replicas: 2, sentinel: {downAfter: 5s, failoverTimeout: 5s},"
                    + " memory: {maxMemory: 256Mi, policy: noeviction}, networkPolicy: {enabled: false}}";
    private static final String CLUSTER =
            "{mode: Cluster, version: '8.8', shards: 3, replicas: 1, cluster: {nodeTimeout: 5s},"
                    + " memory: {maxMemory: 256Mi, policy: noeviction}, networkPolicy: {enabled: false}}";

    @Option(names = "--kubeconfig", required = true)
    private Path kubeconfig;

    @Mixin
    private Figures figures;

    @Option(names = "--kills", defaultValue = "10")
    private int kills;

    @Option(names = "--rolls", defaultValue = "3")
    private int rolls;

    private interface Act {
        void perform() throws Exception;
    }

    public static void main(String[] arguments) {
        Figures.main(new FailoverBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        config.setClientKeyAlgo("EC"); // The client takes every PKCS#8 key for an RSA key.
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            TestCluster sentinel = new TestCluster(client, "bench-sentinel", false, SENTINEL);
            TestCluster sharded = new TestCluster(client, "bench-cluster", true, CLUSTER);
            TestCluster.await("both RedisClusters are Ready", () -> sentinel.isReady() && sharded.isReady());
            // Most of this is waiting, so both wait at once.
            CompletableFuture<Void> other = CompletableFuture.runAsync(
                    () -> kill("Sentinel", sentinel, SENTINEL_GOAL), task -> new Thread(task).start());
            kill("Cluster", sharded, FAILOVER_GOAL);
            other.join();
            roll("Sentinel", sentinel, 3000);
            sentinel.delete();
            roll("Cluster", sharded, 300);
        }
        figures.write();
        return 0;
    }

    private void kill(String mode, TestCluster cluster, int pauseGoal) {
        List<Tally> crashes = new ArrayList<>();
        List<Long> behind = new ArrayList<>();
        try {
            for (int i = 0; i < kills; i++) {
                Thread.sleep(BETWEEN.toMillis());
                crashes.add(whileWriting(cluster, mode + "-kill-" + i + "-", () -> {
                    String killed = cluster.primary();
                    cluster.kill(killed);
                    TestCluster.await("another leader than " + killed, () -> isAnother(cluster.leader(), killed));
                    long led = System.nanoTime();
                    TestCluster.await(
                            "another primary in the status than " + killed, () -> isAnother(cluster.primary(), killed));
                    behind.add(Duration.ofNanos(System.nanoTime() - led).toMillis());
                }));
            }
        } catch (Exception e) {
            throw new IllegalStateException(mode + ": " + e.getMessage(), e);
        }
        report(mode + ": kill -9 of a primary, write pause (median of " + kills + ")", median(crashes), pauseGoal);
        report(
                mode + ": kill -9 of a primary, write pause (longest of " + kills + ")",
                crashes.stream()
                        .mapToLong(tally -> tally.pause().toMillis())
                        .max()
                        .orElseThrow(),
                FAILOVER_GOAL);
        report(
                mode + ": from the failover to the status that shows it (longest of " + kills + ")",
                Collections.max(behind),
                STATUS_GOAL);
    }

    private void roll(String mode, TestCluster cluster, int pauseGoal) throws Exception {
        List<Tally> planned = new ArrayList<>();
        for (int i = 0; i < rolls; i++) {
            int revision = i + 1;
            planned.add(whileWriting(cluster, mode + "-roll-" + i + "-", () -> {
                Set<String> before = cluster.pods();
                cluster.roll(revision);
                TestCluster.await("every pod is a new one", () -> {
                    Set<String> now = cluster.pods();
                    return now.size() == before.size() && now.stream().noneMatch(before::contains);
                });
            }));
        }
        report(mode + ": all pods replaced, longest write pause (median of " + rolls + ")", median(planned), pauseGoal);
        count(
                mode + ": all pods replaced, errors of a client with a retry",
                planned.stream().mapToInt(Tally::errors).sum());
        count(
                mode + ": all pods replaced, lost writes",
                planned.stream().mapToInt(tally -> tally.lost().size()).sum());
    }

    private static boolean isAnother(String pod, String former) {
        return !pod.isEmpty() && !pod.equals(former);
    }

    private static Tally whileWriting(TestCluster cluster, String prefix, Act act) throws Exception {
        try (Clients client = new Clients(cluster.entrance(), prefix, 1)) {
            client.awaitWrites();
            act.perform();
            TestCluster.await("all nodes have their place again", cluster::isReady);
            client.awaitWrites();
            return client.stop().get(0);
        }
    }

    private void report(String name, double millis, double goal) {
        figures.add(new Figure(name, millis, "ms", goal));
    }

    private void count(String name, int number) {
        figures.add(new Figure(name, number, "", 0));
    }

    private static double median(List<Tally> tallies) {
        double[] sorted = tallies.stream()
                .mapToDouble(tally -> tally.pause().toMillis())
                .sorted()
                .toArray();
        return sorted[sorted.length / 2];
    }
}
