package io.redtier.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each alarm of the chart by its real cause, with a real Prometheus. They fire without the time that they wait for else, and three from
 * lower thresholds: a test has no 10,000 clients. What each does below its threshold is tried by {@code helm/check}.
 */
@Slow
class AlarmsIT {

    /** With a volume that can be full, or memory that few keys fill. */
    private static final String SMALL = """
            mode: Standalone
            version: "7.0"
            replicas: 0
            exporter: {enabled: true}
            """;

    private static final String MEMORY = "memory: {maxMemory: 16Mi}\n";

    @TempDir
    private static Path folder;

    private static MonitoredCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = MonitoredCluster.start(folder, "clients=20", "cpuPercent=2", "forkSeconds=0.000001");
        await("nothing is wrong")
                .atMost(MonitoredCluster.PATIENCE)
                .until(() -> cluster.prometheus().firing().isEmpty());
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aRedisWithTooMuchToDo() throws IOException {
        try (ClusterUnderTest shop = new ClusterUnderTest(
                cluster.kubernetes(),
                "busy",
                SMALL + "memory: {maxMemory: 16Mi, policy: allkeys-lru}\nconfig: {maxclients: \"40\"}\n")) {
            shop.awaitHealthy();
            // Counters that Prometheus has never seen lower do not grow for it.
            cluster.awaitFigure("redis_up{namespace=\"busy\"} == 1");
            cluster.redis("busy", "BGSAVE");
            await("slow scripts raise their alerts")
                    .atMost(MonitoredCluster.PATIENCE)
                    .untilAsserted(() -> {
                        cluster.redis("busy", "-r 60 EVAL \"for i = 1, 100000 do redis.call('GET', i) end\" 0");
                        assertThat(cluster.firing("busy")).contains("RedisSlowCommands", "RedisCpuHigh");
                    });
            cluster.awaitAlarms("busy", "RedisForkSlow", "RedisHitRateLow", "RedisSlowCommands", "RedisCpuHigh");
            cluster.redis("busy", "EVAL \"for i = 1, 60000 do redis.call('SET', i, string.rep('x', 1000)) end\" 0");
            cluster.awaitAlarms("busy", "RedisEvictions");
            assertThat(cluster.firing("busy")).doesNotContain("RedisMemoryHigh");

            String ip = cluster.kubernetes()
                    .client()
                    .pods()
                    .inNamespace("busy")
                    .withName("shop-0")
                    .get()
                    .getStatus()
                    .getPodIP();
            List<Socket> sockets = new ArrayList<>();
            for (int i = 0; i < 25; i++) {
                sockets.add(new Socket(ip, 6379));
            }
            cluster.awaitAlarms("busy", "RedisClientsHigh");
            for (int i = 0; i < 25; i++) {
                sockets.add(new Socket(ip, 6379));
            }
            for (Socket socket : sockets) {
                socket.close();
            }
            cluster.awaitAlarms("busy", "RedisConnectionsRejected");

            cluster.kubernetes().faults().freeze("busy", "shop-0");
            cluster.awaitAlarms("busy", "RedisDown", "RedisNotWritable");
        }
    }

    @Test
    void memoryAlertFiresOnceHalfOfTheReserveIsUsed() {
        try (ClusterUnderTest shop = new ClusterUnderTest(
                cluster.kubernetes(), "reserve", SMALL + "memory: {maxMemory: 64Mi, policy: noeviction}\n")) {
            shop.awaitHealthy();
            cluster.awaitFigure("redtier_rediscluster_memory_reserve_percent{namespace=\"reserve\"} == 10");
            fill("reserve", 92, "");
            assertNoMemoryAlert("reserve");

            fill("reserve", 98, "");
            cluster.awaitAlarms("reserve", "RedisMemoryHigh");
        }
    }

    @Test
    void memoryAlertFiresOnceAVolatilePolicyHasNothingToEvict() {
        try (ClusterUnderTest shop = new ClusterUnderTest(
                cluster.kubernetes(), "volatile", SMALL + "memory: {maxMemory: 64Mi, policy: volatile-lru}\n")) {
            shop.awaitHealthy();
            fill("volatile", 105, ", 'EX', 3600");
            assertNoMemoryAlert("volatile");

            cluster.redis("volatile", "SETRANGE permanent 70000000 x");
            cluster.awaitAlarms("volatile", "RedisMemoryHigh", "RedisNotWritable");
        }
    }

    /** Adds keys until Redis uses the given percentage of 64Mi. */
    private static void fill(String namespace, int percent, String options) {
        cluster.redis(
                namespace,
                "EVAL \"while tonumber(redis.call('INFO', 'memory'):match('used_memory:(%d+)')) < "
                        + (64L << 20) * percent / 100
                        + " do redis.call('SET', redis.call('INCR', 'n'), string.rep('x', 50000)" + options
                        + ") end\" 0");
    }

    private static void assertNoMemoryAlert(String namespace) {
        cluster.awaitFigure("min_over_time(redis_memory_used_bytes{namespace=\"" + namespace
                + "\"}[10s]) / redis_memory_max_bytes offset 10s > 0.9");
        assertThat(cluster.firing(namespace)).doesNotContain("RedisMemoryHigh", "RedisNotWritable");
    }

    @Test
    void aPrimaryThatDiesAndAReplicaThatDoesNotComeBack() {
        try (ClusterUnderTest shop = new ClusterUnderTest(cluster.kubernetes(), "lost", MEMORY + """
                mode: Sentinel
                version: "7.0"
                replicas: 1
                sentinel: {downAfter: 2s}
                """)) {
            shop.awaitHealthy();
            cluster.shell().run("kubectl cordon node-1");
            try {
                cluster.shell().run("kubectl -n lost delete pod -l redtier.io/role=replica");
                cluster.awaitAlarms("lost", "RedisReplicationBroken");
            } finally {
                cluster.shell().run("kubectl uncordon node-1");
            }
            shop.awaitHealthy();
            assertThat(cluster.firing("lost")).doesNotContain("RedisFailover");

            shop.kill(shop.status().getCurrentPrimary());
            cluster.awaitAlarms("lost", "RedisFailover");
        }
    }

    @Test
    void aPolicyWithoutItsAppAndPodsWithoutTheirSidecar() {
        cluster.shell().run("""
                kubectl create namespace apps
                kubectl apply -n apps -f - <<'YAML'
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: shop}
                spec: {mode: Standalone, version: "7.0", memory: {maxMemory: 64Mi}}
                ---
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {name: hello-limits}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: hello}]
                  limits:
                    all: {algorithm: FixedWindow, rate: {limit: 20, window: 1m}, key: [{from: Constant, name: all}]}
                YAML
                """);
        cluster.awaitAlarms("apps", "RedtierPolicyNotEnforced");

        cluster.shell().run("kubectl -n redtier-system scale deployment/redtier-operator --replicas=0");
        cluster.awaitAlarms("", "RedtierOperatorNotActing");
        cluster.shell().run("""
                kubectl apply -n apps -f - <<'YAML'
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: hello}
                spec:
                  selector: {matchLabels: {app: hello}}
                  template:
                    metadata: {labels: {app: hello, redtier.io/inject: "true"}}
                    spec: {containers: [{name: app, image: "redis:7.0", ports: [{name: http, containerPort: 6379}]}]}
                YAML
                kubectl -n apps rollout status deployment/hello --timeout=5m
                kubectl -n redtier-system scale deployment/redtier-operator --replicas=1
                kubectl -n redtier-system rollout status deployment/redtier-operator --timeout=8m
                """);
        cluster.awaitAlarms("apps", "RedtierSidecarMissing");
        cluster.shell().run("kubectl delete namespace apps --timeout=5m");
    }

    @Test
    void anAppThatDoesNotReachItsRedis() {
        try (ClusterUnderTest shop = new ClusterUnderTest(cluster.kubernetes(), "open", SMALL + MEMORY)) {
            shop.awaitHealthy();
            cluster.shell().run("""
                    sed 's/namespace: shop/namespace: open/' ../dev/demo/manifests/hello.yaml | kubectl apply -f -
                    kubectl apply -n open -f - <<'YAML'
                    apiVersion: redtier.io/v1alpha1
                    kind: RateLimitPolicy
                    metadata: {name: hello-limits}
                    spec:
                      clusterRef: {name: shop}
                      targetRefs: [{kind: Deployment, name: hello}]
                      limits:
                        all: {algorithm: FixedWindow, rate: {limit: 1, window: 1h}, key: [{from: Constant, name: all}]}
                    YAML
                    kubectl -n open rollout status deployment/hello --timeout=5m
                    kubectl -n open wait --for=condition=Enforced rlim/hello-limits --timeout=5m
                    """);
            URI hello = URI.create("http://" + shop.address("hello") + ":8080/");
            await("the limit counts").atMost(MonitoredCluster.PATIENCE).until(() -> status(hello) == 429);

            cluster.kubernetes().faults().freeze("open", "shop-0");

            await("the alarm, while requests go on")
                    .atMost(MonitoredCluster.PATIENCE)
                    .until(() -> status(hello) == 200 && cluster.firing("open").contains("RedtierLimitsFailingOpen"));
            cluster.shell().run("kubectl -n open delete deployment/hello --timeout=5m");
        }
    }

    private static int status(URI address) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void aFullDisk() {
        try (ClusterUnderTest shop = new ClusterUnderTest(
                cluster.kubernetes(),
                "disk",
                SMALL + MEMORY
                        + "persistence: {mode: AppendOnly, size: 20Mi, storageClassName: limited, reclaimPolicy: Delete}\n")) {
            shop.awaitHealthy();
            cluster.kubernetes().faults().fillDisk("disk", "data-shop-0");
            cluster.awaitAlarms("disk", "RedisDiskFilling");
        }
    }

    @Test
    void aShardWithoutItsOnlyNode() {
        try (ClusterUnderTest shop = new ClusterUnderTest(
                cluster.kubernetes(), "slots", MEMORY + "mode: Cluster\nversion: \"7.0\"\nshards: 3\nreplicas: 0\n")) {
            shop.awaitHealthy();
            cluster.kubernetes().faults().freeze("slots", "shop-1");
            cluster.awaitAlarms("slots", "RedisSlotsUncovered");
        }
    }

    @Test
    void aCertificateOfTenDays() {
        cluster.shell().run("""
                cd "$KUBECACHEDIR"
                openssl req -x509 -newkey rsa:2048 -nodes -days 10 -keyout tls.key -out tls.crt -subj /CN=shop \\
                  -addext subjectAltName=DNS:shop.ends.svc
                cp tls.crt ca.crt
                kubectl create namespace ends
                kubectl -n ends create secret generic given --from-file=tls.crt --from-file=tls.key --from-file=ca.crt
                kubectl -n ends label secret given redtier.io/use=allowed
                """);
        try (ClusterUnderTest shop = new ClusterUnderTest(
                cluster.kubernetes(), "ends", SMALL + MEMORY + "tls: {secretRef: {name: given}}\n")) {
            shop.awaitHealthy(Duration.ofMinutes(8));
            cluster.awaitAlarms("ends", "RedisCertificateExpiring");
        }
    }

    @Test
    void aBackupWithoutAVolume() {
        try (ClusterUnderTest shop = new ClusterUnderTest(
                cluster.kubernetes(),
                "unsaved",
                SMALL + MEMORY
                        + "backup: {schedule: \"* * * * *\", window: 1m, destination: {pvc: {claimName: missing}}}\n")) {
            shop.awaitHealthy();
            cluster.awaitAlarms("unsaved", "RedisBackupOverdue");
            cluster.shell().run("kubectl -n unsaved delete rbak --all --timeout=1m");
        }
    }
}
