package io.redtier.benchmarks.rediscluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.benchmarks.rediscluster.LatencyProbe.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;

/** Measures the primary's latency in alternating windows: BGSAVE on the only replica, and a backup from that replica. */
final class BackupLatency {
    /** One BGSAVE is too short for a p99, so a window repeats it. */
    private static final Duration SAVING = Duration.ofSeconds(2);

    /** Kubernetes needs this time to remove the containers and volumes of a deleted pod. */
    private static final Duration SETTLING = Duration.ofMillis(1500);

    private static final int BACKUP_LIMIT_MINUTES = 3;

    private final KubernetesClient client;
    private final String namespace;
    private final LatencyProbe probe;
    private final Supplier<Jedis> replica;
    private int backups;
    private String claim;

    BackupLatency(KubernetesClient client, String namespace, LatencyProbe probe, Supplier<Jedis> replica) {
        this.client = client;
        this.namespace = namespace;
        this.probe = probe;
        this.replica = replica;
    }

    /** Returns the name of the last RedisBackup. */
    String lastBackup() {
        return "round-" + backups;
    }

    /**
     * Creates the claim for the following backups.
     *
     * @param volume the PersistentVolume; empty to leave the choice to the scheduler
     */
    void createClaim(String name, String volume) {
        claim = name;
        client.resource("""
                        apiVersion: v1
                        kind: PersistentVolumeClaim
                        metadata: {name: %s, namespace: %s, labels: {redtier.io/use: allowed}}
                        spec: {accessModes: [ReadWriteOnce], volumeName: "%s", resources: {requests: {storage: 2Gi}}}
                        """.formatted(name, namespace, volume)).create();
    }

    /** Makes one backup that does not count: it binds the volume, and loads the code of the operator and of this program. */
    void warmUp() throws Exception {
        backupWindow("");
    }

    /** Prints each round, and returns the median p99 during backups divided by the median p99 during BGSAVE. */
    double compare(int rounds, String clientCpus) throws Exception {
        print("idle", probe.during(clientCpus, () -> Thread.sleep(SAVING.toMillis())));
        List<Window> saving = new ArrayList<>();
        List<Window> backingUp = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            try (Jedis jedis = replica.get()) {
                saving.add(print("BGSAVE", probe.during(clientCpus, () -> save(jedis))));
            }
            backingUp.add(print("backup", backupWindow(clientCpus)));
        }
        System.out.printf(
                "    median p99: %.3f ms with BGSAVE, %.3f ms with a backup%n",
                medianP99(saving), medianP99(backingUp));
        return medianP99(backingUp) / medianP99(saving);
    }

    private static Window print(String what, Window window) {
        System.out.printf(
                "    %-6s %5.1f s %,7d requests   p50 %.3f ms   p99 %.3f ms   p99.9 %.3f ms%n",
                what, window.seconds(), window.requests(), window.p50(), window.p99(), window.p999());
        return window;
    }

    private static double medianP99(List<Window> windows) {
        double[] sorted = windows.stream().mapToDouble(Window::p99).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static void save(Jedis replica) throws Exception {
        long end = System.nanoTime() + SAVING.toNanos();
        do {
            replica.bgsave();
            TestCluster.await(
                    "the snapshot is written", () -> replica.info("persistence").contains("rdb_bgsave_in_progress:0"));
            if (!replica.info("persistence").contains("rdb_last_bgsave_status:ok")) {
                throw new IllegalStateException("BGSAVE failed on the replica");
            }
        } while (System.nanoTime() < end);
    }

    /** The window lasts from the creation of the RedisBackup until it has succeeded. */
    private Window backupWindow(String clientCpus) throws Exception {
        backups++;
        Window window = probe.during(clientCpus, this::backUp);
        TestCluster.await("the pod of the backup is gone", () -> client.pods()
                .inNamespace(namespace)
                .withLabel("redtier.io/backup")
                .list()
                .getItems()
                .isEmpty());
        Thread.sleep(SETTLING.toMillis());
        return window;
    }

    /** Waits with a watch, because polling would load the API server during backups only. */
    private void backUp() {
        client.resource("""
                        apiVersion: redtier.io/v1alpha1
                        kind: RedisBackup
                        metadata: {name: %s, namespace: %s}
                        spec: {clusterRef: {name: shop}, destination: {pvc: {claimName: %s}}}
                        """.formatted(lastBackup(), namespace, claim)).create();
        GenericKubernetesResource backup = client.genericKubernetesResources("redtier.io/v1alpha1", "RedisBackup")
                .inNamespace(namespace)
                .withName(lastBackup())
                .waitUntilCondition(
                        now -> hasPhase(now, "Succeeded") || hasPhase(now, "Failed"),
                        BACKUP_LIMIT_MINUTES,
                        TimeUnit.MINUTES);
        if (hasPhase(backup, "Failed")) {
            throw new IllegalStateException("the backup failed: " + backup.get("status", "conditions"));
        }
    }

    private static boolean hasPhase(GenericKubernetesResource backup, String phase) {
        return backup != null && phase.equals(backup.get("status", "phase"));
    }
}
