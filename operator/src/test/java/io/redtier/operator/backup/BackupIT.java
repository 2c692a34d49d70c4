package io.redtier.operator.backup;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.backup.RedisBackupStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.params.SetParams;

/** Backups from kubectl apply to a new RedisCluster with the data. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class BackupIT {

    private static final String SENTINEL = """
            mode: Sentinel
            replicas: 2
            version: "7.0"
            memory: {maxMemory: 64Mi}
            """;

    EmbeddedCluster kubernetes;
    private BackupClient backups;

    @BeforeEach
    void connect() {
        backups = new BackupClient(kubernetes);
    }

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aBackupRestoresTheDataOfADeletedRedisCluster() {
        String namespace = "backup-standalone";
        String spec = "mode: Standalone\nversion: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, spec)) {
            backups.volume(namespace);
            shop.awaitHealthy();
            try (Jedis jedis = shop.connect("shop")) {
                jedis.set("key", "value");
            }
            backups.create(namespace, "one", "backups");
            assertThat(backups.awaitEnd(namespace, "one"))
                    .extracting(RedisBackupStatus::getPhase, RedisBackupStatus::getKeys)
                    .containsExactly(BackupPhase.Succeeded, 1L);
        }
        RedisBackup backup = kubernetes
                .client()
                .resources(RedisBackup.class)
                .inNamespace(namespace)
                .withName("one")
                .get();
        assertThat(backup.getMetadata().getAnnotations().get("redtier.io/source-spec"))
                .contains("\"mode\":\"Standalone\"", "\"maxMemory\":\"64Mi\"");
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, namespace, spec + "restoreFrom: {backup: one}\n")) {
            shop.awaitHealthy();
            shop.awaitCondition("Restored", "True", "Restored");
            try (Jedis jedis = shop.connect("shop")) {
                assertThat(jedis.get("key")).isEqualTo("value");
            }
        }
    }

    @Test
    @Slow
    void aRedisClusterWithTlsComesBackWithAllThatItHad() {
        String namespace = "backup-tls";
        String spec = SENTINEL + "tls: {enabled: true}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, spec)) {
            backups.volume(namespace);
            shop.awaitHealthy();
            try (Jedis jedis = shop.connect("shop")) {
                jedis.set("key", "value");
                jedis.set("short-lived", "x", SetParams.setParams().ex(7200));
                jedis.select(3);
                jedis.hset("hash", "field", "value");
                jedis.functionLoad("#!lua name=own\nredis.register_function('f', function() return 7 end)");
                assertThat(jedis.waitReplicas(2, 10_000)).isEqualTo(2);
            }
            backups.create(namespace, "one", "backups");
            RedisBackupStatus status = backups.awaitEnd(namespace, "one");
            assertThat(status.getPhase()).as("%s", status.getConditions()).isEqualTo(BackupPhase.Succeeded);
            assertThat(status.getKeys()).isEqualTo(3);
            assertThat(status.getReadableBy()).isEqualTo("Redis 7.0");
        }
        // Without a volume, and the cause of each is said before any pod has data.
        assertHeld(namespace, SENTINEL, "backup: two", "BackupUnusable", "there is no RedisBackup two");
        assertHeld(
                namespace,
                SENTINEL.replace("64Mi", "1Mi, policy: noeviction"),
                "backup: one",
                "TooLarge",
                "raise spec.memory");
        assertHeld(
                namespace,
                "mode: Cluster\nshards: 3\nversion: \"7.0\"\nmemory: {maxMemory: 64Mi}\n",
                "backup: one",
                "OtherMode",
                "create it with mode: Sentinel");
        assertHeld(
                namespace,
                SENTINEL + "tls: {secretRef: {name: missing}}\n",
                "backup: one",
                "Blocked",
                "there is no Secret missing");

        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, namespace, spec + "restoreFrom: {backup: one}\n")) {
            shop.awaitHealthy();
            shop.awaitCondition("Restored", "True", "Restored");
            try (Jedis jedis = shop.connect("shop")) {
                assertThat(jedis.get("key")).isEqualTo("value");
                assertThat(jedis.ttl("short-lived")).isBetween(1L, 7200L);
                assertThat(jedis.fcall("f", List.of(), List.of())).isEqualTo(7L);
                jedis.select(3);
                assertThat(jedis.hget("hash", "field")).isEqualTo("value");
            }
            eventually("what gave it out is gone")
                    .until(() -> kubernetes
                                    .client()
                                    .apps()
                                    .deployments()
                                    .inNamespace(namespace)
                                    .withName("shop-restore")
                                    .get()
                            == null);
        }
    }

    /** The Job is planned for three shards; its attempts fail for a full volume until there are four. */
    @Test
    @Slow
    void aRetrySeesANewShardAndARestoreIntoFewerShardsNeedsApproval() {
        String namespace = "backup-shards";
        String three =
                "mode: Cluster\nshards: 3\nreplicas: 0\nversion: \"7.0\"\nmemory: {maxMemory: 48Mi, policy: allkeys-lru}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, three)) {
            backups.volume(namespace, "small", "storageClassName: limited, resources: {requests: {storage: 5Mi}}");
            shop.awaitHealthy();
            try (RedisClusterClient client = RedisClusterClient.builder()
                    .nodes(Set.of(new HostAndPort(shop.address("shop"), 6379)))
                    .clientConfig(shop.configuration()
                            .password(shop.administratorPassword())
                            .build())
                    .build()) {
                for (int i = 0; i < 1000; i++) {
                    client.set("key-" + i, "x".repeat(40_000));
                }
                byte[] noise = new byte[6 << 20];
                new Random(1).nextBytes(noise);
                client.set("noise".getBytes(StandardCharsets.UTF_8), noise);
                backups.create(namespace, "one", "small");
                eventually("an attempt fails")
                        .until(
                                () -> String.valueOf(
                                        backups.status(namespace, "one").getConditions()),
                                seen -> seen.contains("retrying after an error"));
                shop.apply(three.replace("shards: 3", "shards: 4"));
                eventually("the Job is replaced")
                        .until(() -> backups.status(namespace, "one").getShards(), Integer.valueOf(4)::equals);
                client.del("noise");
            }
            assertThat(backups.awaitEnd(namespace, "one"))
                    .extracting(RedisBackupStatus::getPhase, RedisBackupStatus::getKeys)
                    .containsExactly(BackupPhase.Succeeded, 1000L);
        }
        String closed = "maintenanceWindow: {start: \"0 "
                + Instant.now().atZone(ZoneOffset.UTC).plusHours(12).getHour() + " * * *\"}\n";
        try (ClusterUnderTest copy = new ClusterUnderTest(
                kubernetes, namespace, three.replace("48Mi", "14Mi") + closed + "restoreFrom: {backup: one}\n")) {
            copy.awaitCondition("Restored", "False", "TooLarge");
            String message = copy.condition("Restored").orElseThrow().getMessage();
            copy.annotate("redtier.io/approve", message.substring(message.lastIndexOf('=') + 1));

            copy.awaitCondition("Restored", "True", "Restored");
            assertThat(copy.condition("Restored").orElseThrow().getMessage()).contains("Redis evicts some");
            eventually("the shards are merged although the window is closed")
                    .until(() -> copy.status().getPrimaries() == 3
                            && copy.status().getRestored().getPendingShards() == null);
        }
    }

    /** Neither keeps the RedisCluster from serving. */
    @Test
    @Slow
    void aFullVolumeAndAStorageThatNeverAnswersAreSaid() throws IOException {
        String namespace = "backup-fails";
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ClusterUnderTest shop =
                        new ClusterUnderTest(kubernetes, namespace, SENTINEL + """
                        backup:
                          suspend: true
                          window: 1m
                          destination:
                            s3: {bucket: backups, endpoint: "http://127.0.0.1:%s", secretRef: {name: login}}
                        """.formatted(silent.getLocalPort()))) {
            backups.apply("""
                    apiVersion: v1
                    kind: Secret
                    metadata: {name: login, namespace: %s, labels: {redtier.io/use: allowed}}
                    stringData: {AWS_ACCESS_KEY_ID: a, AWS_SECRET_ACCESS_KEY: b}
                    """.formatted(namespace));
            backups.volume(namespace, "small", "storageClassName: limited, resources: {requests: {storage: 5Mi}}");
            shop.awaitHealthy();
            try (Jedis jedis = shop.connect("shop")) {
                byte[] noise = new byte[20 << 20];
                new Random(1).nextBytes(noise);
                jedis.set("noise".getBytes(StandardCharsets.UTF_8), noise);
                jedis.waitReplicas(2, 20_000);
            }
            backups.apply("""
                    apiVersion: redtier.io/v1alpha1
                    kind: RedisBackup
                    metadata: {name: slow, namespace: %s}
                    spec: {clusterRef: {name: shop}}
                    """.formatted(namespace));
            eventually("it says how far it is").untilAsserted(() -> assertThat(
                            backups.status(namespace, "slow").getProgress())
                    .isEqualTo("0 of 1 snapshots stored, 0 bytes read"));
            backups.create(namespace, "large", "small");

            eventually("the volume is full, which is said while it is tried again")
                    .untilAsserted(
                            () -> assertThat(backups.status(namespace, "large").getConditions())
                                    .isNotNull()
                                    .filteredOn(condition -> condition.getType().equals("Verified"))
                                    .singleElement()
                                    .extracting(Condition::getMessage)
                                    .asString()
                                    .contains("retrying after an error: the backup volume is full; expand it"));
            RedisBackupStatus slow = backups.awaitEnd(namespace, "slow");
            assertThat(slow.getProgress()).isNull();
            assertThat(slow.getConditions()).extracting(Condition::getType).containsExactly("Verified", "Stalled");
            assertThat(slow.getConditions()).allSatisfy(condition -> {
                assertThat(condition.getReason()).isEqualTo("TooLate");
                assertThat(condition.getMessage()).contains("increase spec.backup.window");
            });
            shop.awaitHealthy();
            kubernetes
                    .client()
                    .resources(RedisBackup.class)
                    .inNamespace(namespace)
                    .delete();
        }
    }

    /** A backup each minute, of which one is kept. */
    @Test
    @Slow
    void theScheduleMakesThemAndKeepsAsManyAsItSays() {
        String namespace = "backup-schedule";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, namespace, SENTINEL + """
                backup:
                  schedule: "* * * * *"
                  window: 1m
                  retention: {count: 1}
                  destination: {pvc: {claimName: backups}}
                """)) {
            backups.volume(namespace);
            shop.awaitHealthy();
            String first = eventually("the first backup")
                    .until(() -> backups.succeeded(namespace), names -> !names.isEmpty())
                    .get(0);
            shop.awaitCondition("BackupHealthy", "True", "Verified");

            eventually("the second one takes its place")
                    .untilAsserted(() ->
                            assertThat(backups.succeeded(namespace)).hasSize(1).doesNotContain(first));
            assertThat(shop.status().getLastBackup().getKeys()).isZero();
            assertThat(shop.status().getBackupSchedule().getRetention().getCount())
                    .isEqualTo(1);
        }
    }

    private void assertHeld(String namespace, String spec, String from, String reason, String message) {
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, namespace, spec + "restoreFrom: {" + from + "}\n")) {
            shop.awaitCondition("Restored", "False", reason);
            assertThat(shop.condition("Restored"))
                    .map(Condition::getMessage)
                    .hasValueSatisfying(text -> assertThat(text).contains(message));
            assertThat(shop.condition("Ready")).map(Condition::getStatus).contains("False");
        }
    }
}
