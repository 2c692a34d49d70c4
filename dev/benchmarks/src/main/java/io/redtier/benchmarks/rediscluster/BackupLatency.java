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
    private static final Duration IDLE = Duration.ofSeconds(2);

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
     * Creates a claim for backups.
     *
     * @param volume the PersistentVolume; empty to leave the choice to the scheduler
     */
    void createClaim(String name, String volume) {
        client.resource("""
                        apiVersion: v1
                        kind: PersistentVolumeClaim
                        metadata: {name: %s, namespace: %s, labels: {redtier.io/use: allowed}}
                        spec: {accessModes: [ReadWriteOnce], volumeName: "%s", resources: {requests: {storage: 2Gi}}}
                        """.formatted(name, namespace, volume)).create();
    }

    /** Sends the following backups to this claim. */
    void useClaim(String name) {
        claim = name;
    }

    /** Makes one backup that does not count: it binds the volume, and loads the code of the operator and of this program. */
    void warmUp() throws Exception {
        backupWindow("");
    }

    /**
     * Prints each window, and returns the p99 of all requests during backups divided by that during BGSAVE. Both kinds of window
     * are equally long, so that they contain equally much periodic work, such as the kubelet's probes.
     */
    double compare(int rounds, String clientCpus) throws Exception {
        print("idle", probe.during(clientCpus, () -> Thread.sleep(IDLE.toMillis())));
        List<Window> saving = new ArrayList<>();
        List<Window> backingUp = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            Window backup = print("backup", backupWindow(clientCpus));
            backingUp.add(backup);
            try (Jedis jedis = replica.get()) {
                saving.add(print("BGSAVE", probe.during(clientCpus, () -> saveRepeatedly(jedis, backup.length()))));
            }
        }
        return print("all backups", Window.pooled(backingUp)).quantileMillis(0.99)
                / print("all BGSAVEs", Window.pooled(saving)).quantileMillis(0.99);
    }

    private static Window print(String what, Window window) {
        System.out.printf(
                "    %-11s %5.1f s %,7d requests   p50 %.3f ms   p99 %.3f ms   p99.9 %.3f ms%n",
                what,
                window.length().toMillis() / 1e3,
                window.nanos().size(),
                window.quantileMillis(0.5),
                window.quantileMillis(0.99),
                window.quantileMillis(0.999));
        return window;
    }

    private static void saveRepeatedly(Jedis replica, Duration length) throws Exception {
        long end = System.nanoTime() + length.toNanos();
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
